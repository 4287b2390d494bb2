using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Accounts;
using Custodian.Client.Retirement;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// The decisions of the browser's client: destroying.ts and renewal.ts of client-sdk/web/sdk/src/custody/account.
/// <see cref="BrowserDecisionTests"/> and <see cref="BrowserRenewalTests"/> keep the two in step.
/// </summary>
internal static class BrowserRules
{
    private static readonly TimeSpan s_ageForOneWord = TimeSpan.FromDays(30);

    internal static int QuorumOf(CustodianSet set) => (set.Participants.Length + set.Threshold + 1) / 2;

    internal static bool LacksAnswers(BrowserView view, int needed) =>
        view.Present.Count(n => !view.IsSilent(n)) < needed || view.CouldHideWholeRecord;

    /// <summary>Why no new record can go to so many nodes now; null if it can.</summary>
    internal static string? HindranceToChange(BrowserView view, int needed) =>
        view.Records.Any(view.NamesUnknownNode) ? "outdatedSet"
        : LacksAnswers(view, needed) || view.Takers.Count() < needed ? "tooFewNodes"
        : null;

    internal static bool CanEnrolAt(BrowserView view, int needed) =>
        view.Present.Count(node => view.LiveAt(node).All(s => s.State != RecordState.Active)) >= needed;

    internal static IEnumerable<HeldRecord> Obstacles(
        BrowserView view,
        Header? present,
        Func<Header, bool> isDispensable,
        bool allowPartial
    ) =>
        view.Beside(present)
            .Where(r => !isDispensable(r.Header) && (view.CouldBeHeld(r) || (!BrowserView.IsOnlyPending(r) && !allowPartial)));

    /// <param name="view">The nodes' accounts.</param>
    /// <param name="present">The record that the secret opened.</param>
    /// <param name="isDispensable">Whether a record holds the same key.</param>
    /// <param name="active">The nodes that confirmed the present record as ACTIVE.</param>
    internal static IEnumerable<DestructiveCall> AfterRecovery(
        BrowserView view,
        Header present,
        Func<Header, bool> isDispensable,
        ImmutableArray<NodeId> active
    )
    {
        HeldRecord[] kept =
        [
            .. view.Beside(present).Where(r => (view.CouldBeHeldWithGone(r) && !isDispensable(r.Header)) || view.NamesUnknownNode(r)),
        ];
        bool Stays(Header record) =>
            kept.Any(k => k.Header.IsSameAs(record) || (view.IsCredible(k) && k.Header.Generation < record.Generation));
        bool isSettled = present.Participants.All(p => active.Contains(p.Node));
        IEnumerable<HeldRecord> candidates = isSettled ? view.Beside(present) : Redundant(view, present, isDispensable, active);
        return Retire(candidates.Where(r => !Stays(r.Header)), active);
    }

    internal static IEnumerable<DestructiveCall> OnRequest(
        BrowserView view,
        Header present,
        Func<Header, bool> isGivenUp,
        ImmutableArray<NodeId> active,
        int needed
    ) => active.Length >= needed ? Retire(view.Beside(present).Where(r => isGivenUp(r.Header)), active) : [];

    internal static IEnumerable<DestructiveCall> AfterChange(
        BrowserView view,
        Header? kept,
        ImmutableArray<NodeId> active,
        Func<Header, bool> isOwned,
        int needed
    )
    {
        IEnumerable<DestructiveCall> deletes =
            from node in view.Nodes
            where view.StandingOf(node.Node) == Standing.Retired && !view.Strays.Contains(node.Node)
            where kept is null || node.Find(kept.RecordId) is null
            from call in DeleteAll(node, isOwned)
            select call;
        return active.Length >= needed ? Retire(view.Beside(kept), active).Concat(deletes) : [];
    }

    internal static IEnumerable<HeldRecord> OutOfReach(BrowserView view, Func<Header, bool> isOwned) =>
        view.Records.Where(r =>
            !isOwned(r.Header)
            && r.Reports.Any(s =>
                s.State == RecordState.Active && view.LiveAt(s.Node).Any(o => o.State == RecordState.Superseded && isOwned(o.Header))
            )
        );

    internal static IEnumerable<DestructiveCall> ForDeletion(BrowserView view, Func<Header, bool> isOwned) =>
        view.Nodes.SelectMany(node => DeleteAll(node, isOwned));

