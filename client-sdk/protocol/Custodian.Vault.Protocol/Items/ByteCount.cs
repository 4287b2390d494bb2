using System.Globalization;

namespace Custodian.Vault.Protocol;

/// <summary>The size of a content or an account, as people read it.</summary>
internal static class ByteCount
{
    /// <summary>In the unit that fits: <c>10 bytes</c>, <c>2.9 MiB</c>.</summary>
    internal static string Text(long bytes) =>
        bytes switch
        {
            < 1 << 10 => Exact(bytes),
            < 1 << 20 => In(bytes, 1 << 10, "KiB"),
            < 1 << 30 => In(bytes, 1 << 20, "MiB"),
            _ => In(bytes, 1 << 30, "GiB"),
        };

    /// <summary>To the byte.</summary>
    internal static string Exact(long bytes) => bytes == 1 ? "1 byte" : In(bytes, 1, "bytes");

    private static string In(long bytes, double unit, string name) =>
        string.Create(CultureInfo.InvariantCulture, $"{bytes / unit:0.#} {name}");
}
