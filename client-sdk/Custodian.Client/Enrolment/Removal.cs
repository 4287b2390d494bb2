using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>
/// Deletes every record of the user at every node, if its owner key is known (protocol.md section 11). Deleting the ACTIVE record also
/// deletes every other record of the account at that node.
/// </summary>
internal sealed class Removal(Operation operation, AccountView view, OwnerKeyRing owners)
{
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
        // Deletes the ACTIVE record first. One call is then enough, and after an interruption a recovery can still read the account.
        bool isEmptied = false;
        NodeOutcome outcome = NodeOutcome.Answered;
        foreach (ReportedRecord record in shown.Live.OrderBy(s => s.State != WireState.Active))
        {
            if (isEmptied)
            {
                break;
            }

            NodeOutcome removed = await RemoveAsync(record, cancellation).ConfigureAwait(false);
            isEmptied = removed.Condition == NodeCondition.Answered && record.State == WireState.Active;
            outcome = removed.Condition == NodeCondition.Answered ? outcome : removed;
        }

        return isEmptied ? NodeOutcome.Answered : outcome;
    }

    private async Task<NodeOutcome> RemoveAsync(ReportedRecord record, CancellationToken cancellation)
    {
        if (owners.Find(record.Header) is not { } owner)
        {
            return NodeOutcome.NotAsked($"holds an enrolment of generation {record.Header.Generation} whose owner key is not known");
        }

        Reply<DeleteResponse> reply = await operation
            .DeleteAsync(record.Node, record.Header, record.State, owner, cancellation)
            .ConfigureAwait(false);
        return reply.Outcome;
    }
}
