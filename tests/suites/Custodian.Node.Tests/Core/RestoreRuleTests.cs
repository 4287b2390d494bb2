namespace Custodian.Node.Tests.Core;

/// <summary>A database that was restored from a copy does not know the latest attempts (protocol.md section 11).</summary>
public sealed class RestoreRuleTests
{
    private const long DayMs = 86_400_000;

    private readonly AccountSketch _sketch = new();

    [Theory]
    [InlineData("A1")]
    [InlineData("A1(ab)")]
    [InlineData("A1(abcd)")]
    [InlineData("A1[a](bc2)")]
    [InlineData("S1 A2(ab) P3 D4")]
    public void Decide_LiveRecords_HaveOneAttemptLeft(string sketch)
    {
        Account before = _sketch.Read(sketch);
        Account after = RestoreRule.Decide(before).Change!.Next;
        Assert.All(after.Records, r => Assert.Equal(1u, r.AttemptsRemaining));
        Assert.All(after.Records.Zip(before.Records), r =>
            Assert.True(r.First.LastSequence >= r.Second.LastSequence + RestoreRule.SequenceLeap)
        );
        Assert.All(after.Records.Zip(before.Records), r =>
            Assert.Equal(r.Second.Charges.AsEnumerable(), r.First.Charges.Take(r.Second.Charges.Length))
        );
        Assert.Equal(before.Tombstones.AsEnumerable(), after.Tombstones.AsEnumerable());
    }

    [Fact]
    public void Decide_ExhaustedRecord_StaysExhausted()
    {
        Account after = RestoreRule.Decide(_sketch.Read("A1(abcde)")).Change!.Next;
        Assert.Equal(0u, after.Records[0].AttemptsRemaining);
    }

    [Fact]
    public void Decide_NoLiveRecord_ChangesNothing() => Assert.Null(RestoreRule.Decide(_sketch.Read("D1")).Change);

    [Fact]
    public void Decide_Twice_GivesNoAttemptBack()
    {
        Account once = RestoreRule.Decide(_sketch.Read("A1(a)")).Change!.Next;
        Account twice = RestoreRule.Decide(once).Change!.Next;
        Assert.Equal(1u, twice.Records[0].AttemptsRemaining);
        Assert.True(twice.Records[0].LastSequence > once.Records[0].LastSequence);
    }

    [Fact]
    public void Evaluate_Restored_AnswersOneMoreAttemptWithoutDelayAndNoForgottenOne()
    {
        Account account = RestoreRule.Decide(_sketch.Read("A1")).Change!.Next;
        StoredRecord record = account.Records[0];
        Charge forgotten = record.Charges[0];
        var again = new EvaluateCall(record.Id, forgotten.Attempt, AccountSketch.Point('z'));
        Assert.Equal(RefusalReason.AttemptReused, EvaluateRule.Decide(account, again, new AttemptPolicy(), 0).Refusal!.Reason);
        Assert.Null(EvaluateRule.Refund(account, record.Id, forgotten.Attempt, forgotten.Sequence).Change);

        Decision<EvaluateGrant> one = EvaluateRule.Decide(
            account,
            new EvaluateCall(record.Id, AccountSketch.Attempt('y'), AccountSketch.Point('y')),
            new AttemptPolicy(),
            1_790_000_000_000
        );
        Assert.Equal(record.LastSequence + 1, one.Answer!.Sequence);
        Decision<EvaluateGrant> two = Evaluate(one.Change!.Next, 'x', 1_790_000_000_000);
        Assert.Equal(new Refusal(RefusalReason.Delayed, RetryAfter: TimeSpan.FromDays(1)), two.Refusal);
    }

