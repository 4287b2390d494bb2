using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Client.Enrolment;

/// <summary>A node's answer to Prepare: the mask for its share, and its new key, sealed so that only this node can open it.</summary>
internal sealed class PreparedNode : IDisposable
{
    private PreparedNode(NodeId node, ByteString sealedKey) => (Node, SealedKey) = (node, sealedKey);

    internal NodeId Node { get; }

    internal ByteString SealedKey { get; }

    internal SecretBytes Mask { get; } = SecretBytes.Allocate(Limits.ShareSize);

    /// <summary>Has a node make its key and evaluate the secret under it.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal static async Task<Reply<PreparedNode>> PrepareAsync(
        Operation operation,
        RecordId record,
        NodeId node,
        SecretBytes stretched,
        CancellationToken cancellation
    )
    {
        using BlindedInput input = new(operation.Account, record, node, stretched);
        PrepareRequest request = new() { RecordId = ByteString.CopyFrom(record.ToArray()), Blinded = input.Blind() };
        Reply<PrepareResponse> reply = await operation.PrepareAsync(node, request, cancellation).ConfigureAwait(false);
        if (!reply.IsAnswer)
        {
            return Reply<PreparedNode>.Failed(reply.Outcome);
        }

        PreparedNode prepared = new(node, reply.Value.SealedKey);
        if (input.TryMask(reply.Value.Evaluated.Span, prepared.Mask.Span))
        {
            return Reply<PreparedNode>.Of(prepared);
        }

        prepared.Dispose();
        return Reply<PreparedNode>.Failed(NodeOutcome.Faulty("what it evaluated is no point of the curve"));
    }

    /// <summary>
    /// Runs <see cref="PrepareAsync"/> on the thread pool. If it is cancelled, it returns a failure: after an exception, the caller could
    /// not zero the other nodes' masks.
    /// </summary>
    internal static async Task<Reply<PreparedNode>> TryPrepareAsync(
        Operation operation,
        RecordId record,
        NodeId node,
        SecretBytes stretched,
        CancellationToken cancellation
    )
    {
        try
        {
            return await Task.Run(() => PrepareAsync(operation, record, node, stretched, cancellation), CancellationToken.None)
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return Reply<PreparedNode>.Failed(NodeOutcome.Unanswered);
        }
    }

    public void Dispose() => Mask.Dispose();
}
