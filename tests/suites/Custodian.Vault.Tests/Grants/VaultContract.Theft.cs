using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Grants;

// EndLogins and the owner slot.
public abstract partial class VaultContract
{
    private readonly long _earlier = LoginCalls.Earlier();

    [Fact]
    public async Task EndLogins_WithTheLoginAlone_RefusesOnlyThisPersonsOlderTokens_AlsoOneInTheCache()
    {
        (Device thief, Device owner, Device other) = (LogIn("carl", _earlier), LogIn("carl", _earlier + 1), LogIn("bank", _earlier));
        Assert.False(await thief.IsEndedAsync());

        Assert.False(await owner.EndLoginsAsync());

        Assert.True(await thief.IsEndedAsync());
        Assert.Equal("TOKEN_REJECTED", await Device.RefusalOf(thief.EndLoginsAsync));
        foreach (Device taken in (Device[])[owner, LogIn("carl", _earlier + 1), LogIn("carl", _earlier + 2), other])
        {
            Assert.False(await taken.IsEndedAsync());
        }

        await LogIn("carl", _earlier + 2).EndLoginsAsync();
        Assert.True(await owner.IsEndedAsync());
    }

    [Fact]
    public async Task Change_WithKeepPause_KeepsAPauseAndBeginsNone()
    {
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        _anna.KeepsPause = true;
        await _anna.ApplyAsync(_anna.Next() with { FormerKeyring = ObjectHash.Of("former") }, "former");
        await ReadAsync();
        Device owner = LogIn("anna", _earlier);
        Assert.True(await owner.EndLoginsAsync());

        await _anna.ApplyAsync(_anna.Next());
        await _anna.ApplyAsync(_anna.Next());

        Assert.True((await owner.OpenAsync())[0].State is { Paused: true, CanKeepPause: true });
        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(ReadAsync));
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.GrantAsync(_bank.Person, _passport)));
        _anna.KeepsPause = false;
        await _anna.ApplyAsync(_anna.Next());
        await ReadAsync();

        Task ReadAsync() => _bank.ReadAsync(_passport.Attribute, signed: _bank.SignRead(grant, Identifier16.Draw()));
    }

    [Fact]
    public async Task EndLogins_WhileTwoRootsOpenTheAccount_PausesItsGrantsUntilTheNextChange()
    {
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        Device owner = LogIn("anna", _earlier);
        Assert.False(await owner.EndLoginsAsync());
        await AddRootAsync();
        await ReadAsync();

        Assert.True(await owner.EndLoginsAsync());
        Assert.True(await owner.EndLoginsAsync());

        Assert.True((await owner.OpenAsync())[0].State.Paused);
        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(ReadAsync));
        await AddRootAsync();
        Assert.False((await owner.OpenAsync())[0].State.Paused);
        await ReadAsync();
        await _anna.ApplyAsync(_anna.Next());
        Assert.False(await owner.EndLoginsAsync());

        Task AddRootAsync() => _anna.ApplyAsync(_anna.Next() with { FormerKeyring = ObjectHash.Of("former") }, "former");

        Task ReadAsync() => _bank.ReadAsync(_passport.Attribute, signed: _bank.SignRead(grant, Identifier16.Draw()));
    }

    [Fact]
    public async Task EndLogins_OfAnAccountWithSlots_RemovesNone()
    {
        var slots = new GetSlotsResponse { Slots = { await _anna.AddSlotAsync() }, OwnerKey = await _anna.AddOwnerSlotAsync() };

        await LogIn("anna", _earlier).EndLoginsAsync();

        Assert.Equal(slots, await _anna.GetSlotsAsync());
    }

    [Fact]
    public async Task PutSlot_OfAnOwnerKey_RemovesTheFormerOneForGood_AndIsNoPasskey()
    {
        string former = await _anna.AddOwnerSlotAsync();
        string passkey = await _anna.AddSlotAsync();

        string present = await _anna.AddOwnerSlotAsync();
        await _anna.PutSlotAsync(Passkeys.Flip(present));

        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutSlotAsync(Passkeys.Flip(former))));
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(new GetSlotsResponse { Slots = { passkey }, OwnerKey = present }, await _anna.GetSlotsAsync());
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => _anna.PutSlotAsync(new Person("anna").SignOwnerSlot(_anna.Last))));
    }

    [Fact]
    public async Task Change_ThatForgetsKeyrings_DeletesTheOwnerSlotForGood()
    {
        string slot = await _anna.AddOwnerSlotAsync();

        await _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true });

        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutSlotAsync(slot)));
        Assert.Equal(new GetSlotsResponse(), await _anna.GetSlotsAsync());
    }
}