    [Fact]
    public void Evaluate_Restored_AnswersOneAttemptADayUntilAllChargesAreReal()
    {
        Account account = Evaluate(RestoreRule.Decide(_sketch.Read("A1(a)")).Change!.Next, 'b', DayMs).Change!.Next;
        List<(uint Used, uint Remaining, uint Later, long WaitMs)> shown = [];
        foreach ((char attempt, long dueMs) in new[] { ('c', 2 * DayMs), ('d', 3 * DayMs), ('e', 4 * DayMs) })
        {
            RecordStatus status = DescribeRule.Describe(account, ClientRecord.Node, ClientRecord.Set, new(), dueMs - 1).Records[0];
            shown.Add((status.AttemptsUsed, status.AttemptsRemaining, status.AttemptsLater, status.RetryAfterMs));
            Assert.Equal(RefusalReason.Delayed, Evaluate(account, attempt, dueMs - 1).Refusal!.Reason);
            account = Evaluate(account, attempt, dueMs).Change!.Next;
        }

        Assert.Equal([(4, 1, 2, 1), (4, 1, 1, 1), (4, 1, 0, 1)], shown);
        Assert.Equal(RefusalReason.AttemptsExhausted, Evaluate(account, 'f', 4000 * DayMs).Refusal!.Reason);
    }

    [Fact]
    public void Evaluate_YearsAfterATypo_SavesUpNoAttempts()
    {
        Account account = Evaluate(RestoreRule.Decide(_sketch.Read("A1")).Change!.Next, 'a', DayMs).Change!.Next;

        account = Evaluate(account, 'b', 4000 * DayMs).Change!.Next;

        Assert.Equal(RefusalReason.Delayed, Evaluate(account, 'c', 4000 * DayMs).Refusal!.Reason);
    }

    [Fact]
    public void Refund_OfAnAttemptThatReplacedAPlaceholder_CostsNeitherAnAttemptNorADay()
    {
        Account account = Evaluate(RestoreRule.Decide(_sketch.Read("A1")).Change!.Next, 'a', DayMs).Change!.Next;
        Decision<EvaluateGrant> failed = Evaluate(account, 'b', 2 * DayMs);

        account = EvaluateRule
            .Refund(failed.Change!.Next, _sketch["1"].Id, AccountSketch.Attempt('b'), failed.Answer!.Sequence)
            .Change!.Next;

        Assert.Equal(failed.Answer.Record.AttemptsLater, Evaluate(account, 'c', 2 * DayMs).Answer!.Record.AttemptsLater);
    }

    [Fact]
    public void Decide_ThenConfirm_GivesEveryAttemptBack()
    {
        Account account = RestoreRule.Decide(_sketch.Read("A1")).Change!.Next;
        Decision<EvaluateGrant> charged = Evaluate(account, 'y', 1);
        ConfirmCall confirm = _sketch["1"].Confirm(AccountSketch.Attempt('y'), charged.Answer!.Sequence);
        Decision<StateAnswer> confirmed = ConfirmRule.Decide(charged.Change!.Next, confirm, _sketch["1"].Account, ClientRecord.Node);
        Assert.Equal(new StateAnswer(RecordState.Active, 5), confirmed.Answer);
    }

    [Fact]
    public void Decide_ThenLateConfirmOfAnAttemptInTheCopy_GivesBackNoForgottenOne()
    {
        Account account = RestoreRule.Decide(_sketch.Read("A1(a)")).Change!.Next;
        ConfirmCall confirm = _sketch["1"].Confirm(AccountSketch.Attempt('a'), 1);
        Decision<StateAnswer> confirmed = ConfirmRule.Decide(account, confirm, _sketch["1"].Account, ClientRecord.Node);
        Assert.Equal(new StateAnswer(RecordState.Active, 2), confirmed.Answer);
    }

