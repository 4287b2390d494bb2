using Custodian.Client.Access;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Client.Operations;

/// <summary>The calls of one operation, for one user, each at one node and with that node's token.</summary>
internal sealed partial class Operation
{
    private readonly AccessTokens _login;
    private readonly INodeTokens _tokens;

    internal Operation(ClientCore core, GuardedProgress progress)
    {
        core.ThrowIfDisposed();
        Core = core;
        Progress = progress;
        Set = core.Set;
        _tokens = _login = new AccessTokens(core.Set, core.Options, core.Account?.User);
    }

    internal ClientCore Core { get; }

    /// <summary>Where the steps are told.</summary>
    internal GuardedProgress Progress { get; }

    /// <summary>The set, under the name that the calls have.</summary>
    internal CustodianSet Set { get; private init; }

    /// <summary>Whether some token has named the user.</summary>
    internal bool HasAccount => _login.Account is not null;

    /// <summary>Whether tokens named different users.</summary>
    internal bool TokensDisagree => _login.Disagree;

    /// <summary>The user's account at this set.</summary>
    internal AccountId Account => KnownAccount ?? LoginAccount ?? throw new InvalidOperationException("no token has named the user yet");

    internal Task<Reply<DescribeResponse>> DescribeAsync(NodeId node, CancellationToken cancellation)
    {
        DescribeRequest request = new() { SetId = Set.Id.Value };
        return AskAsync(node, (stub, options) => stub.DescribeAsync(request, options), cancellation);
    }

    internal Task<Reply<HistoryResponse>> HistoryAsync(NodeId node, ulong before, CancellationToken cancellation)
    {
        HistoryRequest request = new() { SetId = Set.Id.Value, Before = before };
        return AskAsync(node, (stub, options) => stub.HistoryAsync(request, options), cancellation);
    }

    internal Task<Reply<EndLoginsResponse>> EndLoginsAsync(NodeId node, CancellationToken cancellation)
    {
        EndLoginsRequest request = new() { SetId = Set.Id.Value };
        return AskAsync(node, (stub, options) => stub.EndLoginsAsync(request, options), cancellation);
    }

    internal Task<Reply<NoticeState>> GetNoticesAsync(NodeId node, CancellationToken cancellation)
    {
        GetNoticesRequest request = new() { SetId = Set.Id.Value };
        return AskAsync(node, (stub, options) => stub.GetNoticesAsync(request, options), cancellation);
    }

    internal Task<Reply<NoticeState>> SetAddressesAsync(
        NodeId node,
        IEnumerable<string> addresses,
        string language,
        CancellationToken cancellation
    )
    {
        SetAddressesRequest request = new()
        {
            SetId = Set.Id.Value,
            Addresses = { addresses },
            Language = language,
        };
        return AskAsync(node, (stub, options) => stub.SetAddressesAsync(request, options), cancellation);
    }

    internal Task<Reply<NoticeState>> SendTestMailAsync(NodeId node, CancellationToken cancellation)
    {
        SendTestMailRequest request = new() { SetId = Set.Id.Value };
        return AskAsync(node, (stub, options) => stub.SendTestMailAsync(request, options), cancellation);
    }

    internal Task<Reply<PrepareResponse>> PrepareAsync(NodeId node, PrepareRequest request, CancellationToken cancellation)
    {
        request.SetId = Set.Id.Value;
        return AskAsync(node, (stub, options) => stub.PrepareAsync(request, options), cancellation);
    }

    internal Task<Reply<DepositResponse>> DepositAsync(NodeId node, DepositRequest request, CancellationToken cancellation)
    {
        request.SetId = Set.Id.Value;
        return AskAsync(node, (stub, options) => stub.DepositAsync(request, options), cancellation);
    }

    internal Task<Reply<EvaluateResponse>> EvaluateAsync(NodeId node, EvaluateRequest request, CancellationToken cancellation)
    {
        request.SetId = Set.Id.Value;
        AddClaimSignature(node, request);
        return AskAsync(node, (stub, options) => stub.EvaluateAsync(request, options), cancellation);
    }

    internal Task<Reply<ActivateResponse>> ActivateAsync(NodeId node, Header header, SigningKey owner, CancellationToken cancellation)
    {
        ActivateRequest request = new()
        {
            RecordId = ByteString.CopyFrom(header.RecordId.ToArray()),
            Signature = Sign(owner, SignaturePurpose.Activate, node, header.RecordId, SignatureBody.Activate(header.Hash.Span)),
            SetId = Set.Id.Value,
        };
        return AskAsync(node, (stub, options) => stub.ActivateAsync(request, options), cancellation);
    }

