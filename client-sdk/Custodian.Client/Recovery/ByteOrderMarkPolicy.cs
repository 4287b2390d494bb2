namespace Custodian.Client.Recovery;

/// <summary>How a secret that begins with a byte-order mark is tried.</summary>
internal enum SecretReading
{
    /// <summary>Without the mark, and then perhaps with it.</summary>
    Both,

    /// <summary>With the mark alone.</summary>
    AsGiven,

    /// <summary>Without the mark alone.</summary>
    WithoutMark,
}

/// <summary>
/// Decides how often a secret with a byte-order mark may be tried, so that the wrong reading never takes the last attempt.
/// </summary>
internal static class ByteOrderMarkPolicy
{
    /// <summary>Versions before this day enrolled a secret with its mark.</summary>
    private static readonly DateTimeOffset MarkLeftOutSince = new(2026, 12, 19, 0, 0, 0, TimeSpan.Zero);

    private static readonly TimeSpan LongestUnaskedDelay = TimeSpan.FromMinutes(2);

    /// <summary>Chooses before the first try. If only one reading can be afforded, the record's age says which one is right.</summary>
    /// <param name="attempts">The attempts that are left at every record.</param>
    /// <param name="created">When the record that takes the next attempt was made; null if it does not say.</param>
    internal static SecretReading Choose(ImmutableArray<RecordAttempts> attempts, DateTimeOffset? created) =>
        attempts.All(AffordsBoth) ? SecretReading.Both
        : created < MarkLeftOutSince ? SecretReading.AsGiven
        : SecretReading.WithoutMark;

    /// <summary>Whether the second reading may be tried after the first was wrong, without asking anybody.</summary>
    /// <param name="delay">How long it has to wait; null when no node said.</param>
    /// <param name="attemptsLeft">How many attempts the first one left.</param>
    /// <param name="maxAttempts">How many the record had at first.</param>
    internal static bool AllowsSecond(TimeSpan? delay, int attemptsLeft, int maxAttempts) =>
        delay <= LongestUnaskedDelay && 2 * attemptsLeft >= maxAttempts;

    private static bool AffordsBoth(RecordAttempts now)
    {
        int left = now.AttemptsLeft - 1;
        return AllowsSecond(UsualDelay(now.Record.MaxAttempts - left), left, now.Record.MaxAttempts);
    }

    /// <summary>How long nodes wait after so many wrong secrets, unless they are set otherwise (protocol.md section 11).</summary>
    private static TimeSpan UsualDelay(int wrong)
    {
        int doublings = wrong - Limits.UndelayedAttempts;
        double seconds = doublings < 0 ? 0 : Limits.FirstDelay.TotalSeconds * Math.Pow(2, doublings);
        return TimeSpan.FromSeconds(Math.Min(seconds, Limits.LongestDelay.TotalSeconds));
    }
}
