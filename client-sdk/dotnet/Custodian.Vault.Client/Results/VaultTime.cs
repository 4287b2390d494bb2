namespace Custodian.Vault;

/// <summary>Times of the vault's formats as the runtime has them.</summary>
internal static class VaultTime
{
    // The start of 31 December 9999. A later time could be in the year 10000 in another time zone, and the runtime has no such year.
    private const long Last = 253_402_214_400_000;

    /// <summary>
    /// Converts Unix ms. The formats allow later times than the runtime. One of those becomes the last that the runtime has, because
    /// another person's time must not stop this one's app.
    /// </summary>
    internal static DateTimeOffset Of(long unixMs) => DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(unixMs, 0, Last));
}
