using System.Globalization;

namespace Custodian.Cli.Commands.Vault;

/// <summary>Sizes, days and longer texts as people read them.</summary>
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

    /// <summary>A longer text that somebody else wrote, each line with a mark before it.</summary>
    internal static string Quote(string text) => string.Concat(text.Trim().Split('\n').Select(line => $"  | {Wording.Line(line)}\n"));
}
