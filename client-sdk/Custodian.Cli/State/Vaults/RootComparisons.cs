using System.Text.Json.Serialization;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Vaults;

/// <summary>How a vault's root stands to the key that the custodians keep.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RootMatch>))]
internal enum RootMatch
{
    /// <summary>Their key does not open the vault, and never did as far as this device knows.</summary>
    Apart,

    /// <summary>Their key opens the vault.</summary>
    Kept,

    /// <summary>Their key once opened the vault, and no longer does.</summary>
    Parted,
}

/// <summary>The result of the last comparison of a vault's root with the custodians' key.</summary>
/// <param name="Record">The record whose key was compared.</param>
internal sealed record RootComparison(string Record, RootMatch State);

/// <summary>All that a device has found out about the roots of its vaults and one person's key. It has no hash of either.</summary>
/// <param name="Record">The record whose key this device had in hand last; null if it never had one.</param>
/// <param name="Vaults">By the vault's name.</param>
internal sealed record RootComparisons(string? Record, ImmutableDictionary<string, RootComparison> Vaults)
{
    internal static RootComparisons None { get; } = new(null, []);

    /// <summary>The same as <see cref="Record"/>; null also if the text is damaged.</summary>
    internal RecordId? RecordId =>
        Record is { Length: 2 * Protocol.RecordId.Size } && Record.All(char.IsAsciiHexDigit)
            ? Protocol.RecordId.Read(Convert.FromHexString(Record))
            : null;

    internal bool IsSameAs(RootComparisons other) => Record == other.Record && Vaults.ToHashSet().SetEquals(other.Vaults);

    /// <summary>The last comparison for a vault; null if there was none.</summary>
    internal RootComparison? Of(VaultId vault) => Vaults.GetValueOrDefault(vault.Value);

    /// <summary>The same after a comparison with the key of <see cref="Record"/>.</summary>
    /// <param name="opens">Whether that key opens the vault.</param>
    internal RootComparisons With(VaultId vault, Tristate opens)
    {
        if (opens == Tristate.Unknown || Record is null)
        {
            return this;
        }

        RootMatch ifClosed = Of(vault)?.State is null or RootMatch.Apart ? RootMatch.Apart : RootMatch.Parted;
        RootMatch state = opens == Tristate.Yes ? RootMatch.Kept : ifClosed;
        return this with { Vaults = Vaults.SetItem(vault.Value, new RootComparison(Record, state)) };
    }

    /// <summary>The same for a vault whose past no longer counts.</summary>
    internal RootComparisons Without(VaultId vault) => this with { Vaults = Vaults.Remove(vault.Value) };
}
