namespace Custodian.Client.Recovery;

/// <summary>How a secret that begins with a byte-order mark is tried.</summary>
internal enum SecretReading
{
    /// <summary>
    /// The secret is tried without the byte-order mark first. If that is wrong, it may be tried with the byte-order mark.
    /// </summary>
    Both,

    /// <summary>The secret is tried only with its byte-order mark.</summary>
    AsGiven,

    /// <summary>The secret is tried only without its byte-order mark.</summary>
    WithoutMark,
}

/// <summary>
/// Decides whether a secret is tried with its byte-order mark, without it, or both ways. Each way costs an attempt, and the wrong way must
/// not use up the last attempt.
/// </summary>
internal static class ByteOrderMarkPolicy
{
    /// <summary>Clients before this day kept a leading byte-order mark as part of a new secret.</summary>
    private static readonly DateTimeOffset MarkLeftOutSince = new(2026, 12, 19, 0, 0, 0, TimeSpan.Zero);

    private static readonly TimeSpan LongestUnaskedDelay = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Chooses how to try a secret that has a byte-order mark. If the attempts allow only one try, the record's creation date decides
    /// whether the byte-order mark is included.
    /// </summary>
    /// <param name="attempts">The attempts that are left at every record.</param>
    /// <param name="created">When the record that will be tried next was made; null if unknown.</param>
    internal static SecretReading Choose(ImmutableArray<RecordAttempts> attempts, DateTimeOffset? created) =>
        attempts.All(AffordsBoth) ? SecretReading.Both
        : created < MarkLeftOutSince ? SecretReading.AsGiven
        : SecretReading.WithoutMark;

    /// <summary>Whether a secret that was wrong without its byte-order mark may be tried with it, without asking the user.</summary>
    /// <param name="delay">How long the second try must wait; null if unknown.</param>
    /// <param name="attemptsLeft">How many attempts are left after the first try.</param>
    /// <param name="maxAttempts">The record's full number of attempts.</param>
    internal static bool AllowsSecond(TimeSpan? delay, int attemptsLeft, int maxAttempts) =>
        delay <= LongestUnaskedDelay && 2 * attemptsLeft >= maxAttempts;

    private static bool AffordsBoth(RecordAttempts now)
    {
        int left = now.AttemptsLeft - 1;
        return AllowsSecond(UsualDelay(now.Record.MaxAttempts - left), left, now.Record.MaxAttempts);
    }

    /// <summary>The delay that nodes with default settings impose after this number of wrong secrets (protocol.md section 11).</summary>
    private static TimeSpan UsualDelay(int wrong)
    {
        int doublings = wrong - Limits.UndelayedAttempts;
        double seconds = doublings < 0 ? 0 : Limits.FirstDelay.TotalSeconds * Math.Pow(2, doublings);
        return TimeSpan.FromSeconds(Math.Min(seconds, Limits.LongestDelay.TotalSeconds));
    }
}
