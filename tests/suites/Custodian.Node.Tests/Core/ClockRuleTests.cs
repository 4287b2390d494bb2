namespace Custodian.Node.Tests.Core;

/// <summary>
/// A clock was set back, so some stored times are in the future (protocol.md section 11). The sketched accounts use time 0.
/// </summary>
public sealed class ClockRuleTests
{
    private const long Now = -5_000;

    private readonly AccountSketch _sketch = new();

    [Theory]
    //          before             audited
    [InlineData("A1(ab)", "Charged")]
    [InlineData("S1(a) A2", "Charged")]
    [InlineData("P1(a)", "Charged")]
    [InlineData("P1", "Deposited")]
    [InlineData("A1 P2", "Deposited")]
    [InlineData("A1[a]", "none")]
    [InlineData("S1 A2 D3", "none")]
    [InlineData("", "none")]
    public void Decide_EverythingInTheFuture_SetsOnlyTheTimesThatARuleReads(string before, string audited)
    {
        Account account = _sketch.Read(before);

        Decision<Account> decision = ClockRule.Decide(account, Now);

        Assert.Equal((before, audited), (_sketch.After(account, decision), RuleTable.Audited(decision)));
        Assert.All(decision.Answer!.Records.SelectMany(r => r.Charges), c => Assert.Equal(Now, c.ChargedMs));
        Assert.True(decision.Answer.Pending is null or { StoredMs: Now });
    }

    [Fact]
    public void Decide_NothingInTheFuture_ReturnsTheAccountItself()
    {
        Account account = _sketch.Read("A1(ab) P2");

        Decision<Account> decision = ClockRule.Decide(account, nowMs: 0);

        Assert.Same(account, decision.Answer);
        Assert.Null(decision.Change);
    }

    [Fact]
    public void Correct_SomeChargesInTheFuture_LeavesTheOthersAndNamesTheLast()
    {
        Account account = _sketch.Read("A1(abc)");
        StoredRecord record = account.Records[0];
        StoredRecord mixed = record with { Charges = [.. record.Charges.Select((c, i) => c with { ChargedMs = i * 100 })] };

        Change change = ClockRule.Correct(account.With(mixed), nowMs: 50)!;

        Assert.Equal([0L, 50L, 50L], change.Next.Records[0].Charges.Select(c => c.ChargedMs));
        Assert.Equal(new AuditEvent(AuditKind.Charged, record.Id, 1, AccountSketch.Attempt('c'), 3), change.Event);
    }

    [Fact]
    public void Correct_ChargeOfThisMoment_IsNotNamed()
    {
        Account account = _sketch.Read("A1(ab)");
        StoredRecord record = account.Records[0];
        StoredRecord mixed = record with { Charges = [record.Charges[0] with { ChargedMs = 100 }, record.Charges[1]] };

        Assert.Equal(AccountSketch.Attempt('a'), ClockRule.Correct(account.With(mixed), nowMs: 0)!.Event.Attempt);
    }

    [Fact]
    public void Correct_OneRecordInTheFuture_LeavesTheOther()
    {
        Account account = _sketch.Read("A1 P2");

        Assert.Same(account.Active, ClockRule.Correct(account, Now)!.Next.Active);
    }
}
