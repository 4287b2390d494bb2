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

    /// <summary>Words of a contact, on one line. Several blanks become one: they could fill a row, so that a forged line begins the next.</summary>
    internal static string Words(string text) =>
        string.Join(' ', Wording.Line(text).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Says for which kind of key an item was shared.</summary>
    internal static string KindOf(VaultShare share) =>
        share.IsHybrid
            ? "the encryption is hybrid, which is made to withstand quantum computers"
            : "the encryption is classical, because the reader has published no hybrid key: a future quantum computer could break it";
}
