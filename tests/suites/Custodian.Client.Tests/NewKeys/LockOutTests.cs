using Custodian.Vault;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>Tests the first step after a theft.</summary>
public sealed class LockOutTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task ReplaceKey_ACustodianIsDown_LocksTheThiefOutAndStopsBeforeTheNewSecret(bool hasRoot)
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        await anna.Custodians.Nodes[2].StopAsync();

        var stopped = await Assert.ThrowsAsync<NewKeyException>(() =>
            anna.WalkAsync(NewKeyGoal.Theft, RootHolder.Custodians, root: hasRoot ? anna.Root : null)
        );

        Assert.Equal(NewKeyObstacle.NodesMissing, stopped.Obstacle);
        Assert.Equal(hasRoot ? [] : ["Present secret"], anna.Asked);
        Assert.Equal(
            [LoginsEnded.Ended, LoginsEnded.Ended, LoginsEnded.Failed],
            anna.Custodians.Nodes.Select(node => anna.LockOut!.Nodes[node.Id])
        );
        Assert.True(anna.LockOut is { Vault: LoginsEnded.Ended, IsSharingEnded: true } && !await anna.IsSharedAsync());
        Assert.True((await Assert.ThrowsAsync<VaultException>(() => anna.Thief.RefreshAsync())).IsLoginEnded);
    }

    /// <summary>The former record's owner key could replace the new record there.</summary>
    [Fact]
    public async Task ReplaceKey_ANodeAnswersButDoesNotEndTheLogins_DepositsNothing()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        NodeScript node = anna.Custodians.Nodes[0].Scripted.Script;
        node.Before = (method, _) => method == "EndLogins" ? throw RefusedCall.Because(RefusalReason.InvalidRequest) : Task.CompletedTask;

        var stopped = await Assert.ThrowsAsync<NewKeyException>(() => anna.WalkAsync(NewKeyGoal.Theft, RootHolder.Custodians));

        Assert.Equal((NewKeyObstacle.NodesMissing, 1), (stopped.Obstacle, node.Count("Deposit")));
    }

    [Fact]
    public async Task ReplaceKey_TheVaultDoesNotEndTheLogins_AddsNoRoot()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        int calls = 0;
        anna.Vault.Script.Accepts = _ =>
            Interlocked.Increment(ref calls) > 1 ? true : throw RefusedCall.Because(RefusalReason.InvalidRequest);

        await Assert.ThrowsAsync<VaultException>(() => anna.WalkAsync(NewKeyGoal.Theft, RootHolder.Custodians));

        Assert.True(anna.LockOut is { Vault: LoginsEnded.Failed, IsSharingEnded: true });
        Assert.Equal(["Present secret"], anna.Asked);
    }

    [Fact]
    public async Task SettleRoot_AfterALockOutUnderTwoRoots_WithdrawsThePausedGrants()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        await anna.Thief.ChangeRootAsync(Draws.Bytes("second root", 32));
        await anna.NewDevice().LockOutAsync();
        using VaultClient vault = await VaultClient.OpenAsync(anna.Root, anna.Login);

        await vault.SettleRootAsync(anna.Root);

        Assert.False(vault.IsPaused || await anna.IsSharedAsync());
    }

    /// <summary>The vault deletes the slot with the owner key whenever it deletes those of passkeys.</summary>
    [Fact]
    public async Task LockOut_WithTheRoot_EndsTheSharingAndRemovesNoSlot()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        UserServers device = anna.NewDevice();
        using RecoverResult recovered = await device.Custodians!.RecoverAsync(Walker.FormerSecret);
        Assert.True(await anna.Thief.KeepOwnerKeyAsync(recovered));

        await device.LockOutAsync(recovered.PrivateKey);

        Assert.False(await anna.IsSharedAsync());
        Assert.True(await device.CanChangeForgottenSecretAsync(recovered.PrivateKey));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task LockOut_TheThiefHasLeftTwoRoots_EndsTheSharingAndDropsNeither()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        byte[] second = Draws.Bytes("second root", 32);
        await anna.Thief.ChangeRootAsync(second);
        using SecretBytes root = new(anna.Root);

        LockOut safe = await anna.NewDevice().LockOutAsync(root);

        Assert.True(safe.IsSharingEnded && !await anna.IsSharedAsync());
        Assert.True(await anna.OpensAsync(anna.Root) && await anna.OpensAsync(second));
        await anna.AssertOverAsync(await anna.WalkAsync(NewKeyGoal.Theft, RootHolder.Custodians), RootHolder.Custodians);
    }
}
