using Custodian.Client.Accounts;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Retirement;

/// <summary>
/// When a client may destroy a record (protocol.md section 14). Pure. Every Retire comes from here, and so does every Delete, except the
/// one with which a failed enrolment takes its own record back. A lost key is worse than an old secret that lives on: in doubt, a record
/// stays.
/// </summary>
internal static class RetirementRule
{
    /// <summary>
    /// Decides. A change asks twice: before its first Deposit whether it may begin, and after its Activates what to send.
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

        if (now.Goal == RetirementGoal.Recovery)
        {
            return new Verdict(kept, IsRefused: false, [.. CallsOfRecovery(now)]);
        }

        // Nothing goes while another enrolment could still displace the record that is to stay.
        return new Verdict(kept, IsRefused: false, now.IsInEffect ? [.. Calls(now)] : []);
    }

    /// <summary>
    /// Whether a secret may be tried at a record although the client has a key already. If the record has another secret, each such try
    /// uses up an attempt for good. So it needs more than half of the attempts left, and never takes the last one.
    /// </summary>
    internal static bool HasAttemptsToSpare(HeldRecord record) => record.AttemptsLeft > Math.Max(1, record.Header.MaxAttempts / 2);

    /// <summary>The nodes that show a record, and still have it after these calls.</summary>
    internal static ImmutableArray<NodeId> Remaining(HeldRecord record, ImmutableArray<DestructiveCall> calls) =>
        [.. record.Reports.Where(s => !calls.Any(c => c.Destroys(s))).Select(s => s.Node)];

    private static bool MayHoldAnOnlyCopy(RetirementFacts now, HeldRecord record) =>
        now.View.CouldBeHeld(record) && !IsDispensable(now, record);

    private static bool IsDispensable(RetirementFacts now, HeldRecord record) =>
        now.IsKnownAs(TryResult.SameKey, record.Header) || now.GivenUp.Contains(record.Header.RecordId);

    /// <summary>The records that no recovery retires. The set file may be out of date, or may call a node gone by mistake.</summary>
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
        return Retires(now, h => candidates.Any(r => r.Header.IsSameAs(h)) && !Spared(now).Any(r => Needs(now, r, h)));
    }

    /// <summary>
    /// The former records that may go although some participants have not confirmed the present record. Otherwise one liar could keep the
    /// honest nodes full for ever.
    /// </summary>
    private static HeldRecord[] Redundant(RetirementFacts now)
    {
        // Where the present record is only PENDING, its enrolment can still withdraw it.
        if (now.Active.Length < now.Present.Threshold)
        {
            return [];
        }

        IEnumerable<RecordId> sameKey = now.Tries.Where(t => t.Record.IsSameAs(now.Present)).SelectMany(t => t.Names);
        HeldRecord[] former = [.. now.Others.Where(r => sameKey.Contains(r.Header.RecordId))];
        HeldRecord[] redundant = [.. former.Where(r => IsRedundant(now, r))];

        // If a liar could choose which records stay, it could cause a renewal at every unlock. So all go or none, unless a node needs room.
        bool isFull = now.Active.Any(node => now.View.At(node)?.Live.Length >= Limits.MaxLiveRecords);
        return redundant.Length == former.Length || isFull ? redundant : [];
    }

    /// <summary>Whether every group of honest nodes that gives a former record back also gives the present record back.</summary>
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
    /// Whether a record must stay for the sake of a kept one: it is that one, or newer. Its signature may be the only link between the two
    /// ends of a chain of changes. Without it, clients would choose the kept record, and use up its attempts with the present secret.
    /// </summary>
    private static bool Needs(RetirementFacts now, HeldRecord kept, Header record) =>
        kept.Header.IsSameAs(record) || (now.View.IsCredible(kept) && kept.Header.Generation < record.Generation);

    /// <summary>
    /// Whether a node may have only an older record. A change that dies among its Deposits leaves such nodes. The older record then
    /// recovers with any t nodes, and the present one does not.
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

    /// <summary>Records that were ACTIVE or SUPERSEDED are SUPERSEDED now, where the record that stays is ACTIVE.</summary>
    private static IEnumerable<DestructiveCall> Retires(RetirementFacts now, Func<Header, bool> goes) =>
        from node in now.View.Nodes
        where now.Active.Contains(node.Node)
        from report in node.Live
        where report.State != WireState.Pending && goes(report.Header)
        select new DestructiveCall(node.Node, report.Header);

    /// <summary>The nodes that cannot have the new record. Anywhere else, a Delete of the ACTIVE record could take it along.</summary>
    private static IEnumerable<NodeId> LeftOut(RetirementFacts now) =>
        now.View.Outcomes.Keys.Except(now.Active).Except(now.Stored).Where(node => !now.View.IsStray(node)).Order();

    private static bool IsFormerToKeep(RetirementFacts now, Header record) =>
        now.Goal == RetirementGoal.ChangeKeepingFormer && record.RecordId == now.Present.RecordId;

    private static IEnumerable<DestructiveCall> DeletesOfChange(RetirementFacts now, NodeId node)
    {
        if (now.View.At(node) is not { } shown)
        {
            return BlindDelete(now, node).Where(call => !IsFormerToKeep(now, call.Record));
        }

        // A Delete of the node's ACTIVE record would take the kept one along.
        bool hasRecordToKeep = shown.Live.Any(s => IsFormerToKeep(now, s.Header));
        return hasRecordToKeep ? [] : Deletes(now, shown);
    }

    /// <summary>The ACTIVE record comes first: one call is then enough.</summary>
    private static IEnumerable<DestructiveCall> Deletes(RetirementFacts now, NodeView node) =>
        from report in node.Live
        where now.Owns(report.Header)
        orderby report.State != WireState.Active
        select new DestructiveCall(report.Node, report.Header, report.State);

    /// <summary>
    /// For a node that did not show its records. Not if the silent nodes are enough to hold a record that nobody has seen.
    /// </summary>
    private static IEnumerable<DestructiveCall> BlindDelete(RetirementFacts now, NodeId node) =>
        now.Present.TryGetIndex(node, out _) && !now.View.CouldHideWholeRecord
            ? [new DestructiveCall(node, now.Present, WireState.Active)]
            : [];
}
