using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>
/// An account is reset: by its owner, who lost the root, or by somebody who has the owner's login. The SDK with the real service.
/// </summary>
public sealed class ResetStoryTests : IAsyncLifetime
{
    private readonly VaultFolder _folder = new();
    private readonly ShiftedClock _clock = new();
    private readonly MemoryVaultStore _phone = new();
    private ServedVault _vault = null!;
    private VaultItem _passport = null!;

    public async ValueTask InitializeAsync()
    {
        _vault = await ServedVault.StartAsync(_folder, _clock);
        using VaultClient phone = await OpenAsync("anna", _phone);
        _passport = await People.PutAsync(phone, "Passport", "P123");
    }

    public async ValueTask DisposeAsync()
    {
        await _vault.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Owner_WithANewRoot_BeginsAgainAfterThirtyDays()
    {
        await VaultClient.ResetAsync(Options());
        VaultException early = await Assert.ThrowsAsync<VaultException>(() => OpenAsync("new"));
        Assert.Equal(VaultFailure.WrongRoot, early.Failure);

        _clock.Advance(TimeSpan.FromDays(31));
        using VaultClient successor = await OpenAsync("new");
        Assert.Empty(successor.List());
        VaultItem passport = await People.PutAsync(successor, "Passport", "P456");
        using VaultClient second = await OpenAsync("new");
        Assert.Equal("P456", await People.ReadAsync(second, passport));
    }

    [Theory]
    [InlineData(5)]
    [InlineData(300)]
    public async Task UndoReset_BeforeAnotherAccountBegan_KeepsTheAccount(int days)
    {
        DateTimeOffset time = await VaultClient.ResetAsync(Options());
        _clock.Advance(TimeSpan.FromDays(days));
        using (VaultClient warned = await OpenAsync("anna", _phone))
        {
            Assert.Equal(time, warned.ResetTime);
        }

        using VaultClient phone = await UndoAsync("anna", _phone);
        Assert.Null(phone.ResetTime);
        Assert.Equal("P123", await People.ReadAsync(phone, _passport));
        _clock.Advance(TimeSpan.FromDays(31));
        VaultException thief = await Assert.ThrowsAsync<VaultException>(() => OpenAsync("thief"));
        Assert.Equal(VaultFailure.WrongRoot, thief.Failure);
    }

    [Fact]
    public async Task UndoReset_AfterAThiefBeganAnotherAccount_BringsEverythingBackOnEachDevice()
    {
        await LetAThiefTakeThePlaceAsync();
        foreach (IVaultStore store in (IVaultStore[])[_phone, new MemoryVaultStore()])
        {
            VaultException replaced = await Assert.ThrowsAsync<VaultException>(() => OpenAsync("anna", store));
            Assert.Equal(VaultFailure.Replaced, replaced.Failure);
        }

        using (VaultClient laptop = await UndoAsync("anna"))
        {
            Assert.Equal("P123", await People.ReadAsync(laptop, _passport));
            await People.PutAsync(laptop, "Address", "1 Old Road");
        }

        using VaultClient phone = await OpenAsync("anna", _phone);
        Assert.Equal(["Address", "Passport"], phone.List().Select(item => item.Card.Name));
        VaultException thief = await Assert.ThrowsAsync<VaultException>(() => OpenAsync("thief"));
        Assert.Equal(VaultFailure.WrongRoot, thief.Failure);
        thief = await Assert.ThrowsAsync<VaultException>(() => UndoAsync("thief"));
        Assert.Equal(VaultFailure.WrongRoot, thief.Failure);
    }

    [Fact]
    public async Task Open_AfterAThiefDeletedTheOtherAccount_DoesNotBeginAThird()
    {
        await LetAThiefTakeThePlaceAsync();
        using (VaultClient thief = await OpenAsync("thief"))
        {
            await thief.DeleteAccountAsync();
        }

        VaultException replaced = await Assert.ThrowsAsync<VaultException>(() => OpenAsync("anna"));
        Assert.Equal(VaultFailure.Replaced, replaced.Failure);
        using VaultClient phone = await UndoAsync("anna", _phone);
        Assert.Equal("P123", await People.ReadAsync(phone, _passport));
    }

    /// <summary>
    /// The custodians keep one of the two roots. If that one no longer opened the account, nobody could ever open it again.
    /// </summary>
    [Fact]
    public async Task UndoReset_WhileTheRootWasChanging_NeedsTheRecoveredOne()
    {
        using (VaultClient phone = await OpenAsync("anna", _phone))
        {
            await phone.ChangeRootAsync(People.RootOf("next"));
        }

        await LetAThiefTakeThePlaceAsync();
        VaultException changing = await Assert.ThrowsAsync<VaultException>(() => UndoAsync("next"));
        Assert.Equal(VaultFailure.RootIsChanging, changing.Failure);
        using VaultClient settled = await VaultClient.UndoResetAsync(People.RootOf("next"), Options(), isRecovered: true);
        Assert.False(settled.IsRootChanging);
        Assert.Equal("P123", await People.ReadAsync(settled, _passport));
        VaultException former = await Assert.ThrowsAsync<VaultException>(() => OpenAsync("anna"));
        Assert.Equal(VaultFailure.WrongRoot, former.Failure);
    }

    [Fact]
    public async Task UndoReset_WithoutAnAccount_MakesNone()
    {
        var options = _vault.OptionsFor("ben", _clock);
        VaultException none = await Assert.ThrowsAsync<VaultException>(() => VaultClient.UndoResetAsync(People.RootOf("ben"), options));
        Assert.Equal(VaultFailure.NotFound, none.Failure);
        await Assert.ThrowsAsync<VaultException>(() => VaultClient.ResetAsync(options));
    }

    /// <summary>The thief has Anna's login, and a root of their own.</summary>
    private async Task LetAThiefTakeThePlaceAsync()
    {
        await VaultClient.ResetAsync(Options());
        _clock.Advance(TimeSpan.FromDays(31));
        using VaultClient thief = await OpenAsync("thief");
        await People.PutAsync(thief, "Rubbish", "rubbish");
    }

    private VaultOptions Options(IVaultStore? store = null) =>
        _vault.OptionsFor("anna", _clock) with
        {
            Store = store ?? new MemoryVaultStore(),
        };

    private Task<VaultClient> OpenAsync(string root, IVaultStore? store = null) =>
        VaultClient.OpenAsync(People.RootOf(root), Options(store));

    private Task<VaultClient> UndoAsync(string root, IVaultStore? store = null) =>
        VaultClient.UndoResetAsync(People.RootOf(root), Options(store));
}
