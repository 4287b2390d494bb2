using Custodian.Client.Accounts;
using Custodian.Client.Operations;

namespace Custodian.Client.Recovery;

/// <summary>
/// Chooses the error for a secret that opened no record, or not the newest record (protocol.md section 14). After an interrupted change the
/// nodes hold several records, and the secret may be right for a record that cannot be tried now.
/// </summary>
/// <param name="operation">Sends the calls to the nodes, for one user.</param>
/// <param name="seen">The account as the nodes showed it when the secret was tried.</param>
/// <param name="now">The account after the tries. A wrong secret changes the attempts left and the delays.</param>
/// <param name="tries">The failed tries, in the order they were made; empty if no record could be tried.</param>
/// <param name="tooLarge">The records that were not tried because the device has too little memory.</param>
internal sealed class RecoveryFailure(
    Operation operation,
    AccountView seen,
    AccountView now,
    ImmutableArray<FailedAttempt> tries,
    ImmutableArray<HeldRecord> tooLarge
)
{
    internal CustodyException Explain()
    {
        if (seen.Choice.Chosen is null)
        {
            return MissingRecordReason.Explain(operation.Set, seen);
        }

        ImmutableArray<Obstacle> obstacles = Obstacles();
        if (tries.FirstOrDefault(t => t.IsComplete) is not { } tried)
        {
            Obstacle? temporary = obstacles.FirstOrDefault(o => !o.IsForGood);
            return (temporary ?? obstacles[0]).Why;
        }

        Obstacle? whereSecretMayBeRight = obstacles.FirstOrDefault(o => !o.IsForGood && OutranksWrongSecret(o.Record));
        return whereSecretMayBeRight?.Why ?? Wrong(tried, obstacles);
    }

    /// <summary>
    /// After the secret has opened one record, says why it could not be tried at other records. Null if no such record exists, or if they
    /// have no attempts left.
    /// </summary>
    /// <param name="left">Records that could have been tried, but were not because the recovery was interrupted.</param>
    /// <param name="isMeant">Selects the records that the caller asks about.</param>
    internal CustodyException? ExplainUntried(IEnumerable<HeldRecord> left, Func<HeldRecord, bool> isMeant)
    {
        CustodyException? why = Obstacles()
            .Concat(tries.Where(t => t.IsInDoubt).Select(InDoubt))
            .Concat(left.Select(Blocked))
            .FirstOrDefault(o => !o.IsForGood && isMeant(o.Record) && seen.IsCredible(o.Record))
            ?.Why;
        return why is LockedException locked ? locked.OfOtherRecord() : why;
    }

    private ImmutableArray<Obstacle> Obstacles() =>
        [.. tries.Where(t => !t.IsComplete).Select(Incomplete), .. tooLarge.Select(TooLarge), .. Untried().Select(Blocked)];

    /// <summary>
    /// Whether the reason why this record was not tried is reported instead of "wrong secret" at another record. That applies to the chosen
    /// record and to newer records, if a threshold of nodes show them. Fewer nodes could have invented a record to lock the user out.
    /// </summary>
    private bool OutranksWrongSecret(HeldRecord record) =>
        seen.IsCredible(record)
        && (record.IsSameAs(seen.Choice.Chosen!) || record.Header.Generation > seen.Choice.Chosen!.Header.Generation);

    /// <summary>The records that could not be tried, in their newest state, with the shortest wait first.</summary>
    private IEnumerable<HeldRecord> Untried() =>
        seen
            .ToTry.Where(r => !r.CanBeTried && !tries.Any(t => t.Record.IsSameAs(r)))
            .Select(r => now.Find(r) ?? r)
            .OrderBy(r => r.Wait ?? TimeSpan.MaxValue);

    private WrongSecretException Wrong(FailedAttempt tried, ImmutableArray<Obstacle> obstacles) =>
        new(tried.AttemptsLeft, now.Find(tried.Record)?.Wait, IsCertain(), OutcomesOf(tried), obstacles.Any(o => o.Why is LockedException))
        {
            AttemptsLater = now.Find(tried.Record)?.AttemptsLater ?? 0,
            Attempts = AccountReading.Attempts(now),
        };

    /// <summary>Whether the secret is certainly wrong: no record can be hidden, and enough nodes evaluated it at every record.</summary>
    private bool IsCertain() =>
        !seen.CouldHideARecord()
        && seen.Choice.All.All(r => tries.Any(t => t.Record.IsSameAs(r)))
        && tries.All(t => t.Good >= Majority.ToBlameTheSecret(t.Record.Header.Threshold));

    /// <summary>
    /// The error for a record that was not tried, because fewer than a threshold of its participants accept an attempt now.
    /// </summary>
    private Obstacle Blocked(HeldRecord record) =>
        new(
            record,
            record.IsUnavailable || (record.Wait is null && !seen.IsExhausted(record))
                ? new TooFewNodesException(record.Header.Threshold, record.Reports.Count(s => s.IsAble), OutcomesOf(record))
                : Locked(record.Wait, record.AttemptsLeft, seen.Outcomes)
        );

    /// <summary>
    /// The error for a try with too few valid answers: nodes failed, or attempts ran out or a delay began after Describe.
    /// </summary>
    private Obstacle Incomplete(FailedAttempt failed)
    {
        int threshold = failed.Record.Header.Threshold;
        var outcomes = OutcomesOf(failed);
        return new Obstacle(
            failed.Record,
            failed.Delay is not null || failed.IsExhausted ? Locked(failed.Delay, failed.AttemptsLeft, outcomes)
                : failed.Outcomes.Values.Count(MissingRecordReason.IsTokenTrouble) >= threshold - failed.Good
                    ? new TokenRejectedException("too few nodes take the access tokens", outcomes)
                : new TooFewNodesException(threshold, failed.Good, outcomes, failed.IsCharged, failed.MayBeCharged)
        );
    }

    private Obstacle TooLarge(HeldRecord record) => new(record, new TooLittleMemoryException(record.Header.Kdf.MemoryKib, seen.Outcomes));

    private Obstacle InDoubt(FailedAttempt failed) =>
        new(failed.Record, new TooFewNodesException(failed.NodesWithRecord, failed.Good, OutcomesOf(failed)));

    private LockedException Locked(TimeSpan? delay, int attemptsLeft, IReadOnlyDictionary<NodeId, NodeOutcome> outcomes) =>
        new(delay, operation.Core.Options.TimeProvider.GetUtcNow() + delay, attemptsLeft, outcomes)
        {
            Attempts = AccountReading.Attempts(now),
        };

    private ImmutableDictionary<NodeId, NodeOutcome> OutcomesOf(FailedAttempt failed) => seen.Outcomes.SetItems(failed.Outcomes);

    private ImmutableDictionary<NodeId, NodeOutcome> OutcomesOf(HeldRecord untried) =>
        seen.Outcomes.SetItems(
            untried.Reports.Where(s => s.IsUnavailable).Select(s => KeyValuePair.Create(s.Node, NodeOutcome.Unavailable))
        );

    /// <summary>Why the secret could not be tried at a record, or not at enough nodes.</summary>
    private sealed record Obstacle(HeldRecord Record, CustodyException Why)
    {
        /// <summary>Whether the record has no attempts left, so that waiting does not help.</summary>
        internal bool IsForGood => Why is LockedException { IsExhausted: true };
    }
}