    internal Task<Reply<ConfirmResponse>> ConfirmAsync(
        NodeId node,
        Header header,
        SigningKey confirm,
        AttemptId attempt,
        ulong sequence,
        CancellationToken cancellation
    )
    {
        ConfirmRequest request = new()
        {
            RecordId = ByteString.CopyFrom(header.RecordId.ToArray()),
            AttemptId = ByteString.CopyFrom(attempt.ToArray()),
            Sequence = sequence,
            Signature = Sign(confirm, SignaturePurpose.Confirm, node, header.RecordId, SignatureBody.Confirm(attempt, sequence)),
            SetId = Set.Id.Value,
        };
        return AskAsync(node, (stub, options) => stub.ConfirmAsync(request, options), cancellation);
    }

    /// <summary>Retires a record under the owner key of the ACTIVE one.</summary>
    internal Task<Reply<RetireResponse>> RetireAsync(NodeId node, Header retired, SigningKey activeOwner, CancellationToken cancellation)
    {
        RetireRequest request = new()
        {
            RecordId = ByteString.CopyFrom(retired.RecordId.ToArray()),
            Signature = Sign(activeOwner, SignaturePurpose.Retire, node, retired.RecordId, SignatureBody.Retire(retired.Hash.Span)),
            SetId = Set.Id.Value,
        };
        return AskAsync(node, (stub, options) => stub.RetireAsync(request, options), cancellation);
    }

    internal Task<Reply<DeleteResponse>> DeleteAsync(
        NodeId node,
        Header header,
        Protocol.Wire.RecordState state,
        SigningKey owner,
        CancellationToken cancellation
    )
    {
        DeleteRequest request = new()
        {
            RecordId = ByteString.CopyFrom(header.RecordId.ToArray()),
            State = state,
            Signature = Sign(owner, SignaturePurpose.Delete, node, header.RecordId, SignatureBody.Delete(state, header.Hash.Span)),
            SetId = Set.Id.Value,
        };
        return AskAsync(node, (stub, options) => stub.DeleteAsync(request, options), cancellation);
    }

    /// <summary>A signature for a node, by the client's own name for it.</summary>
    internal ByteString Sign(SigningKey key, SignaturePurpose purpose, NodeId node, RecordId record, ReadOnlySpan<byte> body) =>
        ByteString.CopyFrom(key.Sign(OwnerSignature.Message(purpose, node, Account, record, body)));

    /// <summary>
    /// Makes a call. If the node rejects a token that was kept, the application is asked for another one: device and node may disagree on
    /// the time.
    /// </summary>
    private async Task<Reply<T>> AskAsync<T>(
        NodeId node,
        Func<Custody.CustodyClient, CallOptions, AsyncUnaryCall<T>> call,
        CancellationToken cancellation
    )
        where T : class
    {
        bool isKept = _tokens.IsKept(node);
        Reply<T> reply = await AskOnceAsync(node, call, cancellation).ConfigureAwait(false);
        if (!isKept || !IsTokenRejected(reply))
        {
            return reply;
        }

        Reply<T> again = await AskOnceAsync(node, call, cancellation).ConfigureAwait(false);
        return again.IsAnswer || !reply.MayHaveActed ? again : Reply<T>.Failed(again.Outcome, mayHaveActed: true);
    }

    private async Task<Reply<T>> AskOnceAsync<T>(
        NodeId node,
        Func<Custody.CustodyClient, CallOptions, AsyncUnaryCall<T>> call,
        CancellationToken cancellation
    )
        where T : class
    {
        try
        {
            Reply<T> reply = await Core.Connection(node)
                .CallAsync(call, token => _tokens.GetAsync(node, token), cancellation)
                .ConfigureAwait(false);
            if (IsTokenRejected(reply))
            {
                _tokens.Forget(node);
            }

            return reply;
        }
        catch (OperationCanceledException) when (cancellation == Core.Closing)
        {
            // No caller has cancelled: the client was disposed. The caller gets a result that says how far it came.
            return Reply<T>.Failed(NodeOutcome.Unanswered, mayHaveActed: true);
        }
    }

    private static bool IsTokenRejected<T>(Reply<T> reply)
        where T : class => reply.Outcome.Refusal?.Reason == RefusalReason.TokenRejected;
}
