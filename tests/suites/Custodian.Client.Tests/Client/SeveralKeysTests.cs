using Google.Protobuf;

namespace Custodian.Client.Tests;

/// <summary>
/// A change of the key was reported as failed, and the nodes keep the new record anyway. The app may go on with either key, so none
/// is removed before it has chosen.
/// </summary>
public sealed class SeveralKeysTests
{
    private static readonly int[] All = [0, 1, 2, 3, 4];

    [Theory]
    [Trait("Stage", "client")]
    [InlineData("Deposit", 3)]
    [LongData("Deposit", 4)]
    [LongData("Activate", 0)]
    [InlineData("Activate", 2)]
    [LongData("Retire", 0)]
    public async Task Recover_KeyChangeWasCutOff_GivesBothKeysUntilOneIsChosen(string step, int calls)
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync(step, calls);
        CustodianClient client = set.NewClient();

        for (int i = 0; i < 2; i++)
        {
            using RecoverResult recovered = await client.RecoverAsync("secret");
            SettlementReport settled = await recovered.Settlement;
            AssertBoth(recovered);
            Assert.Empty(settled.Retired);
        }

        CheckResult check = await client.CheckAsync("secret");
        using RecoverResult chosen = await client.RecoverAsync("secret");
        using EnrollResult ended = await client.ReplaceAsync(chosen, ScriptedSet.Key, "secret");
        using RecoverResult after = await client.RecoverAsync("secret");
        await after.Settlement;

        Assert.Single(check.OtherKeys);
        Assert.True(ended.IsComplete);
        Assert.True(after.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal("test key", after.Label);
        Assert.Empty(after.OtherKeys);
        Assert.All(All, i => Assert.Single(set.At(i).Records));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Change_SecretOpensTwoKeys_IsRefusedUnlessTheKeyIsOneOfThem()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Retire", 0);
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync("secret");

        SeveralKeysException refused = await Assert.ThrowsAsync<SeveralKeysException>(() => client.ChangeSecretAsync("secret", "newest"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.RecoverAndRenewAsync("secret"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.ReplaceAsync(recovered, Draws.Bytes("third", 64), "secret"));
        using RecoverResult again = await client.RecoverAsync("secret");
        await again.Settlement;

        Assert.Equal(2, refused.Count);
        AssertBoth(again);
    }

    /// <summary>The older record holds the same key, so nothing is lost with it.</summary>
    [Fact]
    public async Task Recover_RenewalWasCutOff_FinishesIt()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Retire", 0, ScriptedSet.Key);
        CustodianClient client = set.NewClient();
        using RecoverySession session = await client.PrepareRecoveryAsync();

        using RecoverResult recovered = await session.RecoverAsync("secret");

        Assert.Equal(5, (await recovered.Settlement).Retired.Length);
        Assert.Empty(recovered.OtherKeys);
        Assert.All(All, i => Assert.Single(set.At(i).Records));
    }

    [Fact]
    public async Task Recover_CancelledWhileTheOtherRecordIsTried_GivesTheKeyAndRefusesChanges()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        set.ExpectedWarnings.Add("The secret was not tried at every record");
        await set.EnrolAndDieInAKeyChangeAsync("Retire", 0);
        using CancellationTokenSource cut = new();
        int evaluated = 0;
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Before = (method, _) =>
            {
                if (method != "Evaluate" || Interlocked.Increment(ref evaluated) <= All.Length)
                {
                    return Task.CompletedTask;
                }

                cut.Cancel();
                throw RefusedCall.Because(RefusalReason.StorageUnavailable);
            };
        }

        CustodianClient client = set.NewClient(o => o.MaxRetries = 0);
        using RecoverResult recovered = await client.RecoverAsync("secret", cancellation: cut.Token);
        set.Heal();

