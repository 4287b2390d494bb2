namespace Custodian.Client.Tests;

/// <summary>
/// A change of the secret, and perhaps of the key, was cut off. Somebody types the former secret, which must neither lose the newer key nor
/// undo the change.
/// </summary>
[Trait("Stage", "client")]
public sealed class FormerSecretTests
{
    private static readonly EnrollOptions Naming = new() { RemoveOtherRecords = true };

    /// <summary>
    /// The app was told that the change of key and secret failed, and goes on with the former key. Somebody who then types the new secret
    /// gets a key that opens nothing. The former secret must still give the former key.
    /// </summary>
    [Theory]
    [LongData("Deposit", 4)]
    [InlineData("Activate", 0)]
    [InlineData("Activate", 3)]
    public async Task Recover_ChangeOfKeyAndSecretFailed_LeavesTheFormerKeyToItsSecret(string step, int calls)
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync(step, calls, newSecret: "new");
        CustodianClient client = set.NewClient();

        using RecoverResult newer = await client.RecoverAsync("new");
        await newer.Settlement;
        using RecoverResult former = await client.RecoverAsync("secret");

        Assert.True(newer.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey));
        Assert.True(former.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.True(former.IsOlderRecord);
        Assert.True(newer.HasFormerRecord);
        Assert.False(former.HasFormerRecord);
    }

    /// <summary>
    /// The new secret is in use, and somebody types the former one out of habit. A change with it would remove the newer key for ever.
    /// </summary>
    [Theory]
    [InlineData("Activate", 0)]
    [LongData("Activate", 3)]
    [InlineData("Retire", 0)]
    public async Task Change_FormerSecretOfAnotherKey_LeavesTheNewerKey(string step, int calls)
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync(step, calls, newSecret: "new");
        CustodianClient client = set.NewClient();
        using RecoverResult former = await client.RecoverAsync("secret");

        var refused = await Assert.ThrowsAsync<SeveralKeysException>(() => client.ChangeSecretAsync("secret", "newest"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.RecoverAndRenewAsync("secret"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.ReplaceAsync(former, ScriptedSet.Key, "newest"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.ReplaceAsync(former, Draws.Bytes("third", 64), "newest"));
        using RecoverResult newer = await client.RecoverAsync("new");

        Assert.Equal(1, refused.Count);
        Assert.All([former.Leftovers, refused.Leftovers], leftovers =>
            Assert.True(Assert.Single(leftovers) is { IsNewer: true, Reason: LeftoverReason.OtherSecret, CanBeRetired: false })
        );
        Assert.True(newer.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey));
    }

    /// <summary>The newer key got another secret since, and that change was cut off, too.</summary>
    [Fact]
    public async Task Change_SecretBeforeTheLast_LeavesTheNewerKey()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Activate", 3, newSecret: "new");
        set.DieAt("Retire", 0);
        await set.ChangeOnADyingDeviceAsync(client => client.ChangeSecretAsync("new", "newer", Naming));
        set.Heal();

        await Assert.ThrowsAsync<SeveralKeysException>(() => set.NewClient().ChangeSecretAsync("secret", "newest"));

        using RecoverResult newer = await set.NewClient().RecoverAsync("newer");
        Assert.True(newer.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey));
    }

    /// <summary>A device with the owner key cannot know whether the key stays the same.</summary>
    [Fact]
    public async Task Change_NewerKeyCameWithTheOwnerKeyAlone_LeavesIt()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        using SecretBytes owner = await set.EnrolAsync(ScriptedSet.Key, "secret");
        set.DieAt("Retire", 0);
        await set.ChangeOnADyingDeviceAsync(client => client.ReplaceAsync(owner, DyingDevice.NewerKey, "new"));
        set.Heal();

        await Assert.ThrowsAsync<SeveralKeysException>(() => set.NewClient().ChangeSecretAsync("secret", "newest"));

        using RecoverResult newer = await set.NewClient().RecoverAsync("new");
        Assert.True(newer.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey));
    }

    /// <summary>The app was told that the change failed, and the user names the former key as the one in use.</summary>
    [Fact]
    public async Task Replace_FormerKeyIsNamed_RemovesTheNewerKeyWithItsSecret()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Activate", 3, newSecret: "new");
        CustodianClient client = set.NewClient();
        using RecoverResult former = await client.RecoverAsync("secret");

        using EnrollResult chosen = await client.ReplaceAsync(former, ScriptedSet.Key, "newest", Naming);

        using RecoverResult after = await client.RecoverAsync("newest");
        Assert.True(chosen.IsComplete);
        Assert.True(after.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("new"));
    }

    /// <summary>The change was reported as failed, and its leftovers could not be removed. The app makes it again.</summary>
    [Fact]
    public async Task Replace_AfterAFailureWithAnotherSecret_DisplacesTheLeftover()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        CustodianClient client = await FailToReplaceAsync(set);

        using RecoverResult again = await client.RecoverAsync("secret");
        using EnrollResult changed = await client.ReplaceAsync(again, DyingDevice.NewerKey, "new");

        Assert.True(changed.IsComplete);
    }

    /// <summary>Somebody typed the newer secret after the failure. That put its key into effect, so the key is in use now.</summary>
    [Fact]
    public async Task Change_FailedChangeTookEffectLater_LeavesTheNewerKey()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        CustodianClient client = await FailToReplaceAsync(set);
        using (RecoverResult newer = await client.RecoverAsync("new"))
        {
            await newer.Settlement;
            Assert.True(newer.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey));
        }

        await Assert.ThrowsAsync<SeveralKeysException>(() => client.ChangeSecretAsync("secret", "newest"));
    }

    /// <summary>A renewal keeps the secret, so it must not undo a change of the secret.</summary>
    [Fact]
    public async Task Renew_WithTheOldSecret_IsRefusedAndTheNewOneStays()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAChangeAsync("Activate", 3);

        await Assert.ThrowsAsync<SeveralKeysException>(() => set.NewClient().RecoverAndRenewAsync("old"));

        Assert.Contains("new", await set.WorkingSecretsAsync("new"));
    }

    /// <summary>Only the secret was to change. The new secret proves that, so the same change can be made again, and at once.</summary>
    [Theory]
    [InlineData("Deposit", 3)]
    [InlineData("Retire", 0)]
    public async Task Change_SameChangeOfTheSecretAgain_LeavesOneRecord(string step, int calls)
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAndDieInAChangeAsync(step, calls);

        using EnrollResult changed = await set.NewClient().ChangeSecretAsync("old", "new");

        Assert.True(changed.IsComplete);
        Assert.All(set.Nodes, (_, i) => Assert.Single(set.At(i).Records));
        await set.AssertRecoversAsync("new");
    }

    /// <summary>The new secret opens the newer record, and finds another key there.</summary>
    [Fact]
    public async Task Change_ToTheSecretOfANewerKey_IsRefusedAndPutsNothingIntoEffect()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Activate", 0, newSecret: "new");

        var refused = await Assert.ThrowsAsync<SeveralKeysException>(() => set.NewClient().ChangeSecretAsync("secret", "new"));

        Assert.Equal(LeftoverReason.OtherKey, Assert.Single(refused.Leftovers).Reason);
        Assert.All(set.Nodes, (_, i) => Assert.Equal(2UL, set.At(i).In(Protocol.Wire.RecordState.Pending)!.Header.Generation));
    }

    /// <summary>The former owner key cannot delete the newer record. The person wants nothing to be left.</summary>
    [Fact]
    public async Task Delete_WithTheFormerSecret_RemovesTheNewerRecordToo()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Retire", 0, newSecret: "new");

        DeleteResult deleted = await set.NewClient().DeleteAsync("secret");

        Assert.True(deleted.IsComplete);
        Assert.All(set.Nodes, (_, i) => Assert.Empty(set.At(i).Records));
    }

    /// <summary>A change of key and secret fails at one node, and the others keep the new record.</summary>
    private static async Task<CustodianClient> FailToReplaceAsync(ScriptedSet set)
    {
        set.ExpectedWarnings.Add("Attempts at record");
        CustodianClient client = set.NewClient(o => o.MaxRetries = 0);
        using RecoverResult recovered = await client.RecoverAsync("secret");
        set[4].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Deposit");
        Array.ForEach([0, 1, 2, 3], i => set[i].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Delete"));
        await Assert.ThrowsAsync<EnrollmentRefusedException>(() => client.ReplaceAsync(recovered, DyingDevice.NewerKey, "new"));
        set.Heal();
        return client;
    }
}
