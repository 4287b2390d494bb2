using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using Google.Protobuf;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>
/// Stores a new record as PENDING at the nodes that prepared for it, and deletes it again if the enrolment fails (protocol.md section 14).
/// </summary>
internal sealed class Deposits(Operation operation, AccountView view, OwnerKeyRing owners, OutcomeTable outcomes)
{
    private bool _isDisplacing;

    /// <summary>
    /// Sends the record to every prepared node, and returns the nodes that stored it. Nodes with another device's PENDING record come last,
    /// and only if the new record then reaches enough nodes. That other record may be about to take effect. If it were displaced first, and
    /// the new record then refused elsewhere, both could be left at too few nodes to recover.
    /// </summary>
    /// <exception cref="OperationCanceledException">Cancelled; some nodes may have stored the record.</exception>
    internal async Task<ImmutableArray<NodeId>> StoreAsync(
        NewRecord record,
        ImmutableArray<PreparedNode> prepared,
        int needed,
        CancellationToken cancellation
    )
    {
        StageProgress stage = new(operation.Progress, CustodyStage.Depositing, prepared.Length);
        ILookup<bool, PreparedNode> byHold = prepared.ToLookup(p => PendingAt(p.Node) is not null);
        ImmutableArray<PreparedNode> held = [.. byHold[true]];
        ImmutableArray<NodeId> stored = await StoreAsync(record, [.. byHold[false]], stage, cancellation).ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
        if (stored.Length + held.Length < needed)
        {
            LeaveAlone(held, stage);
            return stored;
        }

        _isDisplacing = !held.IsEmpty;
        return stored.AddRange(await StoreAsync(record, held, stage, cancellation).ConfigureAwait(false));
    }

    /// <summary>
    /// Deletes the new record after a failed enrolment, also at nodes whose answer was lost. It cannot be cancelled; the calls' timeouts
    /// end it.
    /// </summary>
    /// <remarks>
    /// There is one exception. If the new record has displaced another device's PENDING record, and fewer than a threshold of nodes had no
    /// such record, it stays at those few nodes to block them. Otherwise the other enrolment could become ACTIVE there, at too few nodes to
    /// be recovered or replaced.
    /// </remarks>
    internal async Task UndoAsync(NewRecord record, ImmutableArray<PreparedNode> prepared)
    {
        NodeId[] nodes = [.. prepared.Select(p => p.Node)];
        NodeId[] free = [.. nodes.Where(node => PendingAt(node) is null)];
        bool hasDisplaced = _isDisplacing && nodes.Except(free).Any(MayHold);
        bool staysAtFree = hasDisplaced && free.Length < operation.Set.Threshold;
        await Task.WhenAll(nodes.Where(MayHold).Where(NeedsDelete).Select(DeleteAsync)).ConfigureAwait(false);

        // A node with another enrolment's PENDING record needs a Delete only if the second round of Deposits, which goes to such nodes, was
        // sent.
        bool NeedsDelete(NodeId node) => free.Contains(node) ? !staysAtFree : _isDisplacing;

        Task DeleteAsync(NodeId node) =>
            operation.DeleteAsync(node, record.Header, WireState.Pending, record.Keys.Owner, operation.Core.Closing);
    }

    /// <summary>
    /// Whether a node that prepared may hold the new record, by its last answer. A node that is overloaded, out of order or rejects the
    /// token may have stored the record at an earlier send of the same call.
    /// </summary>
    internal bool MayHold(NodeId node) =>
        outcomes[node] is not { Condition: NodeCondition.Refused or NodeCondition.NotAsked } outcome
        || outcome.Refusal?.Reason
            is null
                or RefusalReason.Overloaded
                or RefusalReason.HsmUnavailable
                or RefusalReason.StorageUnavailable
                or RefusalReason.TokenRejected
                or RefusalReason.ScopeMissing;

    /// <summary>Builds a node's Deposit request, without the fields that replace an existing record.</summary>
    internal static DepositRequest RequestFor(Operation operation, NewRecord record, PreparedNode prepared)
    {
        NodeId node = prepared.Node;
        byte[] masked = record.MaskedShare(prepared);
        Header header = record.Header;
        return new DepositRequest
        {
            SealedKey = prepared.SealedKey,
            Header = ByteString.CopyFrom(header.Bytes.Span),
            MaskedShare = ByteString.CopyFrom(masked),
            Envelope = ByteString.CopyFrom(record.Envelope),
            DepositSignature = operation.Sign(
                record.Keys.Owner,
                SignaturePurpose.Deposit,
                node,
                header.RecordId,
                SignatureBody.Deposit(header.Hash.Span, masked)
            ),
        };
    }

    private ReportedRecord? PendingAt(NodeId node) => view.At(node)?.InState(WireState.Pending);

    private void LeaveAlone(ImmutableArray<PreparedNode> held, StageProgress stage)
    {
        foreach (PreparedNode node in held)
        {
            outcomes.Set(node.Node, PendingHold.LeftAlone);
            stage.Done(node.Node, PendingHold.LeftAlone);
        }
    }

    private async Task<ImmutableArray<NodeId>> StoreAsync(
        NewRecord record,
        ImmutableArray<PreparedNode> nodes,
        StageProgress stage,
        CancellationToken cancellation
    )
    {
        bool[] took = await Task.WhenAll(nodes.Select(p => StoreAsync(record, p, stage, cancellation))).ConfigureAwait(false);
        return [.. nodes.Where((_, i) => took[i]).Select(p => p.Node)];
    }

    private async Task<bool> StoreAsync(NewRecord record, PreparedNode prepared, StageProgress stage, CancellationToken cancellation)
    {
        NodeId node = prepared.Node;
        Reply<DepositResponse> reply = await operation.DepositAsync(node, Request(record, prepared), cancellation).ConfigureAwait(false);
        NodeOutcome outcome =
            !reply.IsAnswer || reply.Value.State is WireState.Pending or WireState.Active
                ? reply.Outcome
                : NodeOutcome.Faulty("it answered the Deposit with an unknown state");
        outcomes.Set(node, outcome);
        stage.Done(node, outcome);
        return outcome.Condition == NodeCondition.Answered;
    }

    private DepositRequest Request(NewRecord record, PreparedNode prepared)
    {
        (NodeId node, Header header) = (prepared.Node, record.Header);
        DepositRequest request = RequestFor(operation, record, prepared);
        if (owners.For(view.At(node)!) is { } old)
        {
            request.ReplacesRecordId = ByteString.CopyFrom(old.Replaced.RecordId.ToArray());
            request.ReplaceSignature = operation.Sign(
                old.Key,
                SignaturePurpose.Replace,
                node,
                header.RecordId,
                SignatureBody.Replace(header.Hash.Span)
            );
        }

        if (PendingAt(node) is { } pending)
        {
            request.ReplacesPending = ByteString.CopyFrom(pending.Record.ToArray());
        }

        return request;
    }
}