    [Fact]
    public void Bury_DestroyedSinceTheCopy_IsNotRevivedAndWhatStillLivesIsUntouched()
    {
        Account restored = RestoreRule.Decide(_sketch.Read("S1 A2(ab) P3")).Change!.Next;
        Account known = _sketch.Read("D1 A2(abc) D3");

        Account next = RestoreRule.CopyTombstones(restored, known).Change!.Next;

        Assert.Same(restored.Find(_sketch["2"].Id), Assert.Single(next.Records));
        Assert.Equal([_sketch["1"].Id, _sketch["3"].Id], next.Tombstones.Select(t => t.Id));
        Assert.Equal(3UL, next.HighestGeneration);
        Assert.Null(RestoreRule.CopyTombstones(next, known).Change);
    }

    [Fact]
    public void Bury_TombstoneThatTheOtherStateForgot_IsToldByItsGeneration()
    {
        Account restored = _sketch.Read("A1");
        Account known = Account.Empty with { HighestGeneration = 20, ForgottenGeneration = 4 };

        Account next = RestoreRule.CopyTombstones(restored, known).Change!.Next;

        Assert.Empty(next.Records);
        Assert.Equal((20UL, 4UL), (next.HighestGeneration, next.ForgottenGeneration));
    }

    [Theory]
    //          restored  former  forgotten  live afterwards
    [InlineData("A4", "", 4, "")]
    [InlineData("A4", "", 3, "A4")]
    [InlineData("A4", "A4", 4, "A4")]
    [InlineData("A4", "", 0, "A4")]
    public void CopyTombstones_RecordWithoutATombstone_GoesOnlyIfItIsGoneAndForgotten(
        string copy,
        string former,
        ulong forgotten,
        string after
    )
    {
        Account restored = _sketch.Read(copy);

        Decision<StateAnswer> decision = RestoreRule.CopyTombstones(
            restored,
            _sketch.Read(former) with
            {
                ForgottenGeneration = forgotten,
            }
        );

        Assert.Equal(after, _sketch.After(restored, decision));
    }

    [Fact]
    public void CopyTombstones_OnlyATombstoneIsNew_WritesIt()
    {
        Account restored = _sketch.Read("A2");

        Assert.Equal("D1 A2", _sketch.After(restored, RestoreRule.CopyTombstones(restored, _sketch.Read("D1 A2"))));
    }

    [Theory]
    [InlineData(16, 0, 0)]
    [InlineData(18, 0, 2)]
    [InlineData(18, 5, 5)]
    public void CopyTombstones_MoreThanAnAccountKeeps_RemembersTheHighestThatItDrops(int count, ulong forgottenBefore, ulong forgotten)
    {
        Tombstone[] all = [.. Enumerable.Range(1, count).Select(i => new Tombstone(RecordId.Draw(), (ulong)i, DestroyReason.Deleted))];
        Account restored = new() { Tombstones = [.. all[..9]], ForgottenGeneration = forgottenBefore };

        Account next = RestoreRule.CopyTombstones(restored, new Account { Tombstones = [.. all[9..]] }).Change!.Next;

        Assert.Equal(all[^16..], next.Tombstones);
        Assert.Equal(forgotten, next.ForgottenGeneration);
    }

    [Fact]
    public void Decide_SeveralRecords_LogsTheNewest_AndMarksItsOwnChargesInRisingOrder()
    {
        Change change = RestoreRule.Decide(_sketch.Read("S1 A2(a)")).Change!;

        const ulong first = 1 + RestoreRule.SequenceLeap;
        Assert.Equal(_sketch["2"].Id, change.Event.Record);
        Assert.Equal(
            [(1UL, false), (first, true), (first + 1, true), (first + 2, true)],
            change.Next.Active!.Charges.Select(c => (c.Sequence, c.IsOfRestore))
        );
    }

    private Decision<EvaluateGrant> Evaluate(Account account, char attempt, long nowMs) =>
        EvaluateRule.Decide(
            account,
            new EvaluateCall(_sketch["1"].Id, AccountSketch.Attempt(attempt), AccountSketch.Point(attempt)),
            new AttemptPolicy { FirstDelay = TimeSpan.Zero },
            nowMs
        );
}
