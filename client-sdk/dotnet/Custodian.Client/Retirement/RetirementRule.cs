using Custodian.Client.Accounts;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Retirement;

/// <summary>
/// Decides when a client may destroy a record (protocol.md section 14). Pure. It plans every Retire and every Delete, except the Delete
/// with which a failed enrolment removes its own record. In doubt, a record stays, because a lost key is worse than an old secret that
/// still works.
/// </summary>
internal static class RetirementRule
{
    /// <summary>
    /// Decides which records stay, and which calls destroy the others. A change calls this twice: before its first Deposit to learn whether
    /// it may begin, and after its Activates to get the calls.
    /// </summary>
    internal static Verdict Decide(RetirementFacts now)
    {
        if (now.Goal == RetirementGoal.Deletion)
        {
            ImmutableArray<DestructiveCall> deletes = [.. now.View.Nodes.SelectMany(node => Deletes(now, node))];
            return new Verdict([.. now.Others.Where(r => Remaining(r, deletes).Length >= r.Header.Threshold)], IsRefused: false, deletes);
        }

        ImmutableArray<HeldRecord> kept = [.. now.Others.Where(r => MayHoldAnOnlyCopy(now, r))];
        bool destroysAllOthers = now.Goal is RetirementGoal.Change or RetirementGoal.ChangeKeepingFormer;
        if (destroysAllOthers && !kept.IsEmpty)
        {
            return new Verdict(kept, IsRefused: true, Calls: []);
        }

        // A false set can hide the nodes that have only a former record, or add nodes that only pretend to keep the present record.
        if (now.View.IsSetUnconfirmed)
        {
            return new Verdict(kept, IsRefused: false, Calls: []);
        }

        if (now.Goal == RetirementGoal.Recovery)
        {
            return new Verdict(kept, IsRefused: false, [.. CallsOfRecovery(now)]);
        }

        // No record is destroyed until a quorum has the surviving record ACTIVE. Before that, another enrolment could still displace it.
        return new Verdict(kept, IsRefused: false, now.IsInEffect ? [.. Calls(now)] : []);
    }

    /// <summary>
    /// Whether a record has enough attempts left for an optional try, after the client has recovered a key from another record. If the
    /// record has another secret, each such try uses up an attempt permanently. So more than half of its attempts must be left, and more
    /// than one.
    /// </summary>
    internal static bool HasAttemptsToSpare(HeldRecord record) => HasAttemptsToSpare(record.AttemptsLeft, record.Header.MaxAttempts);

    internal static bool HasAttemptsToSpare(int attemptsLeft, int maxAttempts) => attemptsLeft > Math.Max(1, maxAttempts / 2);

    /// <summary>The nodes that show a record, and still have it after these calls.</summary>
    internal static ImmutableArray<NodeId> Remaining(HeldRecord record, ImmutableArray<DestructiveCall> calls) =>
        [.. record.Reports.Where(s => !calls.Any(c => c.Destroys(s))).Select(s => s.Node)];

    private static bool MayHoldAnOnlyCopy(RetirementFacts now, HeldRecord record) =>
        now.View.CouldBeHeld(record) && !IsDispensable(now, record);

    private static bool IsDispensable(RetirementFacts now, HeldRecord record) =>
        now.IsKnownAs(TryResult.SameKey, record.Header) || now.GivenUp.Contains(record.Header.RecordId);

    /// <summary>
    /// The records that a recovery must not retire. A record that names an unknown node stays, because the set file may be out of date. A
    /// record that may hold another key stays if it could be recovered, even with nodes that the set file calls gone, because that entry
    /// may be a mistake.
    /// </summary>
    private static IEnumerable<HeldRecord> Spared(RetirementFacts now) =>
        from record in now.Others
        let namesUnknownNode = now.View.UnknownIn(record.Header).Any()
        let mayBeNeeded = now.View.CouldBeHeldWithGone(record) && !IsDispensable(now, record)
        where namesUnknownNode || mayBeNeeded
        select record;

    private static IEnumerable<DestructiveCall> CallsOfRecovery(RetirementFacts now)
    {
        bool isSettled = now.IsInEffect && !now.Present.Participants.Any(p => MayLackPresentRecord(now, p.Node));
        HeldRecord[] candidates = isSettled ? [.. now.Others] : Redundant(now);
        return Retires(now, record => IsCandidate(record) && !MustStay(record));

        bool IsCandidate(Header record) => candidates.Any(r => r.Header.IsSameAs(record));

        bool MustStay(Header record) => Spared(now).Any(kept => MustStayFor(now, kept, record));
    }

    /// <summary>
    /// The former records of the same key that may be retired although some participants have not confirmed the present record. Without
    /// this exception, one lying node could block all retiring, until the honest nodes reach their limit of records and refuse every
    /// change.
    /// </summary>
    private static HeldRecord[] Redundant(RetirementFacts now)
    {
        // A threshold of nodes must have the present record ACTIVE. Where it is only PENDING, its enrolment can still delete it.
        if (now.Active.Length < now.Present.Threshold)
        {
            return [];
        }

        IEnumerable<RecordId> sameKey = now.Tries.Where(t => t.Record.IsSameAs(now.Present)).SelectMany(t => t.Names);
        HeldRecord[] former = [.. now.Others.Where(r => sameKey.Contains(r.Header.RecordId))];
        HeldRecord[] redundant = [.. former.Where(r => IsRedundant(now, r))];

        // The former records are retired all together or not at all. A lying node that could choose which of them stay could cause a
        // renewal at every unlock. The exception is a node at its limit of records, which would refuse every change.
        bool isFull = now.Active.Any(node => now.View.At(node)?.Live.Length >= Limits.MaxLiveRecords);
        return redundant.Length == former.Length || isFull ? redundant : [];
    }

