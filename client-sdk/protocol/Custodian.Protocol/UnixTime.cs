namespace Custodian.Protocol;

/// <summary>Reads times that somebody may have falsified.</summary>
internal static class UnixTime
{
    private static readonly long s_first = DateTimeOffset.MinValue.ToUnixTimeMilliseconds();
    private static readonly long s_last = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    /// <summary>The time of any number of Unix milliseconds; the first or last possible time if there is no such time.</summary>
    internal static DateTimeOffset FromMs(long ms) => DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(ms, s_first, s_last));
}
