using System.Globalization;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault;

/// <summary>Sizes, days and words of others as people read them.</summary>
internal static class VaultWording
{
    /// <summary>A length: <c>10 bytes</c>, <c>2.9 MiB</c>.</summary>
    internal static string Size(long bytes) => ByteCount.Text(bytes);

    /// <summary>The last day before an end.</summary>
    internal static string LastDay(DateTimeOffset end) =>
        end.AddTicks(-1).ToLocalTime().ToString("d MMMM yyyy", CultureInfo.InvariantCulture);

    /// <summary>The second name that a reader of the item sees; null if there is none.</summary>
    internal static string? OtherFileName(VaultCard card) => card.File is { } file && file != card.Name ? Wording.Line(file) : null;

    /// <summary>Words of a contact, on one line. Several blanks become one: they could fill a row, so that a forged line begins the next.</summary>
    internal static string Words(string text) =>
        string.Join(' ', Wording.Line(text).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>
    /// Says for which kind of key items were shared. All shares of a version wrap the same key, so the user's others count too.
    /// </summary>
    internal static string KindOf(VaultShare[] made, IEnumerable<VaultShare> all)
    {
        if (made.Any(share => !share.IsHybrid))
        {
            return "the encryption is classical, because the vault shows no hybrid key: a future quantum computer could break it";
        }

        return all.Any(other => !other.IsHybrid && made.Any(share => (share.Attribute, share.Version) == (other.Attribute, other.Version)))
            ? "the encryption is hybrid, but you have shared the same version classically: a future quantum computer could still open it"
            : "the encryption is hybrid, which is made to withstand quantum computers";
    }

    /// <summary>Marks a hybrid share in a list.</summary>
    internal static string Hybrid(bool isHybrid) => isHybrid ? " (hybrid)" : "";
}
