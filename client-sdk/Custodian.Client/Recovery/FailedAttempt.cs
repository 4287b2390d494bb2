using Custodian.Client.Accounts;

namespace Custodian.Client.Recovery;

/// <summary>An attempt that did not open its record, with the outcome at each participant. Holds no secret.</summary>
internal sealed record FailedAttempt
{
    private FailedAttempt(HeldRecord record) => Record = record;

    internal HeldRecord Record { get; }

    /// <summary>How many answers were good.</summary>
    internal required int Good { get; init; }

    /// <summary>Whether a node has answered, and so has charged the attempt.</summary>
    internal required bool IsCharged { get; init; }

    /// <summary>How many participants may hold the record, of those that have answered anything.</summary>
    internal required int NodesWithRecord { get; init; }

    /// <summary>How each participant fared.</summary>
    internal required ImmutableDictionary<NodeId, NodeOutcome> Outcomes { get; init; }

    /// <summary>How many attempts each participant has left, by its newest answer.</summary>
    internal required ImmutableDictionary<NodeId, int> Remaining { get; init; }

    /// <summary>Whether enough answers were good, so that the right secret would have opened the record unless a node lied.</summary>
    internal bool IsComplete => Good >= Header.Threshold;

    /// <summary>Whether answers were lost that could have made the secret fit, if a node lied.</summary>
    internal bool IsInDoubt => IsComplete && Good < Math.Min(Majority.ToBlameTheSecret(Header.Threshold), NodesWithRecord);

    /// <summary>The t-th highest count over the participants.</summary>
    internal int AttemptsLeft => Ranking.Highest(Remaining.Values, Header.Threshold);

    /// <summary>Whether too few participants have an attempt left to open the record.</summary>
    internal bool IsExhausted => Header.Participants.Count(p => !IsExhaustedAt(p.Node)) < Header.Threshold;

    /// <summary>How long until enough participants take an attempt, if enough of them refused because a delay runs; else null.</summary>
    internal TimeSpan? Delay
    {
        get
        {
            TimeSpan[] delays =
            [
                .. Outcomes
                    .Values.Where(o => o.Refusal?.Reason == RefusalReason.Delayed)
                    .Select(o => o.Refusal?.RetryAfter ?? TimeSpan.Zero)
                    .Order(),
            ];
            int missing = Header.Threshold - Good;
            return missing > 0 && delays.Length >= missing ? delays[missing - 1] : null;
        }
    }

    private Header Header => Record.Header;

    /// <param name="attempt">The attempt, which is over.</param>
    /// <param name="now">The account as the nodes have shown it by now.</param>
    internal static FailedAttempt Of(RecoveryAttempt attempt, AccountView now) =>
        new(attempt.Record)
        {
            Good = attempt.Good,
            IsCharged = attempt.Answers.Any(a => a.Sequence is not null),
            NodesWithRecord = attempt.Header.Participants.Count(p => MayHold(attempt, now, p.Node)),
            Outcomes = attempt.Header.Participants.ToImmutableDictionary(p => p.Node, p => attempt.Outcomes[p.Node]),
            Remaining = attempt.Header.Participants.ToImmutableDictionary(p => p.Node, p => RemainingAt(attempt, p.Node)),
        };

    /// <summary>
    /// A node that is slow to show its records counts if it has answered the attempt, and has not denied the record. Otherwise the speed of
    /// the nodes would decide whether a lost answer matters.
    /// </summary>
    private static bool MayHold(RecoveryAttempt attempt, AccountView now, NodeId node) =>
        now.Outcomes.GetValueOrDefault(node)?.Condition == NodeCondition.Unanswered
            ? attempt.Outcomes[node]
                is {
                    Condition: NodeCondition.Answered or NodeCondition.Refused or NodeCondition.Faulty,
                    Refusal: null or { Reason: not (RefusalReason.RecordNotFound or RefusalReason.RecordDestroyed) },
                }
            : (now.Find(attempt.Record) ?? attempt.Record).Reports.Any(s => s.Node == node);

    private static int RemainingAt(RecoveryAttempt attempt, NodeId node) =>
        attempt.Outcomes[node].Refusal?.Reason == RefusalReason.AttemptsExhausted ? 0
        : attempt.Answers.FirstOrDefault(a => a.Node == node)?.Remaining is { } answered ? answered
        : attempt.Record.Reports.FirstOrDefault(s => s.Node == node)?.AttemptsRemaining ?? 0;

    /// <summary>Whether no attempt is left at a node, by its newest answer.</summary>
    private bool IsExhaustedAt(NodeId node) =>
        Outcomes[node] == NodeOutcome.Gone
        || Outcomes[node].Refusal?.Reason == RefusalReason.AttemptsExhausted
        || (Outcomes[node].Condition != NodeCondition.Answered && Record.Reports.Any(s => s.Node == node && s.AttemptsRemaining == 0));
}
