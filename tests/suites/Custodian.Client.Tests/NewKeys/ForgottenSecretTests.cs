using Custodian.Vault;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>Tests the owner key in the vault.</summary>
[Trait("Stage", "client")]
public sealed class ForgottenSecretTests
{
    private const string Third = "a third secret";

    [Fact]
    public async Task ChangeForgottenSecret_AfterAWalk_EndsTheFormerSecretAndWorksAgain()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        using SecretBytes root = new(await anna.WalkAsync(NewKeyGoal.Theft, RootHolder.Custodians));

        (await anna.NewDevice().ChangeForgottenSecretAsync(root, Third.AsMemory()))!.Dispose();

        UserServers fresh = anna.NewDevice();
        await Assert.ThrowsAsync<WrongSecretException>(() => fresh.Custodians!.RecoverAsync(Walker.NewSecret));
        using RecoverResult recovered = await fresh.Custodians!.RecoverAsync(Third);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(root) && await fresh.CanChangeForgottenSecretAsync(root));
    }

    [Fact]
    public async Task ChangeForgottenSecret_AThiefHasLockedTheRecord_CuresIt()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        UserServers device = anna.NewDevice();
        (
            await device.Custodians!.ChangeSecretAsync(Walker.FormerSecret, Walker.NewSecret, new EnrollOptions { MaxAttempts = 1 })
        ).Dispose();
        using RecoverResult recovered = await device.Custodians.RecoverAsync(Walker.NewSecret);
        await anna.Thief.KeepOwnerKeyAsync(recovered);
        await Assert.ThrowsAsync<WrongSecretException>(() => device.Custodians.RecoverAsync("a guess"));
        await Assert.ThrowsAsync<LockedException>(() => device.Custodians.RecoverAsync(Walker.NewSecret));

        using RecoverResult? cured = await device.ChangeForgottenSecretAsync(recovered.PrivateKey, Third.AsMemory());

        Assert.True(cured!.PrivateKey.FixedTimeEquals(anna.Root));
    }

    [Fact]
    public async Task ChangeForgottenSecret_ANodeIsDownOrTheSlotIsStaleOrAnotherRecordIsHeld_IsRefused()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        UserServers device = anna.NewDevice();
        using RecoverResult recovered = await device.Custodians!.RecoverAsync(Walker.FormerSecret);
        await anna.Thief.KeepOwnerKeyAsync(recovered);
        Task<RecoverResult?> ChangeAsync() => anna.NewDevice().ChangeForgottenSecretAsync(recovered.PrivateKey, Third.AsMemory());

        await anna.Custodians.Nodes[0].StopAsync();
        await Assert.ThrowsAsync<TooFewNodesException>(ChangeAsync);
        await anna.Custodians.Nodes[0].StartAsync();

        CustodianClient other = anna.NewDevice().Custodians!;
        (await other.RenewAsync(recovered, Walker.FormerSecret)).Dispose();
        await Assert.ThrowsAsync<OwnerKeyRejectedException>(ChangeAsync);

        using RecoverResult renewed = await other.RecoverAsync(Walker.FormerSecret);
        Assert.True(await anna.Thief.KeepOwnerKeyAsync(renewed));
        (
            await other.ReplaceAsync(renewed, Draws.Bytes("another key", 32), "another", new EnrollOptions { KeepFormerRecord = true })
        ).Dispose();
        await Assert.ThrowsAsync<OwnerKeyRejectedException>(ChangeAsync);
    }

    [Theory]
    [InlineData(RootHolder.Service, true)]
    [InlineData(RootHolder.Custodians, false)]
    public async Task KeepOwnerKey_ARootThatNoClientMadeForCustodians_StoresNothing(RootHolder level, bool isMade)
    {
        await using Walker anna = await Walker.StartAsync(level, isMade ? null : Draws.Bytes("own key", 32));
        UserServers device = anna.NewDevice();
        using RecoverResult recovered = await (
            isMade ? device.Service!.RecoverAsync() : device.Custodians!.RecoverAsync(Walker.FormerSecret)
        );

        Assert.False(await anna.Thief.KeepOwnerKeyAsync(recovered));
    }

    [Fact]
    public async Task KeepOwnerKey_WhileTheFormerRecordIsHeld_StoresNothing()
    {
        await using Walker anna = await Walker.StartAsync(RootHolder.Custodians);
        await anna.BreakOffAsync(NewKeyStep.DestroyFormer, NewKeyGoal.Theft, RootHolder.Custodians);
        using RecoverResult recovered = await anna.NewDevice().Custodians!.RecoverAsync(Walker.NewSecret);
        using VaultClient vault = await VaultClient.OpenAsync(recovered.PrivateKey.Memory, anna.Login);

        Assert.False(await vault.KeepOwnerKeyAsync(recovered));
    }
}