    /// <summary>When the present record is renewed, and the nodes that are the reason.</summary>
    internal static (RenewalTime When, NodeId[] Nodes) RenewalOf(
        BrowserView view,
        Header present,
        Func<Header, bool> hasSameKey,
        DateTimeOffset now
    )
    {
        NodeId[] participants = [.. present.Participants.Select(p => p.Node)];
        NodeId[] left = [.. participants.Except(view.Present)];
        NodeId[] weaker = present.Threshold < view.Set.Threshold ? participants : [];
        NodeId[] changed = [.. left, .. view.Present.Except(participants), .. weaker];
        HashSet<NodeId> words =
        [
            .. view.Present.Where(n => !view.IsSilent(n) && !view.LiveAt(n).Any(s => s.Header.IsSameAs(present))),
            .. (view.Find(present)?.Reports ?? []).Where(s => s.AttemptsRemaining == 0).Select(s => s.Node),
            .. view.Beside(present).Where(r => hasSameKey(r.Header)).SelectMany(r => r.Reports).Select(s => s.Node),
        ];
        bool isOld = Math.Abs(now.ToUnixTimeMilliseconds() - present.CreatedUnixMs) > s_ageForOneWord.TotalMilliseconds;
        if (changed.Length == 0 && words.Count < (isOld ? 1 : 2))
        {
            return (RenewalTime.Never, []);
        }

        NodeId[] nodes = [.. changed.Union(words).Order()];
        HeldRecord[] others = [.. view.Beside(present).Where(r => !hasSameKey(r.Header))];
        int all = view.Set.Participants.Length;
        if (LacksAnswers(view, all) || HindranceToChange(view, QuorumOf(view.Set)) is not null || others.Any(view.CouldBeHeld))
        {
            return (RenewalTime.Later, nodes);
        }

        bool destroysWhatGoneNodesComplete = others.Any(r => view.CouldBeHeldWithGone(r) && !BrowserView.IsOnlyPending(r));
        bool leavesNodeOut = view.Takers.Count() < all;
        int crowded = view.Nodes.Count(node => node.Live.Length >= RenewalRule.MostRecordsForNodeReports);
        bool isCrowded =
            changed.Length == 0 && crowded >= Math.Min(view.Set.Threshold, view.Set.Participants.Length - view.Set.Threshold + 1);
        bool isLargeChange = view.Set.Threshold < present.Threshold || view.Present.Except(participants).Count() >= view.Set.Threshold;
        return (
            destroysWhatGoneNodesComplete || leavesNodeOut || isCrowded || isLargeChange ? RenewalTime.OnRequest : RenewalTime.Now,
            nodes
        );
    }

    private static HeldRecord[] Redundant(BrowserView view, Header present, Func<Header, bool> hasSameKey, ImmutableArray<NodeId> active)
    {
        bool MayBeAt(HeldRecord record, NodeId node) =>
            !view.Set.IsGone(node) && (view.IsSilent(node) || record.Reports.Any(s => s.Node == node));
        bool IsRedundant(HeldRecord record) =>
            record.Header.Threshold >= present.Threshold
            && record.Header.Participants.All(p => active.Contains(p.Node) || !MayBeAt(record, p.Node));
        HeldRecord[] former = [.. view.Beside(present).Where(r => hasSameKey(r.Header))];
        bool isFull = active.Any(node => view.LiveAt(node).Length >= Limits.MaxLiveRecords);
        return active.Length >= present.Threshold && (former.All(IsRedundant) || isFull) ? [.. former.Where(IsRedundant)] : [];
    }

    private static IEnumerable<DestructiveCall> Retire(IEnumerable<HeldRecord> records, ImmutableArray<NodeId> active) =>
        from record in records
        from report in record.Reports
        where active.Contains(report.Node) && report.State != RecordState.Pending
        select new DestructiveCall(report.Node, report.Header);

    private static IEnumerable<DestructiveCall> DeleteAll(NodeView node, Func<Header, bool> isOwned)
    {
        ReportedRecord[] owned = [.. node.Live.Where(s => isOwned(s.Header))];
        return from report in owned.Any(s => s.State == RecordState.Active) ? owned.Where(s => s.State == RecordState.Active) : owned
            select new DestructiveCall(node.Node, report.Header, report.State);
    }
}
