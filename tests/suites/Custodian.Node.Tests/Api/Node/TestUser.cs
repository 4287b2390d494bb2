using Custodian.Node.Tests.Storage;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using RpcStatus = Custodian.Protocol.Wire.Status;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>A user with a token, and a client's operations for that user at one node.</summary>
internal sealed class TestUser(TestNode node, GrpcChannel channel, string subject)
{
    private static readonly byte[] Generator = Convert.FromHexString(
        "046B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C2964FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5"
    );

    internal AccountId Account { get; } = AccountId.Derive(ClientRecord.Set, ClientRecord.Issuer, subject);

    /// <summary>A record of the same user in the account for another set_id.</summary>
    internal ClientRecord NewRecordIn(SetId set) => new(1, account: AccountId.Derive(set, ClientRecord.Issuer, subject), set: set);

    internal string Subject => subject;

    /// <summary>The same user at another replica.</summary>
    internal TestUser At(TestNode replica) => new(replica, replica.Channel, subject);

    internal GrpcChannel Channel => channel;

    internal Custody.CustodyClient Node { get; } = new(channel);

    internal Metadata Token => new() { { "authorization", $"Bearer {subject}" } };

    /// <summary>Another access token of the same user.</summary>
    internal Metadata TokenOf(string device) => new() { { "authorization", $"Bearer {subject} {device}" } };

    /// <summary>An access token of the same user with this <c>iat</c>.</summary>
    internal Metadata TokenFrom(long issued) => TokenOf($"iat={issued}");

    internal async Task EndLoginsAsync(long issued) => await Node.EndLoginsAsync(ClientRequests.EndLogins(), TokenFrom(issued));

    internal ClientRecord NewRecord(ulong generation = 1, int maxAttempts = 5) =>
        new(generation, maxAttempts: maxAttempts, account: Account);

    /// <summary>Runs Prepare and Deposit.</summary>
    internal async Task<ClientRecord> DepositAsync(ulong generation = 1, ClientRecord? replaced = null, int maxAttempts = 5)
    {
        ClientRecord record = NewRecord(generation, maxAttempts);
        PrepareResponse prepared = await Node.PrepareAsync(record.Prepare(), Token);
        await Node.DepositAsync(record.DepositMessage(prepared.SealedKey, replaced), Token);
        return record;
    }

    /// <summary>Runs Prepare, Deposit and Activate.</summary>
    internal async Task<ClientRecord> EnrolAsync(ulong generation = 1, ClientRecord? replaced = null, int maxAttempts = 5)
    {
        ClientRecord record = await DepositAsync(generation, replaced, maxAttempts);
        await Node.ActivateAsync(record.ActivateMessage(), Token);
        return record;
    }

    /// <summary>Makes the HSM generate a key that is bound to a context, as Prepare does.</summary>
    internal Task<PreparedKey> PrepareAsync(byte[] context) =>
        AdmittedAsync(admission => node.Hsm.PrepareAsync(admission, Generator, long.MaxValue, context));

    /// <summary>Makes the HSM seal that key with a record's share in the same context, as Deposit does.</summary>
    internal async Task<byte[]> SealAsync(ClientRecord record, PreparedKey prepared, byte[] context) =>
        (
            await AdmittedAsync(admission => node.Hsm.AdoptAsync(admission, prepared.SealedKey, 0, context, record.MaskedShare, context))
        ).SealedRecord!;

    /// <summary>Writes an ACTIVE record directly to the store, with any sealed part.</summary>
    internal Task StoreAsync(ClientRecord record, byte[] sealedPart) =>
        node.Store.AddAsync(
            Account,
            new StoredRecord
            {
                Header = record.Header,
                SealedPart = sealedPart,
                MaskedShareDigest = SHA256.HashData(record.MaskedShare),
                Envelope = record.Envelope,
                DepositSignature = record.DepositSignature(),
                StoredMs = 1_790_000_000_000,
                State = RecordState.Active,
            }
        );

