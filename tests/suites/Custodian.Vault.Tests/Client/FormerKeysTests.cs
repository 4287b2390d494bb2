using Custodian.Client.Tests.Cli;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Tests.Client;

/// <summary>Anna moves up. The operator knows her former keys and runs the vault, so her new root names these keys.</summary>
public sealed class FormerKeysTests : VaultUserTests
{
    private byte[] _root = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await People.PutAsync(_anna, "Passport", "P123");
        _root = AppRoots.Replacing(AppRoots.OfCustodians, _anna);
    }

    [Fact]
    public async Task Change_OnAFreshDeviceThatIsShownTheMiddleOfAMove_IsNeverSent()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        await _anna.ChangeRootAsync(_root);
        await _anna.SettleRootAsync(_root);
        OpenResponse[] middle = [.. _people.Vault.Memory.Open(Invitation.Parse(_anna.Invitation).Account, since: 0)];
        await _anna.ReplaceKeysAsync();

        _people.Vault.Script.Open = _ => middle;
        VaultClient fresh = await _people.DeviceOf("anna", root: _root);
        _people.Vault.Script.Open = _ => middle[..1];

        Assert.Single(fresh.List());
        Assert.Equal((true, false), (fresh.HasFormerKeys, fresh.IsRootChanging));
        await AssertRefusedAsync(() => People.PutAsync(fresh, "Diary", "secret"));
        await AssertRefusedAsync(() => fresh.AddContactAsync("Bank", bank.Invitation));
        await AssertRefusedAsync(() => fresh.WithdrawAllAsync());
    }

    [Fact]
    public async Task Move_UntilTheKeysAreReplaced_OnlyReadsAndTakesNoFurtherRoot()
    {
        (_, VaultContact reader) = await People.IntroduceAsync(_anna, await _people.DeviceOf("bank"));
        await _anna.ChangeRootAsync(_root);
        await _anna.ChangeRootAsync(_root);
        await AssertRefusedAsync(() => People.PutAsync(_anna, "Diary", "secret"));
        await AssertRefusedAsync(() => _anna.ChangeRootAsync(People.RootOf("anna")));
        await _anna.SettleRootAsync(_root);

        VaultClient laptop = await _people.DeviceOf("anna", root: _root);
        Assert.Equal("P123", await People.ReadAsync(laptop, Assert.Single(laptop.List())));
        await AssertRefusedAsync(() => laptop.ChangeRootAsync(People.RootOf("further root")));
        await AssertRefusedAsync(() => laptop.ShareAsync(laptop.List()[0].Id, reader, People.Words, People.Tomorrow));
        await AssertRefusedAsync(() => laptop.ChangeReadingKeyAsync(0));
        await laptop.ReplaceKeysAsync();

        await _anna.RefreshAsync();
        await People.PutAsync(_anna, "Diary", "secret");
        Assert.False(laptop.HasFormerKeys || _anna.HasFormerKeys);
    }

    [Fact]
    public async Task ChangeRoot_AfterTheFormerHolderReplacedTheNamedKeys_IsRefused()
    {
        await (await _people.DeviceOf("anna")).ReplaceKeysAsync();

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => _anna.ChangeRootAsync(_root));

        Assert.Equal((VaultFailure.Outdated, false), (refused.Failure, _anna.IsRootChanging));
    }

    [Fact]
    public async Task UndoReset_BeforeTheKeysAreReplaced_EndsTheResetAndStillOnlyReads()
    {
        await _anna.ChangeRootAsync(_root);
        await _anna.SettleRootAsync(_root);
        int applied = _people.Vault.Script.AppliedChanges;
        _people.Vault.Script.Open = honest =>
        {
            OpenResponse[] messages = [.. honest];
            messages[0].State.ResetMs = _people.Vault.Script.AppliedChanges == applied ? People.Tomorrow.ToUnixTimeMilliseconds() : 0;
            return messages;
        };

        using VaultClient undone = await VaultClient.UndoResetAsync(_root, _people.Vault.OptionsFor("anna"));

        Assert.Equal((applied + 1, true), (_people.Vault.Script.AppliedChanges, undone.HasFormerKeys));
    }

    private async Task AssertRefusedAsync(Func<Task> change)
    {
        int applied = _people.Vault.Script.AppliedChanges;
        VaultException refused = await Assert.ThrowsAsync<VaultException>(change);
        Assert.Equal((VaultFailure.RootIsChanging, VaultCause.FormerKeys), (refused.Failure, refused.Cause));
        Assert.Equal(applied, _people.Vault.Script.AppliedChanges);
    }
}
