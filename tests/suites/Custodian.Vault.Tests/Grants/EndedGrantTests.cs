using Custodian.Server.Data;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using Microsoft.Extensions.DependencyInjection;
using static Custodian.Vault.Protocol.Wire.GrantEventKind;

namespace Custodian.Vault.Tests.Grants;

/// <summary>What a reader learns and keeps when an owner's account is deleted or reset.</summary>
[Trait("Database", "Both")]
public sealed class EndedGrantTests() : ServedVaultTests("quota:account_mib=20")
{
    private Device _bank = null!;
    private Stored _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _bank = await BeginAsync("bank");
        _passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Grants_OfADeletedAccount_CountAgainstItsLoginForNinetyDays()
    {
        string consent = new('x', 1_500_000);
        for (long bytes = consent.Length; bytes < Quotas.ReaderBytes; bytes += consent.Length)
        {
            await _anna.GrantAsync(_bank.Person, _passport, consent: consent);
        }

        await _anna.DeleteAsync();
        Device successor = await WithOtherKeys().BeginAsync();
        Stored passport = await successor.PutAsync(Encoding.UTF8.GetBytes("passport"));
        await TidyAfterAsync(EndedGrantTable.KeepTime - TimeSpan.FromDays(1));

        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => successor.GrantAsync(_bank.Person, passport, consent: consent)));
        await successor.GrantWithOneConsentAsync(passport, readers: 1);
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => successor.GrantWithOneConsentAsync(passport, readers: 1)));
        await TidyAfterAsync(TimeSpan.FromDays(2));
        await successor.GrantAsync(_bank.Person, passport, consent: consent);
    }

    [Fact]
    public async Task Grant_NinetyDaysAfterTheDeletion_IsForgottenAndTheCursorGoesOn()
    {
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        await _anna.DeleteAsync();
        ReceivedPage told = await _bank.ReceivedAsync();

        // A date that jumps deletes nothing.
        _clock.DateAhead = 2 * EndedGrantTable.KeepTime;
        await TidyAfterAsync(TimeSpan.Zero);
        _clock.DateAhead = TimeSpan.Zero;
        await TidyAfterAsync(TimeSpan.Zero);
        await TidyAfterAsync(EndedGrantTable.KeepTime - TimeSpan.FromDays(1));
        Assert.NotEqual(0, (await _bank.GetGrantAsync(grant)).Grant.DeletedMs);
        await TidyAfterAsync(TimeSpan.FromDays(2));

        Assert.Equal("NOT_GRANTED", await Device.RefusalOf(() => _bank.GetGrantAsync(grant)));
        Assert.Empty((await _bank.ReceivedAsync()).Groups);
        await _anna.BeginAsync();
        ObjectHash next = await _anna.GrantAsync(_bank.Person, await _anna.PutAsync(Encoding.UTF8.GetBytes("again")));
        ReceivedPage later = await _bank.ReceivedAsync(told.Cursor);
        Assert.Equal([(Granted, next)], later.Events().Story());
        Assert.False(later.Restored);
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }

    [Fact]
    public async Task Reset_ThatTakesEffect_IsToldOnceAndSoAreTheReturnAndTheDeletion()
    {
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        await ResetAsync();
        await TidyAfterAsync(AccountHead.ResetTime - TimeSpan.FromDays(1));
        await _anna.ApplyAsync(_anna.Next());
        Assert.Single((await _bank.ReceivedAsync()).Events());

        await ResetAsync();
        await TidyAfterAsync(AccountHead.ResetTime + TimeSpan.FromDays(1));
        await TidyAfterAsync(TimeSpan.Zero);
        await _anna.ApplyAsync(_anna.Next());
        await ResetAsync();
        _clock.Advance(AccountHead.ResetTime + TimeSpan.FromDays(1));
        await WithOtherKeys().BeginAsync();
        Assert.Equal(4, (await _bank.ReceivedAsync()).Events().Count);
        await TidyAfterAsync(AccountHead.AsideTime);

        List<GrantEvent> events = (await _bank.ReceivedAsync()).Events();
        Assert.Equal(
            [(Granted, grant), (OwnerSetAside, grant), (OwnerBack, grant), (OwnerSetAside, grant), (OwnerDeleted, grant)],
            events.Story()
        );
        Assert.Distinct(events.Select(each => each.Id));

        async Task ResetAsync() => await _anna.Client.ResetAsync(new ResetRequest { VaultId = Person.Vault.Value });
    }

    /// <summary>A released client calls a log false for good if it has an event that the client does not know.</summary>
    [Fact]
    public async Task Log_AfterTheNewCallsAndADeletion_HasOnlyTheEventsThatReleasedClientsKnow()
    {
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        await _anna.WithdrawAsync(grant);
        await _bank.ReceivedAsync();
        await _bank.GetGrantAsync(grant);
        string dismissal = new Dismissal(_anna.Person.Account, [1]).Sign(_anna.Person.Signing);
        await _anna.Client.DismissAsync(new DismissRequest { VaultId = Person.Vault.Value, Dismissal = dismissal });
        await _anna.DeleteAsync();
        await TidyAfterAsync(2 * EndedGrantTable.KeepTime);

        using Sql connection = _folder.OpenSql();
        IEnumerable<int> events = VaultLogTable
            .Instance.ReadEntries(connection, from: 1, count: 100)
            .Select(bytes => VaultLogEntry.TryParse(bytes, out VaultLogEntry? entry) ? (int)entry.Event : 0);
        Assert.Equal([13, 6, 6, 1, 3, 4, 8], events);
        Assert.Equal(Enumerable.Range(1, 13), Enum.GetValues<VaultEvent>().Select(each => (int)each));
    }

    private Task TidyAfterAsync(TimeSpan time)
    {
        _clock.Advance(time);
        return _vault.Services.GetRequiredService<Housekeeping>().TidyAsync();
    }
}