    internal async Task<EvaluateResponse> EvaluateAsync(ClientRecord record, AttemptId attempt, ByteString? blinded = null) =>
        await Node.EvaluateAsync(record.Evaluate(attempt, blinded), Token);

    /// <summary>Sends an Evaluate, and cancels it when the node has reached the stall. Returns the status that the caller gets.</summary>
    internal async Task<StatusCode> GiveUpEvaluateAsync(ClientRecord record, Stall stall, AttemptId? attempt = null)
    {
        using var gone = new CancellationTokenSource();
        AsyncUnaryCall<EvaluateResponse> call = Node.EvaluateAsync(
            record.Evaluate(attempt ?? AttemptId.Draw()),
            Token,
            cancellationToken: gone.Token
        );
        await stall.Reached;
        await gone.CancelAsync();
        return (await Assert.ThrowsAsync<RpcException>(async () => await call)).StatusCode;
    }

    internal async Task<DescribeResponse> DescribeAsync() => await Node.DescribeAsync(ClientRequests.Describe(), Token);

    internal Task<Account> StoredAsync() => node.Store.ReadAsync(Account, CancellationToken.None);

    /// <summary>The events of the account in the audit log, oldest first.</summary>
    internal async Task<IReadOnlyList<AuditKind>> AuditedAsync()
    {
        List<AuditKind> kinds = [];
        await foreach (AuditRow row in node.Store.Log.ReadAsync(node.Store.Database, 0, node.Store.RowOf(Account), CancellationToken.None))
        {
            kinds.Add(row.Entry!.Event.Kind);
        }

        return kinds;
    }

    private async Task<T> AdmittedAsync<T>(Func<HsmAdmission, ValueTask<T>> operation)
    {
        using HsmAdmission admission = (await node.Hsm.AdmitAsync(CancellationToken.None))!;
        return await operation(admission);
    }
}

/// <summary>The refusal of a call, as its caller sees it.</summary>
internal sealed record Refused(StatusCode Status, string Reason, string Text, ErrorInfo Info, TimeSpan? RetryAfter, string RequestId)
{
    internal string? Field => Info.Metadata.GetValueOrDefault("field");

    /// <summary>Whether protocol.md section 13 lists this reason with this status, and a healthy node gives it.</summary>
    internal bool IsOfAHealthyNode =>
        Refusals.TryParse(Reason, out RefusalReason reason) && reason <= RefusalReason.Overloaded && reason.StatusCode() == (int)Status;

    /// <summary>Awaits a call that must be refused, and returns the refusal.</summary>
    internal static async Task<Refused> ByAsync<T>(AsyncUnaryCall<T> call)
    {
        Refused? refused = await IfAsync(call);
        Assert.True(refused is not null, "the call was answered");
        return refused;
    }

    /// <summary>Awaits a call. Returns null if it is answered.</summary>
    internal static async Task<Refused?> IfAsync<T>(AsyncUnaryCall<T> call)
    {
        try
        {
            await call;
            return null;
        }
        catch (RpcException refusal)
        {
            return Of(refusal);
        }
    }

    private static Refused Of(RpcException refusal)
    {
        byte[]? details = refusal.Trailers.GetValueBytes("grpc-status-details-bin");
        Assert.True(details is not null, $"no details: {refusal.Status}");
        RpcStatus status = RpcStatus.Parser.ParseFrom(details);
        ErrorInfo info = status.Details[0].Unpack<ErrorInfo>();
        TimeSpan? retry = status.Details.Count > 1 ? status.Details[1].Unpack<RetryInfo>().RetryDelay.ToTimeSpan() : null;
        string requestId = refusal.Trailers.GetValue("x-request-id")!;
        Assert.Equal(requestId, info.Metadata["request_id"]);
        return new Refused(refusal.StatusCode, info.Reason, refusal.Status.Detail, info, retry, requestId);
    }
}
