using System.Buffers.Binary;

namespace Custodian.Vault.Service.Backup;

/// <summary>
/// Decides which old contents a backup reads again. Each content has a fixed moment in every period, which follows from its hash. A backup
/// reads the contents whose moment has come since the last backup into its folder. So it needs no notes, and skips no content. Pure.
/// </summary>
/// <param name="LastMs">The time of that backup in Unix milliseconds; 0 if there was none.</param>
internal readonly record struct CheckRotation(long LastMs, long NowMs)
{
    private const long PeriodMs = 30 * TimeSpan.MillisecondsPerDay;

    internal bool IsDue(ObjectHash content)
    {
        long offsetMs = (long)(BinaryPrimitives.ReadUInt64BigEndian(content.ToArray()) % PeriodMs);
        return (LastMs + offsetMs) / PeriodMs != (NowMs + offsetMs) / PeriodMs;
    }
}
