using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;

namespace Custodian.Client.Enrolment;

/// <summary>
/// Deletes every record of the user at every node, if its owner key is known (protocol.md section 11). Deleting the ACTIVE record also
/// deletes every other record of the account at that node.
/// </summary>
internal sealed class Removal(Operation operation, AccountView view, OwnerKeyRing owners)
{
    private readonly Verdict _verdict = RetirementRule.Decide(
        new RetirementFacts(RetirementGoal.Deletion, view, owners.Replaced!) { Owns = owners.Has }
    );

    /// <summary>
    /// Whether a record that a threshold of nodes show would survive the deletion, because none of the known owner keys can delete it.
    /// </summary>
    internal bool LeavesARecord => _verdict.Kept.Any(view.IsCredible);

    internal async Task<DeleteResult> RunAsync(CancellationToken cancellation)
    {
        ImmutableArray<NodeId> nodes = [.. operation.Set.Nodes.Select(n => n.Id)];
        StageProgress stage = new(operation.Progress, CustodyStage.Deleting, nodes.Length);
        NodeOutcome[] outcomes = await Task.WhenAll(nodes.Select(n => RemoveAsync(n, stage, cancellation))).ConfigureAwait(false);
        return new DeleteResult
        {
            Empty = [.. nodes.Where((_, i) => outcomes[i].Condition == NodeCondition.Answered)],
            Remaining = [.. nodes.Where((_, i) => outcomes[i].Condition != NodeCondition.Answered)],
            Nodes = nodes.Select((n, i) => KeyValuePair.Create(n, outcomes[i])).ToImmutableDictionary(),
        };
    }

    private async Task<NodeOutcome> RemoveAsync(NodeId node, StageProgress stage, CancellationToken cancellation)
    {
        NodeOutcome outcome = view.At(node) is { } shown
            ? await RemoveAsync(shown, cancellation).ConfigureAwait(false)
            : view.Outcomes[node];
        stage.Done(node, outcome);
        return outcome;
    }

    private async Task<NodeOutcome> RemoveAsync(NodeView shown, CancellationToken cancellation)
    {
        Destruction sent = await Destruction
            .RunAsync(operation, _verdict.At(shown.Node), call => owners.Find(call.Record)!, cancellation)
            .ConfigureAwait(false);
        return
            sent.Outcome.Condition == NodeCondition.Answered
            && shown.Live.FirstOrDefault(s => !sent.Done.Any(c => c.Destroys(s))) is { } left
            ? NodeOutcome.NotAsked($"holds an enrolment of generation {left.Header.Generation} whose owner key is not known")
            : sent.Outcome;
    }
}
