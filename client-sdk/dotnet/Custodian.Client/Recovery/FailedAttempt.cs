using Custodian.Client.Accounts;

namespace Custodian.Client.Recovery;

/// <summary>An attempt that did not open its record, with the outcome at each participant. Holds no secret.</summary>
internal sealed record FailedAttempt
{
    private FailedAttempt(HeldRecord record) => Record = record;

    internal HeldRecord Record { get; }

    /// <summary>How many nodes gave an answer that passed <see cref="AnswerCheck"/>.</summary>
    internal required int Good { get; init; }

    /// <summary>Whether a node has answered, and so has charged the attempt.</summary>
    internal required bool IsCharged { get; init; }

    /// <inheritdoc cref="RecoveryAttempt.MayBeCharged"/>
    internal required bool MayBeCharged { get; init; }

    /// <summary>How many of the participants that responded may hold the record.</summary>
    internal required int NodesWithRecord { get; init; }

    /// <summary>The outcome of the attempt at each participant.</summary>
    internal required ImmutableDictionary<NodeId, NodeOutcome> Outcomes { get; init; }

    /// <summary>How many attempts each participant has left, by its newest answer.</summary>
    internal required ImmutableDictionary<NodeId, int> Remaining { get; init; }

    /// <summary>
    /// Whether a threshold of nodes gave valid answers. The right secret would then have opened the record, unless a node lied.
    /// </summary>
    internal bool IsComplete => Good >= Header.Threshold;

    /// <summary>
    /// Whether the secret may be right although a threshold of nodes answered: a node may have lied, and the answers that could have made
    /// up for it were lost.
    /// </summary>
    internal bool IsInDoubt => IsComplete && Good < Math.Min(Majority.ToBlameTheSecret(Header.Threshold), NodesWithRecord);

    /// <summary>The highest number of attempts that a threshold of participants still allow.</summary>
    internal int AttemptsLeft => Ranking.Highest(Remaining.Values, Header.Threshold);

    /// <summary>Whether too few participants have an attempt left to open the record.</summary>
    internal bool IsExhausted => Header.Participants.Count(p => !IsExhaustedAt(p.Node)) < Header.Threshold;

    /// <summary>
    /// If the attempt failed because nodes impose a delay: the time until a threshold of them accept an attempt. Otherwise null.
    /// </summary>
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
            MayBeCharged = attempt.MayBeCharged,
            NodesWithRecord = attempt.Header.Participants.Count(p => MayHold(attempt, now, p.Node)),
            Outcomes = attempt.Header.Participants.ToImmutableDictionary(p => p.Node, p => attempt.Outcomes[p.Node]),
            Remaining = attempt.Header.Participants.ToImmutableDictionary(p => p.Node, p => RemainingAt(attempt, p.Node)),
        };

    /// <summary>
    /// Whether a node may hold the record. If its answer to Describe is still missing, it is enough that it responded to the attempt
    /// without denying the record. Otherwise <see cref="IsInDoubt"/> would depend on the speed of the nodes.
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
