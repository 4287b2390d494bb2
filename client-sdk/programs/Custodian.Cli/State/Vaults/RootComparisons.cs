using System.Text.Json.Serialization;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Vaults;

/// <summary>Whether the key that the custodians keep opens a vault.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RootMatch>))]
internal enum RootMatch
{
    /// <summary>The custodians' key does not open the vault, and never did as far as this device knows.</summary>
    Apart,

    /// <summary>The custodians' key opens the vault.</summary>
    Kept,

    /// <summary>The custodians' key once opened the vault, and no longer does.</summary>
    Parted,
}

/// <summary>The result of the last comparison of a vault's root with the custodians' key.</summary>
/// <param name="Record">The record whose key was compared.</param>
internal sealed record RootComparison(string Record, RootMatch State);

/// <summary>
/// The saved results of comparing the roots of a device's vaults with one person's key at the custodians. They contain no hash of a root or
/// key.
/// </summary>
/// <param name="Record">The record whose key this device last stored or recovered; null if it never did.</param>
/// <param name="Vaults">The last comparison for each vault, by the vault's name.</param>
internal sealed record RootComparisons(string? Record, ImmutableDictionary<string, RootComparison> Vaults)
{
    internal static RootComparisons None { get; } = new(null, []);

    /// <summary><see cref="Record"/> as an id; null if it is missing or damaged.</summary>
    internal RecordId? RecordId =>
        Record is { Length: 2 * Protocol.RecordId.Size } && Record.All(char.IsAsciiHexDigit)
            ? Protocol.RecordId.Read(Convert.FromHexString(Record))
            : null;

    internal bool IsSameAs(RootComparisons other) => Record == other.Record && Vaults.ToHashSet().SetEquals(other.Vaults);

    /// <summary>The last comparison for a vault; null if there was none.</summary>
    internal RootComparison? Of(VaultId vault) => Vaults.GetValueOrDefault(vault.Value);

    /// <summary>A copy with the new result of comparing a vault's root with the key of <see cref="Record"/>.</summary>
    /// <param name="opens">Whether the record's key opens the vault.</param>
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

    /// <summary>A copy without the result for this vault.</summary>
    internal RootComparisons Without(VaultId vault) => this with { Vaults = Vaults.Remove(vault.Value) };
}
