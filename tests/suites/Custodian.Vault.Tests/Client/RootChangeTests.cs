using Custodian.Client.Testing.Vault;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Tests.Client;

/// <summary>
/// While the root is being changed, the custodians may keep the former or the new one. Both must open the account.
/// </summary>
public sealed class RootChangeTests : VaultUserTests
{
    private static readonly byte[] Former = People.RootOf("anna");
    private static readonly byte[] New = People.RootOf("new root");
    private static readonly byte[] Third = People.RootOf("third root");

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await People.PutAsync(_anna, "Passport", "P123");
    }

    [Fact]
    public async Task ChangeRoot_AgainWithAnotherSecret_IsRefusedAndBothStillOpen()
    {
        await _anna.ChangeRootAsync(New);
        await AssertFailure(VaultFailure.RootIsChanging, () => _anna.ChangeRootAsync(Third));
        await _anna.ChangeRootAsync(New);
        await People.PutAsync(_anna, "Address", "1 Old Road");
        Assert.Equal(2, (await _people.DeviceOf("anna", root: Former)).List().Count);
        Assert.Equal(2, (await _people.DeviceOf("anna", root: New)).List().Count);
    }

    /// <summary>The vault applies the Change, but its answer does not reach the device.</summary>
    [Fact]
    public async Task ChangeRoot_ThatWasInterrupted_LeavesTheSessionUsableAndCanGoOn()
    {
        VaultScript script = _people.Vault.Script;
        script.Open = honest => honest.First().State.Counter == 2 ? honest : throw new VaultFormatException("connection", "there");
        await Assert.ThrowsAsync<VaultException>(() => _anna.ChangeRootAsync(New));
        script.Open = honest => honest;

        await _anna.RefreshAsync();
        Assert.Equal("P123", await People.ReadAsync(_anna, Assert.Single(_anna.List())));
        await _anna.ChangeRootAsync(New);
        await People.PutAsync(_anna, "Address", "1 Old Road");
        Assert.Equal(2, (await _people.DeviceOf("anna", root: New)).List().Count);
    }

    /// <summary>The next start of the app may have either secret.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Open_WhileTheRootChanges_GoesOnAndStillNoticesAnOlderVault(bool isNew)
    {
        byte[] root = isNew ? New : Former;
        var store = new MemoryVaultStore();
        VaultClient phone = await _people.DeviceOf("anna", store);
        await phone.ChangeRootAsync(New);
        var account = new VaultAccount(VaultId.Parse("test-vault"), "https://login.test", "anna");
        OpenResponse[] older = [.. _people.Vault.Memory.Open(account, since: 0)];
        await People.PutAsync(phone, "Address", "1 Old Road");

        VaultClient next = await _people.DeviceOf("anna", store, root);
        Assert.Equal("1 Old Road", await People.ReadAsync(next, next.List()[0]));

        _people.Vault.Script.Open = _ => older;
        await AssertFailure(VaultFailure.Untrustworthy, () => _people.DeviceOf("anna", store, root));
    }

    [Fact]
    public async Task SettleRoot_WithASecretThatDoesNotOpenTheAccount_KeepsBoth()
    {
        await _anna.ChangeRootAsync(New);
        await AssertFailure(VaultFailure.WrongRoot, () => _anna.SettleRootAsync(Third));
        VaultClient former = await _people.DeviceOf("anna", root: Former);
        Assert.True(former.IsRootChanging);
        await AssertFailure(VaultFailure.RootIsChanging, () => former.RemoveAsync(former.List()[0].Id));
    }

    /// <summary>The custodians did not store the new secret, so the recovery returns the former one.</summary>
    [Fact]
    public async Task SettleRoot_WithTheFormerSecret_TakesTheChangeBack()
    {
        await _anna.ChangeRootAsync(New);
        await _anna.SettleRootAsync(Former);
        await People.PutAsync(_anna, "Address", "1 Old Road");
        Assert.Equal(2, (await _people.DeviceOf("anna", root: Former)).List().Count);
        await AssertFailure(VaultFailure.WrongRoot, () => _people.DeviceOf("anna", root: New));
    }

    [Fact]
    public async Task Change_AfterAnotherDeviceSettled_BringsNoCopyUnderTheFormerSecret()
    {
        await _anna.ChangeRootAsync(New);
        await (await _people.DeviceOf("anna", root: New)).SettleRootAsync(New);
        await People.PutAsync(_anna, "Address", "1 Old Road");
        await AssertFailure(VaultFailure.WrongRoot, () => _people.DeviceOf("anna", root: Former));
    }

    [Fact]
    public async Task ReplaceKeys_WhileTheRootChanges_IsRefusedOnEveryDevice()
    {
        VaultClient unaware = await _people.DeviceOf("anna");
        await _anna.ChangeRootAsync(New);
        await AssertFailure(VaultFailure.RootIsChanging, () => unaware.ReplaceKeysAsync());
        await AssertFailure(VaultFailure.RootIsChanging, () => _anna.ReplaceKeysAsync());
        Assert.Single((await _people.DeviceOf("anna", root: New)).List());
    }

    private static async Task AssertFailure(VaultFailure expected, Func<Task> action) =>
        Assert.Equal(expected, (await Assert.ThrowsAsync<VaultException>(action)).Failure);
}
