namespace Custodian.Node.Tests.Core;

/// <summary>Tests Delete for every state, and for every state that the client expects (protocol.md section 11).</summary>
public sealed class DeleteRuleTests
{
    private readonly AccountSketch _sketch = new();

    [Theory]
    //          before      record  believed  answer            after           audited
    [InlineData("P1", "1", 'P', "DESTROYED", "D1", "Deleted")]
    [InlineData("A1 P2", "2", 'P', "DESTROYED", "A1 D2", "Deleted")]
    [InlineData("S1 A2", "1", 'S', "DESTROYED", "D1 A2", "Deleted")]
    [InlineData("A1", "1", 'A', "DESTROYED", "D1", "Deleted")]
    [InlineData("S1 A2(a) P3", "2", 'A', "DESTROYED", "D1 D2 D3", "Deleted")]
    [InlineData("P1", "1", 'A', "WRONG_STATE", "P1", "none")]
    [InlineData("P1", "1", 'S', "WRONG_STATE", "P1", "none")]
    [InlineData("A1", "1", 'P', "WRONG_STATE", "A1", "none")]
    [InlineData("A1", "1", 'S', "WRONG_STATE", "A1", "none")]
    [InlineData("S1 A2", "1", 'A', "WRONG_STATE", "S1 A2", "none")]
    [InlineData("S1 A2", "1", 'P', "WRONG_STATE", "S1 A2", "none")]
    [InlineData("D1", "1", 'A', "DESTROYED", "D1", "none")]
    [InlineData("D1 A2", "1", 'P', "DESTROYED", "D1 A2", "none")]
    [InlineData("A2", "1", 'A', "RECORD_NOT_FOUND", "A2", "none")]
    [InlineData("", "1", 'P', "RECORD_NOT_FOUND", "", "none")]
    public void Decide_SignedByOwner_FollowsTheTable(
        string before,
        string record,
        char believed,
        string answer,
        string after,
        string audited
    )
    {
        Account account = _sketch.Read(before);

        Decision<StateAnswer> decision = Decide(account, _sketch[record].Delete(AccountSketch.StateOf(believed)));

        Assert.Equal((answer, after, audited), _sketch.Outcome(account, decision));
    }

    [Theory]
    [InlineData("P1", 'P')]
    [InlineData("A1", 'A')]
    [InlineData("S1 A2", 'S')]
    public void Decide_SignatureOfAnythingElse_IsBadSignature(string before, char state)
    {
        Account account = _sketch.Read(before);
        ClientRecord record = _sketch["1"];
        RecordState believed = AccountSketch.StateOf(state);
        byte[] body = SignatureBody.Delete(believed, record.Header.Hash.Span);
        Assert.All(WrongSignatures.For(record, record.Owner, SignaturePurpose.Delete, SignaturePurpose.Activate, body), signature =>
            Assert.Equal(
                ("BAD_SIGNATURE", before, "none"),
                _sketch.Outcome(account, Decide(account, new DeleteCall(record.Id, believed, signature)))
            )
        );
    }

    [Fact]
    public void Decide_SignedForAnotherStateThanSent_IsBadSignature()
    {
        Account account = _sketch.Read("A1");
        DeleteCall signedForPending = _sketch["1"].Delete(RecordState.Pending);

        Decision<StateAnswer> decision = Decide(account, signedForPending with { ExpectedState = RecordState.Active });

        Assert.Equal("BAD_SIGNATURE", RuleTable.AnswerOf(decision));
    }

    [Theory]
    [InlineData("S1 A2 P3", "DESTROYED", "D1 D2 D3", "DestroyedByOperator")]
    [InlineData("P1", "DESTROYED", "D1", "DestroyedByOperator")]
    [InlineData("D1", "RECORD_NOT_FOUND", "D1", "none")]
    [InlineData("", "RECORD_NOT_FOUND", "", "none")]
    public void DecideForOperator_AnyAccount_DestroysEveryRecord(string before, string answer, string after, string audited)
    {
        Account account = _sketch.Read(before);

        Decision<StateAnswer> decision = DeleteRule.DecideForOperator(account);

        Assert.Equal((answer, after, audited), _sketch.Outcome(account, decision));
    }

    [Theory]
    [InlineData("S1 A2 P3", "DESTROYED", "", "DestroyedByOperator")]
    [InlineData("D1", "DESTROYED", "", "DestroyedByOperator")]
    [InlineData("", "RECORD_NOT_FOUND", "", "none")]
    public void ForgetForOperator_AnyAccount_LeavesNothing(string before, string answer, string after, string audited)
    {
        Account account = _sketch.Read(before);

        Decision<StateAnswer> decision = DeleteRule.ForgetForOperator(account);

        Assert.Equal((answer, after, audited), _sketch.Outcome(account, decision));
        Assert.Equal(0UL, (decision.Change?.Next ?? account).HighestGeneration);
    }

    [Fact]
    public void DecideForOperator_SeveralRecords_BuriesTheOldestFirstAndLogsTheNewest()
    {
        Change change = DeleteRule.DecideForOperator(_sketch.Read("A2 P3 S1")).Change!;

        Assert.Equal([1UL, 2UL, 3UL], change.Next.Tombstones.Select(t => t.Generation));
        Assert.Equal(_sketch["3"].Id, change.Event.Record);
    }

    /// <summary>The first answer may have been lost in a crash before the disk was cleaned. So the store must clean it again.</summary>
    [Fact]
    public void Decide_RecordThatWasDestroyedBefore_SaysDestroyed() =>
        Assert.True(Decide(_sketch.Read("D1"), _sketch["1"].Delete(RecordState.Active)).SaysDestroyed);

    private Decision<StateAnswer> Decide(Account account, DeleteCall call) =>
        DeleteRule.Decide(account, call, _sketch["1"].Account, ClientRecord.Node);
}
