namespace Custodian.Cli.Reporting.Warnings;

/// <summary>
/// After an interrupted change, the custodians keep the version from before it and the one from after it. Each has attempts and a delay of
/// its own, and people need to know which one they can try now. Nobody can tell beforehand whether both have the same secret.
/// </summary>
internal static class InterruptedChange
{
    /// <summary>The attempts of each version in one line; null if there is only one.</summary>
    /// <param name="attempts">The attempts of each record.</param>
    /// <param name="now">The time, if it is known.</param>
    internal static string? Text(ImmutableArray<RecordAttempts> attempts, DateTimeOffset? now) =>
        attempts.Length < 2
            ? null
            : "a change of your key or secret was interrupted: "
                + string.Join(
                    "; ",
                    attempts.OrderByDescending(a => a.Record.Generation).Select((a, age) => $"{Name(age)} has {Left(a, now)}")
                );

    private static string Name(int age) =>
        age switch
        {
            0 => "the new version",
            1 => "the old version",
            _ => "an older version",
        };

    private static string Left(RecordAttempts attempts, DateTimeOffset? now) =>
        attempts.Delay switch
        {
            null => attempts.IsExhausted ? "no attempt left" : "no attempt left at the custodians that answer",
            { Ticks: 0 } => Wording.AttemptsLeft(attempts.AttemptsLeft, attempts.AttemptsLater),
            { } wait => $"{Wording.AttemptsLeft(attempts.AttemptsLeft, attempts.AttemptsLater)}, the next {Wording.When(wait, now)}",
        };
}
