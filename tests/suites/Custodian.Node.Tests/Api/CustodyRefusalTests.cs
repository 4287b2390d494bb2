using Custodian.Node.Calls;
using Custodian.Node.Tests.Api.Node;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests refusals as a caller sees them: the reason and the field. Nothing may be stored, charged or logged.</summary>
public abstract class CustodyRefusalTests(TestNode node, Carrier carrier) : IClassFixture<TestNode>, IDisposable
{
    public sealed class OverGrpc(TestNode node) : CustodyRefusalTests(node, Carrier.Grpc);

    public sealed class OverWeb(TestNode node) : CustodyRefusalTests(node, Carrier.WebOverHttp2);

    private static readonly string[] Methods =
    [
        "Prepare",
        "Deposit",
        "Activate",
        "Describe",
        "Evaluate",
        "Confirm",
        "Retire",
        "Delete",
        "History",
        "EndLogins",
        "GetNotices",
        "SetAddresses",
        "SendTestMail",
        "Sheets",
        "Claim",
        "Stop",
        "Resume",
    ];

    public static TheoryData<string> AllMethods => [.. Methods];

    public void Dispose() => Assert.Empty(node.Log.TakeWarnings());

    [Theory]
    [MemberData(nameof(AllMethods))]
    public async Task Call_BytesThatAreNotTheMessage_IsInvalidRequest(string method)
    {
        TestUser user = node.NewUser(carrier);
        byte[][] hostile =
        [
            [0xff, 0xff, 0xff],
            [0x0a, 0x7f],
            [0x0a, 0xff, 0xff, 0xff, 0xff, 0x0f],
            [0x0a, .. Repeated(0xff, 8), 0x7f],
            [0x28, .. Repeated(0xff, 11), 0x01],
            [0x07],
            [0x00],
            // Groups inside each other, first complete ones, and then ones without their ends.
            [.. Repeated(0x73, 101), .. Repeated(0x74, 101)],
            Repeated(0x73, 5000),
        ];
        foreach (byte[] bytes in hostile)
        {
            Refused refused = await Refused.ByAsync(RawCall(user, method, bytes));

            Assert.Equal(("INVALID_REQUEST", "request"), (refused.Reason, refused.Field));
        }
    }

    [Theory]
    [MemberData(nameof(AllMethods))]
    public async Task Call_SetIdThatIsNoUtf8_IsInvalidRequest(string method)
    {
        Refused refused = await Refused.ByAsync(RawCall(node.NewUser(carrier), method, [0x7a, 0x02, 0xc3, 0x28]));

        Assert.Equal(("INVALID_REQUEST", "request"), (refused.Reason, refused.Field));
    }

    [Theory]
    [MemberData(nameof(AllMethods))]
    [Trait("Stage", "node")]
    public async Task Call_MutatedRequest_IsAnsweredOrRefusedButNeverAFault(string method)
    {
        TestUser user = node.NewUser(carrier);
        ClientRecord record = await user.EnrolAsync(maxAttempts: 100);
        byte[] valid = RequestFaults.Valid(method, record).ToByteArray();
        foreach (byte[] mutated in Mutants.Of(valid, Effort.Rounds(200, 2_000), $"requests of {method}"))
        {
            Refused? refused = await Refused.IfAsync(RawCall(user, method, mutated));

            Assert.True(
                refused is null or { IsOfAHealthyNode: true },
                $"seed {Effort.Seed}: {method} answered {refused} to {Convert.ToHexString(mutated)}"
            );
        }
    }

    [Theory]
    [MemberData(nameof(AllMethods))]
    public async Task Call_WithoutToken_IsTokenRejected(string method)
    {
        Refused refused = await Refused.ByAsync(RawCall(node.NewUser(carrier), method, [], []));

        Assert.Equal(("TOKEN_REJECTED", StatusCode.Unauthenticated), (refused.Reason, refused.Status));
    }

    [Theory]
    [MemberData(nameof(AllMethods))]
    public async Task Call_TokenWithoutScope_IsScopeMissing(string method)
    {
        Refused refused = await Refused.ByAsync(
            RawCall(node.NewUser(carrier), method, [], new Metadata { { "authorization", $"Bearer {TestAccess.WithoutScope}" } })
        );

        Assert.Equal(("SCOPE_MISSING", StatusCode.PermissionDenied), (refused.Reason, refused.Status));
    }

