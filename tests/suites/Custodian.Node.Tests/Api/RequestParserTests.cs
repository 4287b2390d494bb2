using System.Collections.Frozen;
using Custodian.Core.Requests;
using Custodian.Node.Calls;
using Custodian.Server;
using Custodian.Server.Notices;
using Google.Protobuf;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests the parser of requests: it reads valid ones, and names the invalid field of others.</summary>
public sealed class RequestParserTests
{
    private static readonly NodeProfile Profile = new(
        ClientRecord.Node,
        new[] { ClientRecord.Set, SetId.Parse("acme-test") }.ToFrozenSet(),
        new AttemptPolicy()
    );

    private static readonly Dictionary<string, RequestFault> Faults = RequestFaults.All.ToDictionary(f => f.ToString());

    public static TheoryData<string> FaultNames => [.. Faults.Keys];

    [Theory]
    [MemberData(nameof(FaultNames))]
    public void Parse_FieldOutsideItsForm_NamesTheField(string name)
    {
        RequestFault fault = Faults[name];

        FieldFault? found = FaultIn(fault.Message);

        Assert.Equal(fault.Field, found?.Field);
        Assert.False(string.IsNullOrWhiteSpace(found!.Expected));
    }

    [Fact]
    public void Parse_EveryFieldOfEveryRequest_IsInTheTable()
    {
        IEnumerable<string> fields =
            from method in Custody.Descriptor.Methods
            from field in method.InputType.Fields.InDeclarationOrder()
            where field.Name != "header"
            select $"{method.Name} {field.Name}";

        Assert.Empty(fields.Except(Faults.Values.Select(f => $"{f.Method} {f.Field}")));
    }

    [Fact]
    public void Parse_ValidRequests_HaveNoFault()
    {
        ClientRecord record = new(1);
        AttemptId attempt = AttemptId.Draw();
        IMessage[] valid =
        [
            record.Prepare(),
            record.DepositMessage(Bytes(1)),
            record.DepositMessage(Bytes(1024), new ClientRecord(2), RecordId.Draw()),
            record.ActivateMessage(),
            ClientRequests.Describe(),
            record.Evaluate(attempt),
            record.ConfirmMessage(attempt, ulong.MaxValue),
            record.RetireMessage(record),
            record.DeleteMessage(RecordState.Pending),
            record.DeleteMessage(RecordState.Superseded),
        ];

        Assert.All(valid, message => Assert.Null(FaultIn(message)));
    }

    [Theory]
    [InlineData(285)]
    [InlineData(65536)]
    public void Deposit_EnvelopeAtItsBounds_HasNoFault(int length)
    {
        DepositRequest request = new ClientRecord(1).DepositMessage(Bytes(1));
        request.Envelope = Bytes(length);

        Assert.Null(FaultIn(request));
    }

    [Fact]
    public void Evaluate_Valid_IsReadFieldByField()
    {
        ClientRecord record = new(1);
        AttemptId attempt = AttemptId.Draw();

        ParsedEvaluate parsed = RequestParser.Evaluate(record.Evaluate(attempt));

        byte[] digest = System.Security.Cryptography.SHA256.HashData(ClientRequests.Blinded.Span);
        Assert.Equal((record.Id, attempt), (parsed.Call.Record, parsed.Call.Attempt));
        Assert.Equal(digest, parsed.Call.BlindedDigest.ToArray());
        Assert.Equal((65, 4), (parsed.Point.Length, parsed.Point.Span[0]));
        Assert.Equal(ClientRequests.Blinded.ToByteArray(), parsed.Point[1..33].ToArray());
        Assert.Equal(0, parsed.Point.Span[64] & 1);
    }

    [Fact]
    public void Deposit_Valid_IsReadFieldByField()
    {
        ClientRecord record = new(2);
        ClientRecord former = new(1);
        RecordId pending = RecordId.Draw();

        SealedDeposit call = DepositParser.Parse(record.DepositMessage(Bytes(77), former, pending), record.Account, ClientRecord.Node);

        Assert.True(call.Deposit.Header.IsSameAs(record.Header));
        Assert.Equal(record.MaskedShare, call.Deposit.MaskedShare.ToArray());
        Assert.Equal(record.Envelope, call.Deposit.Envelope.ToArray());
        Assert.Equal((77, former.Id, pending), (call.SealedKey.Length, call.Deposit.Replacement!.Replaced, call.Deposit.ReplacesPending));
    }

    [Fact]
    public void Parse_TwoFaults_NamesTheFirstField()
    {
        EvaluateRequest request = new ClientRecord(1).Evaluate(AttemptId.Draw());
        request.RecordId = Bytes(3);
        request.Blinded = Bytes(3);

        Assert.Equal("record_id", FaultIn(request)!.Field);
    }

    [Fact]
    public void AccountOf_AnotherSubject_IsAnotherAccount()
    {
        string set = ClientRequests.Describe().SetId;

        Assert.Equal(new ClientRecord(1).Account, AccountIn(set));
        Assert.NotEqual(new ClientRecord(1).Account, AccountIn(set, "another user"));
    }

    private static AccountId AccountIn(string set, string subject = ClientRecord.Subject) =>
        Profile.AccountOf(new Caller(ClientRecord.Issuer, subject), set);

    private static FieldFault? FaultIn(IMessage message)
    {
        try
        {
            Parse(message);
            return null;
        }
        catch (RefusedException refused)
        {
            Assert.Equal(RefusalReason.InvalidRequest, refused.Refusal.Reason);
            return refused.Refusal.Fault;
        }
    }

    private static object Parse(IMessage message) =>
        message switch
        {
            PrepareRequest m => (AccountIn(m.SetId), RequestParser.Prepare(m)),
            DepositRequest m => (
                DepositParser.Parse(m, AccountIn(m.SetId), ClientRecord.Node),
                DepositParser.ParseSheet(
                    m,
                    new AccountName(Profile.SetOf(m.SetId), ClientRecord.Issuer, ClientRecord.Subject),
                    TimeSpan.Zero
                )
            ),
            SheetsRequest m => AccountIn(m.SetId),
            SheetRequest m => (AccountIn(m.SetId), RequestParser.Sheet(m)),
            ActivateRequest m => (AccountIn(m.SetId), RequestParser.Activate(m)),
            DescribeRequest m => AccountIn(m.SetId),
            EndLoginsRequest m => AccountIn(m.SetId),
            GetNoticesRequest m => AccountIn(m.SetId),
            SendTestMailRequest m => AccountIn(m.SetId),
            SetAddressesRequest m => (AccountIn(m.SetId), AddressRule.Parse(m.Addresses, m.Language)),
            EvaluateRequest m => (AccountIn(m.SetId), RequestParser.Evaluate(m)),
            ConfirmRequest m => (AccountIn(m.SetId), RequestParser.Confirm(m)),
            RetireRequest m => (AccountIn(m.SetId), RequestParser.Retire(m)),
            DeleteRequest m => (AccountIn(m.SetId), RequestParser.Delete(m)),
            HistoryRequest m => (AccountIn(m.SetId), RequestParser.History(m)),
            _ => throw new ArgumentOutOfRangeException(nameof(message)),
        };

    private static ByteString Bytes(int length) => ByteString.CopyFrom(new byte[length]);
}
