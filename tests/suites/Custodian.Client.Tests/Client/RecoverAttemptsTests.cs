using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Tests the attempts that recoveries use, the reports about them, and the lock after too many wrong secrets.</summary>
public sealed class RecoverAttemptsTests
{
    [Theory]
    [Trait("Stage", "client")]
    [InlineData(RefusalReason.HsmUnavailable)]
    [InlineData(RefusalReason.Overloaded)]
    [InlineData(RefusalReason.Delayed)]
    public async Task Recover_OwnAttemptsWereRefusedAndSomeoneElseTried_CountsThose(RefusalReason reason)
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync(nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        CustodianClient mine = set.NewClient(o => o.MaxRetries = 0);
        set.Refuse(RefusedCall.Because(reason), "Evaluate");

        await Assert.ThrowsAnyAsync<CustodyException>(() => mine.RecoverAsync("secret"));
        set.Heal();

        await Assert.ThrowsAsync<WrongSecretException>(() => set.NewClient().RecoverAsync("guess"));
        using RecoverResult recovered = await mine.RecoverAsync("secret");

        await recovered.Settlement;
        Assert.NotEmpty(recovered.ForeignAttempts);
        Assert.All(recovered.ForeignAttempts.Values, attempts => Assert.Equal(1, attempts));
    }

    [Fact]
    public async Task Recover_WrongSecret_CountsTheAttemptsAndSaysThatItIsCertain()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        CustodianClient client = set.NewClient();