    /// <summary>
    /// Whether a former record is not needed, because any group of honest nodes that can recover it can also recover the present record.
    /// </summary>
    private static bool IsRedundant(RetirementFacts now, HeldRecord former)
    {
        IEnumerable<NodeId> unconfirmed = former.Header.Participants.Select(p => p.Node).Except(now.Active);
        bool mayBeElsewhere = unconfirmed.Any(node => now.View.IsSilent(node) || former.Reports.Any(s => s.Node == node));
        return !mayBeElsewhere && former.Header.Threshold >= now.Present.Threshold;
    }

    private static IEnumerable<DestructiveCall> Calls(RetirementFacts now) =>
        now.Goal switch
        {
            RetirementGoal.Removal => Retires(now, h => h.RecordId != now.Present.RecordId && now.GivenUp.Contains(h.RecordId)),
            _ => Retires(now, h => !IsFormerToKeep(now, h)).Concat(LeftOut(now).SelectMany(node => DeletesOfChange(now, node))),
        };

    /// <summary>
    /// Whether <paramref name="record"/> must stay because <paramref name="kept"/> stays: it is the same record, or a newer record. Its
    /// signature may be the only proof that the present record descends from the kept record. Without that proof, clients would choose the
    /// kept record, and use up its attempts with the present secret.
    /// </summary>
    private static bool MustStayFor(RetirementFacts now, HeldRecord kept, Header record) =>
        kept.Header.IsSameAs(record) || (now.View.IsCredible(kept) && kept.Header.Generation < record.Generation);

    /// <summary>
    /// Whether a node may hold an older record and lack the present record, as after a change that crashed between its Deposits. The older
    /// record must then stay, because it survives the loss of more nodes than the present record does.
    /// </summary>
    private static bool MayLackPresentRecord(RetirementFacts now, NodeId node)
    {
        if (now.Active.Contains(node))
        {
            return false;
        }

        if (now.View.At(node) is not { } shown)
        {
            return true;
        }

        bool hasSettledRecord = shown.Live.Any(s => s.State != WireState.Pending);
        bool hasPresentRecord = shown.Live.Any(s => s.Header.IsSameAs(now.Present));
        return hasSettledRecord && !hasPresentRecord;
    }

    /// <summary>
    /// Plans a Retire for each selected record, at the nodes where the surviving record is ACTIVE. At those nodes, every other record that
    /// was not PENDING is SUPERSEDED by now, as Retire requires.
    /// </summary>
    private static IEnumerable<DestructiveCall> Retires(RetirementFacts now, Func<Header, bool> isToRetire) =>
        from node in now.View.Nodes
        where now.Active.Contains(node.Node)
        from report in node.Live
        where report.State != WireState.Pending && isToRetire(report.Header)
        select new DestructiveCall(node.Node, report.Header);

    /// <summary>
    /// The nodes that certainly lack the new record. A change sends Delete only to them, because deleting a node's ACTIVE record destroys
    /// all of the user's records there, and could include the new record.
    /// </summary>
    private static IEnumerable<NodeId> LeftOut(RetirementFacts now) =>
        now.View.Outcomes.Keys.Except(now.Active).Except(now.Stored).Where(node => !now.View.IsStray(node)).Order();

    private static bool IsFormerToKeep(RetirementFacts now, Header record) =>
        now.Goal == RetirementGoal.ChangeKeepingFormer && record.RecordId == now.Present.RecordId;

    private static IEnumerable<DestructiveCall> DeletesOfChange(RetirementFacts now, NodeId node)
    {
        if (now.View.At(node) is not { } shown)
        {
            return DeleteAtSilentNode(now, node).Where(call => !IsFormerToKeep(now, call.Record));
        }

        // A node that holds the record to keep gets no Delete, because deleting its ACTIVE record would destroy all of the user's records
        // there.
        bool hasRecordToKeep = shown.Live.Any(s => IsFormerToKeep(now, s.Header));
        return hasRecordToKeep ? [] : Deletes(now, shown);
    }

    /// <summary>
    /// Plans a Delete for each record at a node whose owner key is known. The ACTIVE record comes first, because deleting it destroys the
    /// others too.
    /// </summary>
    private static IEnumerable<DestructiveCall> Deletes(RetirementFacts now, NodeView node) =>
        from report in node.Live
        where now.Owns(report.Header)
        orderby report.State != WireState.Active
        select new DestructiveCall(report.Node, report.Header, report.State);

    /// <summary>
    /// Plans a Delete of the replaced record at a participant that did not answer Describe. Plans nothing if the silent nodes are enough to
    /// hold an unseen record, which the Delete could destroy too.
    /// </summary>
    private static IEnumerable<DestructiveCall> DeleteAtSilentNode(RetirementFacts now, NodeId node) =>
        now.Present.TryGetIndex(node, out _) && !now.View.CouldHideWholeRecord
            ? [new DestructiveCall(node, now.Present, WireState.Active)]
            : [];
}