    [Fact]
    public async Task Call_TokenRejected_IsCheckedBeforeTheRequest()
    {
        Refused refused = await Refused.ByAsync(RawCall(node.NewUser(carrier), "Prepare", [0xff, 0xff], []));

        Assert.Equal("TOKEN_REJECTED", refused.Reason);
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Call_EveryFieldOutsideItsForm_IsNamedAndNothingIsStoredChargedOrLogged()
    {
        (TestUser user, ClientRecord record) = await node.EnrolAsync(carrier);
        DescribeResponse before = await user.DescribeAsync();
        foreach (RequestFault fault in RequestFaults.All.Where(f => f.Field != "header.account_id"))
        {
            byte[] request = OwnedBy(user, fault.Message).ToByteArray();

            Refused refused = await Refused.ByAsync(RawCall(user, fault.Method, request));

            Assert.Equal((fault.ToString(), "INVALID_REQUEST", fault.Field), (fault.ToString(), refused.Reason, refused.Field));
            Assert.Contains(node.Log.Lines, l => l.Contains(refused.RequestId, StringComparison.Ordinal));
            Assert.DoesNotContain(node.Log.Lines, l => Holds(l, request));
            node.Log.TakeWarnings();

            // The log limits the number of lines for one user, so time must pass.
            node.Clock.Advance(TimeSpan.FromSeconds(6));
        }

        Assert.Equal(before, await user.DescribeAsync());
        Assert.Equal([AuditKind.Deposited, AuditKind.Activated], await user.AuditedAsync());
        Assert.Equal(4U, (await user.EvaluateAsync(record, AttemptId.Draw())).AttemptsRemaining);
    }

    [Fact]
    public async Task Deposit_HeaderOfAnotherAccount_IsNamed()
    {
        TestUser user = node.NewUser(carrier);

        Refused refused = await Refused.ByAsync(
            user.Node.DepositAsync(new ClientRecord(1).DepositMessage(ByteString.CopyFrom(1)), user.Token)
        );

        Assert.Equal(("INVALID_REQUEST", "header.account_id"), (refused.Reason, refused.Field));
        Assert.Empty(await user.AuditedAsync());
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Deposit_OtherShareUnderAStoredId_IsRecordConflict()
    {
        TestUser user = node.NewUser(carrier);
        DepositRequest deposit = (await user.EnrolAsync()).DepositMessage(ByteString.CopyFrom(1));
        deposit.MaskedShare = ByteString.CopyFrom(new byte[32]);

        Refused refused = await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token));

        Assert.Equal(("RECORD_CONFLICT", StatusCode.Aborted), (refused.Reason, refused.Status));
    }

    [Fact]
    public async Task Deposit_SealedKeyOfAnythingElse_IsSealedKeyRejected()
    {
        TestUser user = node.NewUser(carrier);
        TestUser stranger = node.NewUser(carrier);
        ClientRecord record = user.NewRecord();
        PrepareResponse own = await user.Node.PrepareAsync(record.Prepare(), user.Token);
        PrepareResponse otherRecord = await user.Node.PrepareAsync(user.NewRecord().Prepare(), user.Token);
        PrepareResponse otherAccount = await stranger.Node.PrepareAsync(record.Prepare(), stranger.Token);
        byte[] altered = own.SealedKey.ToByteArray();
        altered[^1] ^= 1;
        ByteString[] wrong =
        [
            otherRecord.SealedKey,
            otherAccount.SealedKey,
            ByteString.CopyFrom(altered),
            ByteString.CopyFrom(new byte[1024]),
            ByteString.CopyFrom(7),
        ];
        foreach (ByteString sealedKey in wrong)
        {
            Refused refused = await Refused.ByAsync(user.Node.DepositAsync(record.DepositMessage(sealedKey), user.Token));

            Assert.Equal(("SEALED_KEY_REJECTED", StatusCode.PermissionDenied), (refused.Reason, refused.Status));
        }

        Assert.Empty(await user.AuditedAsync());
        Assert.Equal(RecordState.Pending, (await user.Node.DepositAsync(record.DepositMessage(own.SealedKey), user.Token)).State);
    }

    [Fact]
    public async Task Deposit_SealedKeyOlderThanAQuarterOfAnHour_IsSealedKeyRejected()
    {
        TestUser user = node.NewUser(carrier);
        ClientRecord record = user.NewRecord();
        PrepareResponse prepared = await user.Node.PrepareAsync(record.Prepare(), user.Token);
        node.Clock.Advance(TimeSpan.FromMinutes(15));

        Refused refused = await Refused.ByAsync(user.Node.DepositAsync(record.DepositMessage(prepared.SealedKey), user.Token));

        Assert.Equal("SEALED_KEY_REJECTED", refused.Reason);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Deposit_PendingInTheWay_SaysWhenToComeAgain()
    {
        TestUser user = node.NewUser(carrier);
        ClientRecord pending = await user.DepositAsync();
        ClientRecord next = user.NewRecord(2);
        PrepareResponse prepared = await user.Node.PrepareAsync(next.Prepare(), user.Token);
        DepositRequest deposit = next.DepositMessage(prepared.SealedKey, replacesPending: pending.Id);

        Refused refused = await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token));
        node.Clock.Advance(refused.RetryAfter!.Value);

