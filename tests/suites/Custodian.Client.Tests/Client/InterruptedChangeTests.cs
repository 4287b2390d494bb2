namespace Custodian.Client.Tests;

/// <summary>A device dies during a change of the secret. Tests the state after that.</summary>
public sealed class InterruptedChangeTests
{
    private static readonly int[] All = [0, 1, 2, 3, 4];

    /// <summary>
    /// The device dies when k calls of the change have reached a node, for every k. Afterwards the old or the new secret must recover the
    /// key, and another change must work.
    /// </summary>
    /// <param name="step">The step in which it dies.</param>
    /// <param name="sample">The values of k for a short run.</param>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData("Prepare", 4)]
    [InlineData("Deposit", 2, 3)]
    [InlineData("Activate", 2)]
    [InlineData("Retire", 2)]
    public async Task ChangeSecret_DeviceDiesInAStep_OldOrNewSecretRecoversAndChangingAgainWorks(string step, params int[] sample)
    {
        foreach (int calls in Effort.IsLong ? All : sample)
        {
            await using ScriptedSet set = await ScriptedSet.StartAsync();
            set.ExpectedWarnings.Add("Attempts at record");
            await set.EnrolAndDieInAChangeAsync(step, calls);

            string secret = await WorkingSecretAsync(set);
            using EnrollResult again = await set.NewClient().ChangeSecretAsync(secret, "newest");
            using RecoverResult recovered = await set.NewClient().RecoverAsync("newest");

            await recovered.Settlement;
            Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key), $"after {calls} calls of {step}");
            bool newIsHeld = step is "Activate" or "Retire" || (step is "Deposit" && calls >= set.Threshold);
            Assert.Equal(newIsHeld ? "new" : "old", secret);
            Assert.True(again.IsComplete, $"after {calls} calls of {step}: {string.Join("; ", again.Nodes)}");
            Assert.All(All, i => Assert.Single(set.At(i).Records));
        }
    }

    [Fact]
    public async Task Recover_ChangeInterruptedAfterAllActivates_FallsBackToTheOldSecret()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAChangeAsync("Retire", 0);

        using RecoverResult withOld = await set.NewClient().RecoverAsync("old");
        await withOld.Settlement;
        using RecoverResult withNew = await RecoverWhenAllHaveAnsweredAsync(set, "new");
        SettlementReport settled = await withNew.Settlement;

        Assert.True(withOld.IsOlderRecord);
        Assert.False(withNew.IsOlderRecord);
        Assert.True(withOld.PrivateKey.FixedTimeEquals(ScriptedSet.Key) && withNew.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal(5, settled.Retired.Length);
        Assert.All(All, i => Assert.Single(set.At(i).Records));
    }

    [Fact]
    public async Task Recover_ChangeInterruptedAmongTheActivates_NewSecretFinishesTheChange()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAndDieInAChangeAsync("Activate", 2);

        using RecoverResult recovered = await RecoverWhenAllHaveAnsweredAsync(set, "new");
        SettlementReport settled = await recovered.Settlement;

        Assert.Equal(5, settled.Retired.Length);
        Assert.All(All, i => Assert.Equal(2UL, Assert.Single(set.At(i).Records).Header.Generation));
        await Assert.ThrowsAsync<WrongSecretException>(() => set.NewClient().RecoverAsync("old"));
    }

    /// <summary>The fifth node never got the new record. So the old one still protects the key better than the new one.</summary>
    [Fact]
    public async Task Recover_ChangeInterruptedAmongTheDeposits_KeyWithstandsTheLossOfTwoNodes()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAChangeAsync("Deposit", 4);
        using (RecoverResult recovered = await RecoverWhenAllHaveAnsweredAsync(set, "new"))
        {
            Assert.Empty((await recovered.Settlement).Retired);
        }

        ScriptedNode[] lost = [.. All.Where(i => set.At(i).Records.Length == 2).Take(2).Select(i => set[i])];
        await Task.WhenAll(lost.Select(node => node.StopAsync()));

        Assert.Equal(2, lost.Length);
        Assert.NotEmpty(await set.WorkingSecretsAsync("old", "new"));
    }

    [Fact]
    public async Task Recover_TooFewHaveActivated_RetiresNothing()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAndDieInAChangeAsync("Activate", 2);
        set[0].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Confirm");
        set[1].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Confirm");

        using RecoverResult recovered = await set.NewClient().RecoverAsync("new");

        Assert.Empty((await recovered.Settlement).Retired);
        Assert.All(All, i => Assert.Equal(2, set.At(i).Records.Length));
    }

    /// <summary>
    /// The change died when two of five nodes had retired the old record. The old secret still opens the record at the other three.
    /// </summary>
    [Fact]
    public async Task ChangeSecret_OldRecordIsGoneFromSomeNodes_SaysThatTheNewSecretIsTheOneToUse()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAChangeAsync("Retire", 2);

        EnrollmentRefusedException refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() =>
            set.NewClient().ChangeSecretAsync("old", "newest")
        );
        using EnrollResult changed = await set.NewClient().ChangeSecretAsync("new", "newest");

        Assert.Equal((true, false), (refused.IsOfReplacedRecord, refused.IsTransient));
        Assert.True(changed.IsComplete);
        Assert.All(All, i => Assert.Single(set.At(i).Records));
    }

    /// <summary>
    /// The set has moved to other nodes, so the nodes of the new record have never held the old one. The device dies before it deletes
    /// that.
    /// </summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task ChangeSecret_ToOtherNodesAndCutOffBeforeTheDeletes_TheNewRecordCounts()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 6, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        CustodianSet moved = set.Custodians(retired: [0, 1, 2]);
        (await set.NewClient(custodians: set.Custodians(retired: [3, 4, 5])).EnrollAsync(ScriptedSet.Key, "old")).Dispose();
        set.DieAt("Delete", 0);
        using EnrollResult changed = await set.NewClient(o => o.MaxRetries = 0, moved).ChangeSecretAsync("old", "new");
        set.Heal();

        using RecoverResult withOld = await set.NewClient(custodians: moved).RecoverAsync("old");
        await withOld.Settlement;
        (await set.NewClient(custodians: moved).ReplaceAsync(changed.OwnerKey, ScriptedSet.Key, "newest")).Dispose();

        Assert.Equal(3, changed.StillHoldingOld.Length);
        Assert.True(withOld.IsOlderRecord);
        await set.AssertRecoversAsync("newest", set.NewClient(custodians: moved));
    }

    private static async Task<string> WorkingSecretAsync(ScriptedSet set)
    {
        try
        {
            await set.NewClient().CheckAsync("new");
            return "new";
        }
        catch (WrongSecretException)
        {
            await set.NewClient().CheckAsync("old");
            return "old";
        }
    }

    /// <summary>
    /// A recovery retires the replaced record only at nodes that had already shown it. Slow nodes keep it until the next recovery.
    /// </summary>
    private static async Task<RecoverResult> RecoverWhenAllHaveAnsweredAsync(ScriptedSet set, string secret)
    {
        using RecoverySession session = await set.NewClient().PrepareRecoveryAsync();
        return await session.RecoverAsync(secret);
    }
}
