using System.Globalization;

namespace Custodian.Cli.Commands.Vault;

/// <summary>Sizes, days and words of others as people read them.</summary>
internal static class VaultWording
{
    /// <summary>A length: <c>10 bytes</c>, <c>2.9 MiB</c>.</summary>
    internal static string Size(long bytes) =>
        bytes switch
        {
            < 1 << 10 => Wording.Count(bytes, "byte"),
            < 1 << 20 => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1024.0:0.#} KiB"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1048576.0:0.#} MiB"),
        };

    /// <summary>The last day before an end.</summary>
    internal static string LastDay(DateTimeOffset end) =>
        end.AddTicks(-1).ToLocalTime().ToString("d MMMM yyyy", CultureInfo.InvariantCulture);

    /// <summary>Words of a contact, on one line. Several blanks become one: they could fill a row, so that a forged line begins the next.</summary>
    internal static string Words(string text) =>
        string.Join(' ', Wording.Line(text).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
