using Custodian.Server.Data;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Grants;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Hybrid;

/// <summary>How long the real vault keeps hybrid keys, and the wrapped keys of readers.</summary>
[Trait("Database", "Both")]
public sealed class HybridStoreTests : ServedVaultTests
{
    [Fact]
    public async Task HybridKey_PublishedAndRemoved_CausesNoMailAndNoLogEntry_AndIsNoPasskey()
    {
        using VaultClient ben = await VaultClient.OpenAsync(People.RootOf("ben"), _vault.OptionsFor("ben"));
        var login = new Device(_vault.ClientFor("ben"), new Person("ben"));
        _vault.StoreNotices();
        await login.SetAddressesAsync("ben@mail.example");
        Assert.Single(await _vault.TakeMailsAsync(login));
        long newest = await NewestEntryAsync();

        await ben.PublishHybridKeyAsync();
        await ben.PublishHybridKeyAsync();
        Assert.Equal(new(), await login.GetSlotsAsync());
        await ben.RemoveHybridKeyAsync();

        Assert.False(await ben.IsHybridKeyPublishedAsync());
        Assert.Empty(await _vault.TakeMailsAsync(login));
        Assert.Equal(newest, await NewestEntryAsync());

        Task<long> NewestEntryAsync() =>
            _vault.Runtime.Store.Database.ReadAsync(_vault.Runtime.Store.Log.ReadNewest, CancellationToken.None);
    }

    [Fact]
    public async Task HybridKey_AfterANewRootAndAfterNewKeys_IsStillPublished()
    {
        using VaultClient ben = await VaultClient.OpenAsync(People.RootOf("ben"), _vault.OptionsFor("ben"));
        await ben.PublishHybridKeyAsync();

        await ben.ChangeRootAsync(People.RootOf("next"));
        await ben.SettleRootAsync(People.RootOf("next"));
        Assert.True(await ben.IsHybridKeyPublishedAsync());
        await ben.ReplaceKeysAsync();
        Assert.True(await ben.IsHybridKeyPublishedAsync());
    }

    [Fact]
    public async Task PutSlot_HybridKeyOfAWrongLengthOrOfAnotherAccount_IsRefused()
    {
        HybridPublicKey key = new HybridPrivateKey(_anna.Person.Own, Person.Vault).DerivePublic();
        HybridKeySlot good = new(_anna.Person.Account, _anna.Last!.Value, key, Time: 1);

        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => PutAsync(good with { Key = new(key.Bytes[1..]) })));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => PutAsync(good with { Account = new Person("ben").Account })));
        await PutAsync(good);

        Task PutAsync(HybridKeySlot slot) => _anna.PutSlotAsync(slot.Sign(_anna.Person.Signing));
    }

    [Fact]
    public async Task WrappedKey_NinetyDaysAfterItsGrantExpired_IsDeleted_AndTheGrantStays()
    {
        Device bank = await BeginAsync("bank");
        Stored passport = await _anna.PutAsync("passport"u8.ToArray());
        ObjectHash expired = await _anna.GrantAsync(bank.Person, passport, time: TimeSpan.FromDays(1));
        await _anna.GrantAsync(bank.Person, passport, time: TimeSpan.FromDays(365));

        // A date that jumps deletes nothing.
        _clock.DateAhead = TimeSpan.FromDays(1000);
        Assert.Equal(2, await CountKeysAfterAsync(days: 0));
        _clock.DateAhead = TimeSpan.Zero;
        Assert.Equal(2, await CountKeysAfterAsync(days: 0));
        Assert.Equal(2, await CountKeysAfterAsync(days: 90));
        Assert.Equal(1, await CountKeysAfterAsync(days: 2));

        Assert.NotEmpty((await bank.GetGrantAsync(expired)).Grant.Consent);
        Assert.Equal(0, await _folder.RunAsync("verify"));
        await _anna.WithdrawAsync(expired);

        async Task<long> CountKeysAfterAsync(int days)
        {
            _clock.Advance(TimeSpan.FromDays(days));
            await _vault.TidyAsync();
            using Sql sql = _folder.OpenSql();
            return sql.Number("SELECT count(*) FROM grants WHERE length(key) > 0");
        }
    }
}