        Assert.Equal(("PENDING_EXISTS", StatusCode.Aborted), (refused.Reason, refused.Status));
        Assert.Equal(RecordState.Pending, (await user.Node.DepositAsync(deposit, user.Token)).State);
        Assert.Null((await user.StoredAsync()).Find(pending.Id));
    }

    [Fact]
    public async Task Deposit_EnvelopeThatIsNotTheHeaders_IsNamed()
    {
        TestUser user = node.NewUser(carrier);
        ClientRecord record = user.NewRecord();
        PrepareResponse prepared = await user.Node.PrepareAsync(record.Prepare(), user.Token);
        DepositRequest deposit = record.DepositMessage(prepared.SealedKey);
        deposit.Envelope = ByteString.CopyFrom(new byte[285]);

        Refused refused = await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token));

        Assert.Equal(("INVALID_REQUEST", "envelope"), (refused.Reason, refused.Field));
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Deposit_LargestEnvelope_IsStoredAndAnswered()
    {
        TestUser user = node.NewUser(carrier);
        ClientRecord record = new(1, account: user.Account, envelopeSize: 65536);
        PrepareResponse prepared = await user.Node.PrepareAsync(record.Prepare(), user.Token);
        await user.Node.DepositAsync(record.DepositMessage(prepared.SealedKey), user.Token);

        Assert.Equal(record.Envelope, (await user.EvaluateAsync(record, AttemptId.Draw())).Envelope.ToByteArray());
    }

    [Fact]
    public async Task Call_MessageBeyondTheLimit_IsInvalidRequest()
    {
        Refused refused = await Refused.ByAsync(RawCall(node.NewUser(carrier), "Deposit", new byte[129 * 1024]));

        Assert.Equal(("INVALID_REQUEST", "request"), (refused.Reason, refused.Field));
    }

    [Fact]
    public async Task Call_Answered_CarriesARequestIdOfItsOwn()
    {
        TestUser user = node.NewUser(carrier);
        AsyncUnaryCall<DescribeResponse> first = user.Node.DescribeAsync(ClientRequests.Describe(), user.Token);
        AsyncUnaryCall<DescribeResponse> second = user.Node.DescribeAsync(ClientRequests.Describe(), user.Token);
        await first;
        await second;

        Assert.Matches("^[0-9a-f]{16}$", first.GetTrailers().GetValue("x-request-id"));
        Assert.NotEqual(first.GetTrailers().GetValue("x-request-id"), second.GetTrailers().GetValue("x-request-id"));
    }

    /// <summary>Sends any bytes as a request.</summary>
    private static AsyncUnaryCall<byte[]> RawCall(TestUser user, string method, byte[] request, Metadata? headers = null)
    {
        var bytes = Marshallers.Create<byte[]>((b, context) => context.Complete(b), context => context.PayloadAsNewBuffer());
        var raw = new Method<byte[], byte[]>(MethodType.Unary, CustodyService.FullName, method, bytes, bytes);
        return user.Channel.CreateCallInvoker().AsyncUnaryCall(raw, null, new CallOptions(headers ?? user.Token), request);
    }

    private static byte[] Repeated(byte value, int times) => [.. Enumerable.Repeat(value, times)];

    /// <summary>The same request, but for the user's own account, so that only the intended fault remains.</summary>
    private static IMessage OwnedBy(TestUser user, IMessage message)
    {
        if (message is not DepositRequest deposit)
        {
            return message;
        }

        DepositRequest own = deposit.Clone();
        own.Header = Readdress(deposit.Header, user.Account);
        return own;
    }

    private static ByteString Readdress(ByteString header, AccountId account)
    {
        try
        {
            RecordHeader parsed = RecordHeader.Parser.ParseFrom(header);
            bool canonical = parsed.ToByteString().Equals(header) && parsed.AccountId.Length == AccountId.Size;
            parsed.AccountId = ByteString.CopyFrom(account.ToArray());
            return canonical ? parsed.ToByteString() : header;
        }
        catch (InvalidProtocolBufferException)
        {
            return header;
        }
    }

    /// <summary>Whether a log line contains a part of the request as text, base64 or hexadecimal.</summary>
    private static bool Holds(string line, byte[] request)
    {
        if (request.Length < 12)
        {
            return false;
        }

        byte[] piece = request[^12..];
        return line.Contains(Convert.ToHexString(piece), StringComparison.OrdinalIgnoreCase)
            || line.Contains(Convert.ToBase64String(request), StringComparison.Ordinal);
    }
}
