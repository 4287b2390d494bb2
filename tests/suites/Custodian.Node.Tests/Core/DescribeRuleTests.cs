using Google.Protobuf;

namespace Custodian.Node.Tests.Core;

/// <summary>Tests what a node tells about an account (protocol.md section 11), and what a sheet's token may see of it.</summary>
public sealed class DescribeRuleTests
{
    private readonly AccountSketch _sketch = new();

    [Fact]
    public void Describe_RecordAndTombstone_ShowsAttemptsByTheirPointsAndNoIdOfThem()
    {
        Account account = _sketch.Read("D1 A2(abc)");
        StoredRecord record = account.Active! with { Replacement = new Replacement(_sketch["1"].Id, new byte[64]) };

        DescribeResponse described = Describe(account.With(record), ClientRecord.Set, nowMs: 1_000);

        RecordStatus live = new()
        {
            Header = Bytes(record.Header.Bytes),
            State = RecordState.Active,
            AttemptsUsed = 3,
            AttemptsRemaining = 2,
            RetryAfterMs = 29_000,
            DepositSignature = Bytes(record.DepositSignature),
            Attempts = { "abc".Select(attempt => Bytes(AccountSketch.Point(attempt))) },
            ReplaceSignature = Bytes(new byte[64]),
            ReplacesRecordId = Bytes(_sketch["1"].Id.ToArray()),
        };
        RecordStatus gone = new()
        {
            RecordId = live.ReplacesRecordId,
            Generation = 1,
            State = RecordState.Destroyed,
        };
        Assert.Equal((ClientRecord.Node.Value, ClientRecord.Set.Value), (described.NodeId, described.SetId));
        Assert.Equal([live, gone], described.Records);
    }

    [Fact]
    public void Describe_AfterARestore_SaysSo_AndListsOnlyAttemptsThatSomebodyMade()
    {
        Account restored = RestoreRule.Decide(_sketch.Read("A1(a)")).Change!.Next;

        RecordStatus status = Describe(restored, ClientRecord.Set, nowMs: 0).Records[0];

        Assert.True(status.Restored);
        Assert.Equal([Bytes(AccountSketch.Point('a'))], status.Attempts);
    }

    [Fact]
    public void Describe_Sheet_ShowsItsClaim_AndItsEvaluationsAlsoAfterItsEnd()
    {
        ClientSheet sheet = new(wait: TimeSpan.FromDays(1));
        Account account = SheetRule.Claim(sheet.Store(Account.Empty, 0).Change!.Next, sheet.Id, nowMs: 5).Change!.Next;
        account = account.With(account.Active! with { Sheet = account.Active.Sheet! with { Evaluated = new SheetEvaluations(1, 2) } });
        Account destroyed = DeleteRule.DecideForOperator(account).Change!.Next;

        SheetStatus evaluated = new() { TokenEvaluatedUnixMs = 1, LoginEvaluatedUnixMs = 2 };
        Assert.Equal(
            new SheetStatus(evaluated)
            {
                State = SheetState.Waiting,
                ClaimedUnixMs = 5,
                UntilUnixMs = 86_400_005,
            },
            Describe(account, sheet.Name.Set, nowMs: 10).Records[0].Sheet
        );
        Assert.Equal(
            new SheetStatus(evaluated) { Commitment = Bytes(sheet.Record.Header.Commitment) },
            Describe(destroyed, sheet.Name.Set, nowMs: 10).Records[0].Sheet
        );
    }

    [Fact]
    public void Visible_ToASheetsToken_IsOnlyItsOwnRecordOrTombstone()
    {
        Account account = _sketch.Read("D1 D2 S3 A4");

        Assert.Equal("A4", _sketch.Write(SheetTokenRule.Visible(account, _sketch["4"].Id)));
        Assert.Equal("D2", _sketch.Write(SheetTokenRule.Visible(account, _sketch["2"].Id)));
    }

    [Fact]
    public void Check_SheetsTokenInAnotherSetOrForAnotherRecord_NamesTheField()
    {
        (RecordId Id, SetId Set) own = (RecordId.Draw(), SetId.Parse("acme.sheet-1"));

        Assert.Null(SheetTokenRule.Check(own, own.Set, own.Id));
        Assert.Null(SheetTokenRule.Check(own, own.Set, null));
        Assert.Equal(NotAllowed("set_id"), SheetTokenRule.Check(own, SetId.Parse("acme.sheet-2"), own.Id));
        Assert.Equal(NotAllowed("record_id"), SheetTokenRule.Check(own, own.Set, RecordId.Draw()));

        static Refusal NotAllowed(string field) => new(RefusalReason.ScopeMissing, new FieldFault(field, "that of the token's sheet"));
    }

    private static DescribeResponse Describe(Account account, SetId set, long nowMs) =>
        DescribeRule.Describe(account, ClientRecord.Node, set, new AttemptPolicy(), nowMs);

    private static ByteString Bytes(ReadOnlyMemory<byte> bytes) => ByteString.CopyFrom(bytes.Span);
}