        Assert.Empty(recovered.OtherKeys);
        await Assert.ThrowsAnyAsync<CustodyException>(() => client.ReplaceAsync(recovered, DyingDevice.NewerKey, "secret"));
        using RecoverResult again = await client.RecoverAsync("secret");
        AssertBoth(again);
    }

    /// <summary>The nodes with the newer key were silent during the recovery. The change would displace their record.</summary>
    [Fact]
    public async Task Replace_NewerRecordTurnsUpAfterTheRecovery_IsRefused()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Deposit", 3);
        foreach (int i in All.Where(i => set.At(i).Records.Length == 2).Take(2))
        {
            set[i].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Describe");
        }

        using RecoverResult recovered = await set.NewClient(o => o.MaxRetries = 0).RecoverAsync("secret");
        set.Heal();

        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => set.NewClient().ReplaceAsync(recovered, ScriptedSet.Key, "secret"));
        using RecoverResult again = await set.NewClient().RecoverAsync("secret");
        AssertBoth(again);
    }

    /// <summary>
    /// The leftover is the client's own. A program may call again with the same result, as after any failure that can pass.
    /// </summary>
    [Fact]
    public async Task Replace_AgainAfterItWasCutOff_DisplacesItsOwnLeftover()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        (await set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        CustodianClient client = set.NewClient(o => o.MaxRetries = 0);
        using RecoverResult recovered = await client.RecoverAsync("secret");
        await recovered.Settlement;
        set[4].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Deposit");
        Array.ForEach([0, 1, 2, 3], i => set[i].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Delete"));
        await Assert.ThrowsAsync<EnrollmentRefusedException>(() => client.ReplaceAsync(recovered, DyingDevice.NewerKey, "secret"));
        set.Heal();

        using EnrollResult changed = await client.ReplaceAsync(recovered, DyingDevice.NewerKey, "secret");

        Assert.True(changed.IsComplete);
    }

    /// <summary>
    /// One node evaluates falsely at the older record, and two do not answer. That does not prove that its secret is another.
    /// </summary>
    /// <param name="areSlow">Whether these two have not even shown their records when the secret is tried.</param>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Recover_OtherRecordWasTriedAtTooFewHonestNodes_KeepsItsKey(bool areSlow)
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Retire", 0);
        ByteString older = ByteString.CopyFrom(set.At(0).Records.MinBy(r => r.Header.Generation)!.Header.RecordId.ToArray());
        foreach (ScriptedNode node in set.Nodes)
        {
            int number = set.Nodes.ToList().IndexOf(node);
            node.Script.Evaluate = (request, answer) =>
            {
                if (request.RecordId == older && number == 0)
                {
                    answer.Evaluated = request.Blinded;
                }
                else if (request.RecordId == older && number > 2)
                {
                    throw RefusedCall.Because(RefusalReason.StorageUnavailable);
                }
            };
        }

        if (areSlow)
        {
            Array.ForEach([3, 4], i => set[i].Script.Hang("Describe"));
        }

        using (RecoverResult cut = await set.NewClient(o => o.MaxRetries = 0).RecoverAsync("secret"))
        {
            set.Heal();
            Assert.Empty((await cut.Settlement).Retired);
            Assert.Empty(cut.OtherKeys);
            await Assert.ThrowsAsync<TooFewNodesException>(() => set.NewClient().ReplaceAsync(cut, DyingDevice.NewerKey, "secret"));
        }

        Array.ForEach([.. set.Nodes], node => node.Script.Evaluate = (_, _) => { });
        using RecoverResult again = await set.NewClient().RecoverAsync("secret");
        AssertBoth(again);
    }

    /// <summary>
    /// One node evaluates falsely at the older record, and two are down, so the recovery finds one key. They are back for the change.
    /// </summary>
    [Fact]
    public async Task Change_NodesThatMissedTheRecoveryAreBack_KeepsTheOtherKey()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Retire", 0);
        ByteString older = ByteString.CopyFrom(set.At(0).Records.MinBy(r => r.Header.Generation)!.Header.RecordId.ToArray());
        set.ExpectedWarnings.Add("node-1 is faulty");
        set[0].Script.Evaluate = (request, answer) => answer.Evaluated = request.RecordId == older ? request.Blinded : answer.Evaluated;
        Array.ForEach([3, 4], i => set[i].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Describe", "Evaluate"));
        using RecoverResult cut = await set.NewClient(o => o.MaxRetries = 0).RecoverAsync("secret");
        await cut.Settlement;
        set.Heal();
        CustodianClient client = set.NewClient();

        await Assert.ThrowsAsync<SeveralKeysException>(() => client.ReplaceAsync(cut, DyingDevice.NewerKey, "newest"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.RenewAsync(cut, "secret"));

        Assert.Empty(cut.OtherKeys);
        using RecoverResult again = await client.RecoverAsync("secret");
        AssertBoth(again);
    }

    /// <summary>
    /// A change of the secret keeps the key, and its record says so. So the new secret costs no attempt at the old record.
    /// </summary>
    [Fact]
    public async Task Recover_ChangeOfTheSecretWasCutOff_TriesTheNewSecretAtTheNewRecordOnly()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAndDieInAChangeAsync("Retire", 0);
        int evaluated = set.Nodes[0].Script.Count("Evaluate");

        using RecoverySession session = await set.NewClient().PrepareRecoveryAsync();
        using RecoverResult recovered = await session.RecoverAsync("new");

        Assert.Equal(5, (await recovered.Settlement).Retired.Length);
        Assert.Equal(evaluated + 1, set.Nodes[0].Script.Count("Evaluate"));
        Assert.All(All, i => Assert.Single(set.At(i).Records));
    }

    private static void AssertBoth(RecoverResult recovered)
    {
        Assert.True(recovered.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey));
        RecoveredKey older = Assert.Single(recovered.OtherKeys);
        Assert.True(older.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal(("test key", 1UL), (older.Label, older.Record.Generation));
    }
}
