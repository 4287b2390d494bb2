namespace Custodian.Client.Tests;

/// <summary>The nodes keep a former key under its own secret. It stays, and is reported, until the user gives it up.</summary>
public sealed class LeftoverTests
{
    private static readonly EnrollOptions Naming = new() { RemoveOtherRecords = true };

    /// <summary>Each check tries the new secret at the former record, until half of its attempts are used.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task Check_AgainAndAgain_LeavesTheFormerKeyHalfOfItsAttempts()
    {
        await using ScriptedSet set = await CutOffAsync("Activate", 1);
        CustodianClient client = set.NewClient();
        List<LeftoverReason> reasons = [];

        for (int i = 0; i < 7; i++)
        {
            CheckResult check = await client.CheckAsync("new");
            Assert.True(check.HasFormerRecord);
            reasons.Add(Assert.Single(check.Settlement.Leftovers).Reason);
        }

        Assert.Equal(
            [.. Enumerable.Repeat(LeftoverReason.OtherSecret, 5), LeftoverReason.FewAttempts, LeftoverReason.FewAttempts],
            reasons
        );
        Assert.Equal(5, (await client.DescribeAsync()).Attempts.Single(a => a.Record.Generation == 1).AttemptsLeft);
        await set.AssertRecoversAsync("secret");
    }

    [Fact]
    public async Task Recover_OlderRecordHasFewAttempts_TriesItOnlyOnRequest()
    {
        await using ScriptedSet set = await CutOffAsync("Retire", 0, "secret");
        UseUpAttemptsOfTheFormer(set, 5);
        using RecoverySession session = await set.NewClient().PrepareRecoveryAsync();

        using RecoverResult spared = await session.RecoverAsync("secret");
        await spared.Settlement;
        session.TryOlderRecords = true;
        using RecoverResult asked = await session.RecoverAsync("secret");

        Assert.Equal(LeftoverReason.FewAttempts, Assert.Single(spared.Leftovers).Reason);
        Assert.Equal(LeftoverReason.OtherKey, Assert.Single(asked.Leftovers).Reason);
        Assert.True(Assert.Single(asked.OtherKeys).PrivateKey.FixedTimeEquals(ScriptedSet.Key));
    }

    /// <summary>Its owner key still works, so an exhausted record is a danger, too.</summary>
    [Fact]
    public async Task Check_FormerRecordIsExhausted_KeepsAndReportsIt()
    {
        await using ScriptedSet set = await CutOffAsync("Retire", 0);
        UseUpAttemptsOfTheFormer(set, 10);

        CheckResult check = await set.NewClient().CheckAsync("new");

        Assert.True(Assert.Single(check.Settlement.Leftovers) is { Reason: LeftoverReason.NotTried, IsHeld: true, CanBeRetired: true });
        AssertGenerations(set, 1, 2);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Change_FormerKeyHasAnotherSecret_IsRefusedUntilTheKeyIsNamed()
    {
        await using ScriptedSet set = await CutOffAsync("Retire", 0);
        CustodianClient client = set.NewClient();

        var refused = await Assert.ThrowsAsync<SeveralKeysException>(() => client.ChangeSecretAsync("new", "newest"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.RecoverAndRenewAsync("new"));
        AssertGenerations(set, 1, 2);
        using EnrollResult named = await client.ChangeSecretAsync("new", "newest", Naming);

        Assert.Equal((1, 1UL), (refused.Count, Assert.Single(refused.Leftovers).Record.Generation));
        AssertGenerations(set, 3);
    }

    /// <summary>The user cannot have given up a key that another device stored after the recovery.</summary>
    [Fact]
    public async Task Replace_KeyIsNamedAndANewerRecordCameAfterTheRecovery_IsRefused()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("secret", 3, 2);
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync("secret");
        await recovered.Settlement;
        (await set.NewClient().ReplaceAsync(recovered.OwnerKey, DyingDevice.NewerKey, "new", new() { KeepFormerRecord = true })).Dispose();

        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => client.ReplaceAsync(recovered, ScriptedSet.Key, "newest", Naming));

        AssertGenerations(set, 1, 2);
    }

