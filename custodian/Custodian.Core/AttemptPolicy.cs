namespace Custodian.Core;

/// <summary>The delays between attempts at a record until the next Confirm (protocol.md section 11).</summary>
internal sealed record AttemptPolicy
{
    /// <summary>The delay before an attempt that replaces a restore's placeholder. It is no setting, because clients announce it.</summary>
    internal static readonly TimeSpan PlaceholderDelay = TimeSpan.FromDays(1);

    /// <summary>Attempts without a delay. Default 3.</summary>
    internal int FreeAttempts { get; init; } = Limits.UndelayedAttempts;

    /// <summary>The first delay. Each further attempt doubles it. Default 30 s; zero turns delays off.</summary>
    internal TimeSpan FirstDelay { get; init; } = Limits.FirstDelay;

    /// <summary>The longest delay. Default 24 h.</summary>
    internal TimeSpan LongestDelay { get; init; } = Limits.LongestDelay;

    /// <summary>How long the next attempt must wait, counted from <paramref name="nowMs"/>. Zero if it need not wait.</summary>
    internal TimeSpan WaitFor(StoredRecord record, long nowMs)
    {
        int used = record.Charges.Length;
        if (used == 0)
        {
            return TimeSpan.Zero;
        }

        // A charge in the future counts as now, so that a clock that was set back makes no delay longer.
        long lastMs = Math.Min(record.Charges.Max(c => c.ChargedMs), nowMs);
        TimeSpan delay = record.PlaceholderToReplace is null ? DelayBefore(used + 1) : PlaceholderDelay;
        TimeSpan left = delay - TimeSpan.FromMilliseconds(nowMs - lastMs);
        return left > TimeSpan.Zero ? left : TimeSpan.Zero;
    }

    /// <summary>The delay before attempt 1, 2, … since the last Confirm.</summary>
    internal TimeSpan DelayBefore(int attempt)
    {
        int doublings = attempt - FreeAttempts - 1;
        if (doublings < 0 || FirstDelay == TimeSpan.Zero)
        {
            return TimeSpan.Zero;
        }

        double ticks = FirstDelay.Ticks * Math.Pow(2, doublings);
        return ticks >= LongestDelay.Ticks ? LongestDelay : TimeSpan.FromTicks((long)ticks);
    }
}
