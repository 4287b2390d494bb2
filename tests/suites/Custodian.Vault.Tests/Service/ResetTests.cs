using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>
/// An owner who lost the root begins a new account. If the owner finds the secret again, it brings everything back.
/// </summary>
[Trait("Database", "Both")]
public sealed class ResetTests : ServedVaultTests
{
    private Device _successor = null!;
    private Stored _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        _successor = WithOtherKeys();
        await _successor.Client.ResetAsync(new ResetRequest { VaultId = Person.Vault.Value });
    }

    [Fact]
    public async Task NewKeys_CountAfterThirtyDays_AndTheCounterGoesOn()
    {
        _clock.Advance(TimeSpan.FromDays(29));
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(_successor.BeginAsync));
        _clock.Advance(TimeSpan.FromDays(2));
        await _successor.BeginAsync();

        Assert.Equal(3, _successor.Counter);
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => _successor.ReadAsync(_passport.Attribute)));
        await _successor.PutAsync(Encoding.UTF8.GetBytes("new"));
        (_anna.Counter, _anna.Last) = (_successor.Counter, _successor.Last);
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next())));
    }

    [Fact]
    public async Task OldKey_WithinAYear_BringsTheAccountBack()
    {
        _clock.Advance(TimeSpan.FromDays(300));
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(_passport.Ciphertext, (await _anna.ReadAsync(_passport.Attribute)).Content);
        Assert.Equal("CHANGED", await Device.RefusalOf(_successor.BeginAsync));
    }

    [Fact]
    public async Task SetAside_ForMoreThanAYear_IsDeleted()
    {
        Housekeeping housekeeping = _vault.Services.GetRequiredService<Housekeeping>();
        _clock.Advance(AccountHead.ResetTime + AccountHead.AsideTime - TimeSpan.FromDays(1));
        await housekeeping.TidyAsync();
        Assert.Equal(1, _folder.CountContents());
        _clock.Advance(TimeSpan.FromDays(2));
        await housekeeping.TidyAsync();
        Assert.Equal(0, _folder.CountContents());
    }

    [Fact]
    public async Task SetAside_ForAYearByAWrongDate_CanStillComeBack()
    {
        string aside = Path.Combine(_folder.Data, "aside", "file");
        await File.WriteAllTextAsync(aside, "of a newer database");
        Housekeeping housekeeping = _vault.Services.GetRequiredService<Housekeeping>();
        _clock.Advance(TimeSpan.FromDays(7));
        await housekeeping.TidyAsync();

        _clock.DateAhead = AccountHead.ResetTime + AccountHead.AsideTime + TimeSpan.FromDays(1);
        await housekeeping.TidyAsync();
        _clock.Advance(TimeSpan.FromDays(2));
        await housekeeping.TidyAsync();

        _clock.DateAhead = TimeSpan.Zero;
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(_passport.Ciphertext, (await _anna.ReadAsync(_passport.Attribute)).Content);
        Assert.True(File.Exists(aside));
    }

    [Fact]
    public async Task OldKey_AfterAnotherAccountBegan_BringsTheOldOneBackForGood()
    {
        _clock.Advance(TimeSpan.FromDays(31));
        string keys = _successor.Person.Keys.Sign(_successor.Person.Signing);
        string beginning = (_successor.Next() with { Keys = ObjectHash.Of(keys) }).Sign(_successor.Person.Signing);
        await _successor.SendAsync(beginning, _successor.Keyring, keys);
        await _successor.SendAsync(beginning);
        (_successor.Counter, _successor.Last) = (3, ObjectHash.Of(beginning));
        await _successor.PutAsync(Encoding.UTF8.GetBytes("the thief's"));

        // With this answer, a device that has only the root can sign the Change.
        OlderAccount older = Assert.Single(await _successor.OpenAsync(), part => part.Older is not null).Older;
        Assert.Equal(2ul, older.Counter);
        Assert.Equal(_anna.Last, ObjectHash.Of(older.Change));
        Assert.Equal("keyring 2 of anna", Assert.Single(older.Keyrings).ToStringUtf8());

        _clock.Advance(TimeSpan.FromDays(300));
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(_passport.Ciphertext, (await _anna.ReadAsync(_passport.Attribute)).Content);
        Assert.DoesNotContain(await _anna.OpenAsync(), part => part.Older is not null);
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _successor.ApplyAsync(_successor.Next())));
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _successor.SendAsync(beginning)));
        await _anna.PutAsync(Encoding.UTF8.GetBytes("another"));
    }

    [Fact]
    public async Task NewAccount_TouchesNothingOfTheOldOne()
    {
        Device bank = await BeginAsync("bank");
        ObjectHash grant = await _anna.GrantAsync(bank.Person, _passport, time: TimeSpan.FromDays(300));
        (_successor.Counter, _successor.Last) = (_anna.Counter, _anna.Last);
        await _successor.Client.ResetAsync(new ResetRequest { VaultId = Person.Vault.Value });
        _clock.Advance(TimeSpan.FromDays(31));

        string keys = _successor.Person.Keys.Sign(_successor.Person.Signing);
        string withdrawal = new Withdrawal(Person.Vault, grant, 1_700_000_000_000).Sign(_successor.Person.Signing);
        VaultChange beginning = _successor.Next() with
        {
            Keys = ObjectHash.Of(keys),
            Withdraw = [new WithdrawItem(grant, ObjectHash.Of(withdrawal))],
        };
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _successor.ApplyAsync(beginning, keys, withdrawal)));
        await _successor.BeginAsync();

        string read = bank.SignRead(grant, 1, _clock.GetUtcNow());
        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(() => bank.ReadAsync(_passport.Attribute, signed: read)));
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(_passport.Ciphertext, (await bank.ReadAsync(_passport.Attribute, signed: read)).Content);
    }

    [Fact]
    public async Task NewKeys_WhenTheClockWasSetBackSinceTheyWereAccepted_DoNotTakeOverTheAccount()
    {
        VaultStore store = _vault.Runtime.Store;
        byte[] row = store.Rows.Of(_anna.Person.Account);
        AccountHead head = await store.Database.ReadAsync(connection => AccountTable.Find(connection, row), CancellationToken.None);
        string keys = _successor.Person.Keys.Sign(_successor.Person.Signing);
        VaultChange change = _successor.Next() with { Keys = ObjectHash.Of(keys) };
        string signed = change.Sign(_successor.Person.Signing);
        var ready = new ReadyChange(
            new AcceptedChange(change, ObjectHash.Of(signed), _successor.Person.Keys, [], []),
            Encoding.UTF8.GetBytes(signed),
            head,
            Begins: true,
            new ReceivedChangeObjects(new[] { keys, _successor.Keyring }.ToDictionary(ObjectHash.Of, Encoding.UTF8.GetBytes), [])
        );

        await Assert.ThrowsAsync<RefusedException>(() => ApplyAsync(head.ResetMs - 1));
        await _anna.ApplyAsync(_anna.Next());

        Task ApplyAsync(long nowMs) =>
            store.WriteAsync(
                (connection, events) =>
                {
                    var writer = new ChangeWriter(connection, store, events, new Quotas(1 << 20, 1 << 20, 1, 0), login: default, nowMs);
                    writer.Apply(ready);
                    return true;
                },
                CancellationToken.None
            );
    }
}
