namespace Custodian.Client.Tests;

/// <summary>
/// A change of the secret, and perhaps of the key, was cut off. Somebody types the former secret, which must neither lose the newer key nor
/// undo the change.
/// </summary>
public sealed class FormerSecretTests
{
    /// <summary>
    /// The app was told that the change of key and secret failed, and goes on with the former key. Somebody who then types the new secret
    /// gets a key that opens nothing. The former secret must still give the former key.
    /// </summary>
    [Theory]
    [InlineData("Deposit", 4)]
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
    [InlineData("Activate", 3)]
    [InlineData("Retire", 0)]
    public async Task Change_FormerSecretOfAnotherKey_LeavesTheNewerKey(string step, int calls)
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync(step, calls, newSecret: "new");
        CustodianClient client = set.NewClient();
        using RecoverResult former = await client.RecoverAsync("secret");

        var refused = await Assert.ThrowsAsync<SeveralKeysException>(() => client.ChangeSecretAsync("secret", "newest"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.RecoverAndRenewAsync("secret"));
        await Assert.ThrowsAsync<SeveralKeysException>(() => client.ReplaceAsync(former, Draws.Bytes("third", 64), "newest"));
        CheckResult check = await client.CheckAsync("secret");
        using RecoverResult newer = await client.RecoverAsync("new");

        Assert.Equal(1, refused.Count);
        Assert.Equal((true, true, false), (former.HasNewerKey, check.HasNewerKey, newer.HasNewerKey));
        Assert.True(newer.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey));
    }

    /// <summary>The newer key got another secret since, and that change was cut off, too.</summary>
    [Fact]
    public async Task Change_SecretBeforeTheLast_LeavesTheNewerKey()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Activate", 3, newSecret: "new");
        set.DieAt("Retire", 0);
        await set.ChangeOnADyingDeviceAsync(client => client.ChangeSecretAsync("new", "newer"));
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

        using EnrollResult chosen = await client.ReplaceAsync(former, ScriptedSet.Key, "newest");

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

        Assert.False(again.HasNewerKey);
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

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().RecoverAndRenewAsync("old"));

        Assert.True(refused.IsOfReplacedRecord);
        Assert.Contains("new", await set.WorkingSecretsAsync("new"));
    }

    /// <summary>Only the secret was to change, so nothing is lost if the old one makes the change again.</summary>
    [Fact]
    public async Task Change_FormerSecretOfTheSameKey_MakesTheChangeAgain()
    {
        await using ScriptedSet set = await DyingDevice.CutOffAKeyChangeAsync("Retire", 0, ScriptedSet.Key, "new");

        using EnrollResult changed = await set.NewClient().ChangeSecretAsync("secret", "newest");

        using RecoverResult after = await set.NewClient().RecoverAsync("newest");
        Assert.True(changed.IsComplete);
        Assert.True(after.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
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