    /// <summary>The walk after a theft: the app needs the former key until its data is under the new one.</summary>
    [Fact]
    public async Task Replace_KeepingTheFormerRecord_LeavesItUntilItIsRetired()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("secret", 3, 2);
        CustodianClient client = set.NewClient();
        using RecoverResult former = await client.RecoverAsync("secret");

        using EnrollResult changed = await client.ReplaceAsync(former, DyingDevice.NewerKey, "new", new() { KeepFormerRecord = true });
        using RecoverResult newer = await client.RecoverAsync("new");
        await newer.Settlement;
        await set.AssertRecoversAsync("secret", client);
        LeftoverRecord shown = Assert.Single((await client.DescribeAsync()).Leftovers);
        RetireResult retired = await client.RetireAsync(newer.OwnerKey, [former.Record.Id]);

        Assert.Equal((3, 3), (changed.Active.Length, changed.StillHoldingOld.Length));
        Assert.All(changed.Nodes.Values, outcome => Assert.Equal(NodeCondition.Answered, outcome.Condition));
        Assert.Equal((former.Record, true, 3), (shown.Record, shown.CanBeRetired, shown.Nodes.Length));
        Assert.Equal((true, 3, 0), (retired.IsComplete, retired.Retired.Length, retired.Leftovers.Length));
        Assert.True((await client.RetireAsync(newer.OwnerKey, [former.Record.Id])).IsComplete);
        AssertGenerations(set, 2);
    }

    [Fact]
    public async Task Retire_OtherOwnerOrOtherRecordOrTooFewNodes_DestroysNothing()
    {
        await using ScriptedSet set = await CutOffAsync("Retire", 0);
        CustodianClient client = set.NewClient(o => o.MaxRetries = 0);
        using RecoverResult former = await client.RecoverAsync("secret");
        await former.Settlement;
        using RecoverResult newer = await client.RecoverAsync("new");
        await newer.Settlement;
        using SecretBytes strangers = new(Draws.Bytes("other owner", 32));

        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => client.RetireAsync(strangers, [former.Record.Id]));
        RetireResult byTheFormer = await client.RetireAsync(former.OwnerKey, [newer.Record.Id]);
        RetireResult ofItself = await client.RetireAsync(newer.OwnerKey, [newer.Record.Id]);
        set[2].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Describe");
        RetireResult atTooFew = await client.RetireAsync(newer.OwnerKey, [former.Record.Id]);

        Assert.Equal((false, false), (byTheFormer.IsComplete, atTooFew.IsComplete));
        Assert.Single(ofItself.Leftovers);
        Assert.False(Assert.Single(atTooFew.Leftovers).CanBeRetired);
        AssertGenerations(set, 1, 2);
    }

    /// <summary>Only the second record has a signature of the first one's owner. Without it, clients would choose the first record.</summary>
    [Fact]
    public async Task Check_TwoChangesWereCutOff_KeepsTheRecordBetweenAndChoosesTheNewest()
    {
        await using ScriptedSet set = await CutOffAsync("Retire", 0);
        set.DieAt("Retire", 0);
        await set.ChangeOnADyingDeviceAsync(client => client.ChangeSecretAsync("new", "newest", Naming));
        set.Heal();

        CheckResult check = await set.NewClient().CheckAsync("newest");

        Assert.Equal([LeftoverReason.SameKey, LeftoverReason.OtherSecret], check.Settlement.Leftovers.Select(l => l.Reason));
        Assert.Equal(3UL, (await set.NewClient().DescribeAsync()).Record!.Generation);
    }

    private static async Task<ScriptedSet> CutOffAsync(string step, int calls, string newSecret = "new")
    {
        ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAKeyChangeAsync(step, calls, newSecret: newSecret);
        return set;
    }

    private static void UseUpAttemptsOfTheFormer(ScriptedSet set, int attempts)
    {
        for (int i = 0; i < set.Nodes.Count; i++)
        {
            set.UseAttempts(i, set.At(i).Records.Single(r => r.Header.Generation == 1), attempts);
        }
    }

    private static void AssertGenerations(ScriptedSet set, params ulong[] expected) =>
        Assert.All(set.Nodes, (_, i) => Assert.Equal(expected, set.At(i).Records.Select(r => r.Header.Generation).Order()));
}