        WrongSecretException first = await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("guess"));
        WrongSecretException second = await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("guess"));

        Assert.Equal((9, 8), (first.AttemptsLeft, second.AttemptsLeft));
        Assert.True(first.IsCertain);
        Assert.Equal(TimeSpan.Zero, first.Delay);
    }

    [Fact]
    public async Task Recover_AfterWrongSecrets_GivesTheAttemptsBackAndSeesNoForeignOnes()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        using RecoverySession session = await set.NewClient().PrepareRecoveryAsync();
        Assert.Equal((10, TimeSpan.Zero), (session.AttemptsLeft, session.Delay));
        await Assert.ThrowsAsync<WrongSecretException>(() => session.RecoverAsync("guess"));
        int leftAfterGuess = session.AttemptsLeft;

        using RecoverResult recovered = await session.RecoverAsync("secret");

        await recovered.Settlement;
        Assert.Equal(9, leftAfterGuess);
        Assert.Empty(recovered.ForeignAttempts);
        Assert.All(Enumerable.Range(0, 5), i => Assert.Equal(0U, set.At(i).In(Wire.RecordState.Active)!.AttemptsUsed));
    }

    [Fact]
    public async Task Recover_WrongSecretAndTwoNodesGone_SaysThatANodeMayBeFaulty()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        await set[0].StopAsync();
        await set[1].StopAsync();

        WrongSecretException wrong = await Assert.ThrowsAsync<WrongSecretException>(() => set.NewClient().RecoverAsync("guess"));

        Assert.False(wrong.IsCertain);
        Assert.Equal(9, wrong.AttemptsLeft);
    }

    [Fact]
    public async Task Recover_DelayRuns_IsLockedUntilThenAndSendsNothing()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Flows.Attempts = new() { FreeAttempts = 1, FirstDelay = TimeSpan.FromSeconds(30) };
        }

        CustodianClient client = set.NewClient();
        WrongSecretException wrong = await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("guess"));
        LockedException locked = await Assert.ThrowsAsync<LockedException>(() => client.RecoverAsync("secret"));

        Assert.Equal(TimeSpan.FromSeconds(30), wrong.Delay);
        Assert.Equal(TimeSpan.FromSeconds(30), locked.Delay);
        Assert.False(locked.IsExhausted);
        Assert.Equal(9, locked.AttemptsLeft);
        Assert.All(set.Nodes, n => Assert.Equal(1, n.Script.Count("Evaluate")));
    }

    [Fact]
    public async Task Recover_WrongSecretBringsADelayAndOneNodeHangs_SaysSoWithoutWaitingForIt()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set[4].Script.Hang("Describe", "Evaluate");
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Flows.Attempts = new() { FreeAttempts = 1, FirstDelay = TimeSpan.FromSeconds(30) };
        }

        CustodianClient client = set.NewClient(options =>
        {
            options.AttemptTimeout = TimeSpan.FromHours(1);
            options.SlowNodeGrace = TimeSpan.Zero;
            options.Patience = TimeSpan.FromMilliseconds(100);
        });
        using RecoverySession session = await client.PrepareRecoveryAsync();
        WrongSecretException wrong = await Assert.ThrowsAsync<WrongSecretException>(() => session.RecoverAsync("guess"));
        LockedException locked = await Assert.ThrowsAsync<LockedException>(() => session.RecoverAsync("secret"));

        Assert.Equal((TimeSpan.FromSeconds(30), false), (wrong.Delay, wrong.IsCertain));
        Assert.Equal(TimeSpan.FromSeconds(30), locked.Delay);
        Assert.Equal(NodeCondition.Unanswered, wrong.Nodes[set[4].Id].Condition);
        client.Dispose();
    }

    [Fact]
    public async Task Recover_DelayIsOverWhenTheSecretIsTyped_TriesIt()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync(nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        TestClock clock = new();
        Array.ForEach([0, 1, 2], i => set.Delay(i, set.At(i).Records[0], TimeSpan.FromSeconds(5)));
        using RecoverySession session = await set.NewClient(o => o.TimeProvider = clock).PrepareRecoveryAsync();
        TimeSpan? shown = session.Delay;
        clock.Advance(TimeSpan.FromSeconds(5));
        Array.ForEach([0, 1, 2], i => set[i].Flows.Attempts = new() { FirstDelay = TimeSpan.Zero });

        using RecoverResult recovered = await session.RecoverAsync("secret");

        await recovered.Settlement;
        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal(TimeSpan.FromSeconds(5), shown);
    }

    [Fact]
    public async Task Recover_DelayBeginsBetweenDescribeAndEvaluate_IsLocked()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.Refuse(RefusedCall.Because(RefusalReason.Delayed, TimeSpan.FromSeconds(40)), "Evaluate");

        LockedException locked = await Assert.ThrowsAsync<LockedException>(() => set.NewClient().RecoverAsync("secret"));

        Assert.Equal(TimeSpan.FromSeconds(40), locked.Delay);
    }

    [Fact]
    public async Task Recover_Exhausted_IsLockedForGoodUntilTheOwnerReplacesTheRecord()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        CustodianClient client = set.NewClient(o => o.MaxAttempts = 1);
        using EnrollResult enrolled = await client.EnrollAsync(ScriptedSet.Key, "secret");
        await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("guess"));

        LockedException locked = await Assert.ThrowsAsync<LockedException>(() => client.RecoverAsync("secret"));
        using EnrollResult replaced = await client.ReplaceAsync(enrolled.OwnerKey, ScriptedSet.Key, "new secret");
        await set.AssertRecoversAsync("new secret");

        Assert.True(locked.IsExhausted);
        Assert.Null(locked.Until);
        Assert.Equal(2UL, replaced.Record.Generation);
        Assert.True(replaced.IsComplete);
    }

    [Fact]
    public async Task Recover_AnswerLost_IsSentAgainAndCostsOneAttempt()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.LosesAnswer = method => method == "Evaluate" && node.Script.Count("Evaluate") == 1;
        }

        WrongSecretException wrong = await Assert.ThrowsAsync<WrongSecretException>(() => set.NewClient().RecoverAsync("guess"));

        Assert.Equal(9, wrong.AttemptsLeft);
        Assert.All(set.Nodes, n => Assert.Equal(2, n.Script.Count("Evaluate")));
        Assert.All(Enumerable.Range(0, 5), i => Assert.Equal(1U, set.At(i).In(Wire.RecordState.Active)!.AttemptsUsed));
    }
}
