using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>
/// The last step of a change (protocol.md section 14): sends the calls that <see cref="RetirementRule"/> names. A crash here leaves old
/// records at some nodes. The next recovery removes those that hold the same key, and reports the others.
/// </summary>
internal sealed class ReplacedRecordCleanup(Operation operation, AccountView view, OwnerKeyRing owners, OutcomeTable outcomes)
{
    /// <summary>Destroys the replaced records, and returns the nodes that may still hold any of them.</summary>
    /// <param name="record">The new record.</param>
    /// <param name="change">The facts on which the change was allowed; null for a first enrolment, which destroys nothing.</param>
    /// <param name="stored">The nodes that have stored the new record, or may have.</param>
    /// <param name="active">The nodes at which the new record is ACTIVE.</param>
    internal async Task<ImmutableArray<NodeId>> RunAsync(
        NewRecord record,
        RetirementFacts? change,
        ImmutableArray<NodeId> stored,
        ImmutableArray<NodeId> active
    )
    {
        (int Nodes, int Threshold) size = (record.Header.Participants.Length, record.Header.Threshold);
        ImmutableArray<NodeId> nodes = [.. operation.Set.Nodes.Select(n => n.Id).Where(n => MayHoldOld(n, []))];
        if (active.Length < Majority.ToRetire(size.Nodes, size.Threshold))
        {
            return nodes;
        }

        Verdict? verdict = change is null
            ? null
            : RetirementRule.Decide(change with { Size = size, Active = active, Stored = stored, Owns = owners.Has });
        nodes = [.. nodes.Union(verdict?.Calls.Select(c => c.Node) ?? [])];
        StageProgress stage = new(operation.Progress, CustodyStage.Retiring, nodes.Length);
        bool[] isLeft = await Task.WhenAll(nodes.Select(RemoveAsync)).ConfigureAwait(false);
        return [.. nodes.Where((_, i) => isLeft[i]).Order()];

        async Task<bool> RemoveAsync(NodeId node)
        {
            Destruction sent = await Destruction
                .RunAsync(operation, verdict?.At(node) ?? [], call => Signer(record, call), operation.Core.Closing)
                .ConfigureAwait(false);
            bool holdsOld = MayHoldOld(node, sent.Done);
            bool isMeant = active.Contains(node) || view.IsSetUnconfirmed || change?.Goal == RetirementGoal.ChangeKeepingFormer;
            NodeOutcome outcome =
                holdsOld && !isMeant && sent.Outcome.Condition == NodeCondition.Answered ? WhyLeft(node, stored) : sent.Outcome;
            if (outcome.Condition != NodeCondition.Answered)
            {
                outcomes.Set(node, outcome);
            }

            stage.Done(node, outcome);
            return holdsOld;
        }
    }

    private SigningKey Signer(NewRecord record, DestructiveCall call) =>
        call.DeletesAs is null ? record.Keys.Owner : owners.Find(call.Record)!;

    private bool MayHoldOld(NodeId node, ImmutableArray<DestructiveCall> done) =>
        view.At(node) is { } shown
            ? shown.Live.Any(s => s.State != WireState.Pending && !done.Any(c => c.Destroys(s)))
            : done.IsEmpty && owners.Replaced is { } replaced && replaced.TryGetIndex(node, out _);

    private NodeOutcome WhyLeft(NodeId node, ImmutableArray<NodeId> stored) =>
        stored.Contains(node)
            ? NodeOutcome.NotAsked("may have stored the change, but has not put it into effect; the next recovery does that")
        : view.At(node) is null ? view.Outcomes[node]
        : NodeOutcome.NotAsked("holds an earlier enrolment whose owner key is not known");
}
