using Custodian.EndToEnd.Tests.Harness;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Verify;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using static Custodian.Vault.Protocol.Wire.GrantEventKind;

namespace Custodian.Vault.Tests.Grants;

/// <summary>
/// A reader's events across restarts, restores and upgrades. Anna has given the bank two grants, and withdrawn the first.
/// </summary>
public sealed class StoredEventTests : ServedVaultTests
{
    private Device _bank = null!;
    private Stored _passport = null!;
    private ObjectHash[] _grants = [];
    private ReceivedPage _told = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _bank = await BeginAsync("bank");
        _passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        _grants = await _anna.GrantAllAsync(_passport, _bank.Person, _bank.Person);
        await _anna.WithdrawAsync(_grants[0]);
        _told = await _bank.ReceivedAsync();
    }

    [Fact]
    public async Task Cursor_AfterARestartAndAfterARestore_GoesOnAndThenBeginsAgainWithTheSameIds()
    {
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        await RestartAsync(() => Task.CompletedTask);
        await _anna.WithdrawAsync(_grants[1]);
        ReceivedPage later = await _bank.ReceivedAsync(_told.Cursor);
        Assert.Equal([(Withdrawn, _grants[1])], later.Events().Story());
        Assert.False(later.Restored);

        await RestartAsync(() => _folder.RestoreAsync(_folder.At("backup")));
        ReceivedPage again = await _bank.WaitAsync(_told.Cursor);

        Assert.True(again.Restored);
        Assert.Equal(_told.Events(), again.Events());
        Assert.False((await _bank.ReceivedAsync(again.Cursor)).Restored);
        GetGrantResponse proof = await _bank.GetGrantAsync(_grants[0], withLog: true);
        Assert.Equal(VaultEvent.Withdrawn, proof.Proven(proof.Withdrawn).Event);
    }

    /// <summary>A vault without witnesses does not notice this, and gives the numbers of lost events to new ones.</summary>
    [Fact]
    public async Task Cursor_AfterAnOlderDatabaseWasPutInPlace_SkipsNothing()
    {
        _folder.Edit($"VACUUM INTO '{_folder.At("older.db")}'");
        (long counter, ObjectHash? last) = (_anna.Counter, _anna.Last);
        await _anna.GrantAsync(_bank.Person, _passport);
        ReceivedPage lost = await _bank.ReceivedAsync();
        await RestartAsync(() => PutInPlace(_folder.At("older.db")));

        Assert.True((await _bank.ReceivedAsync(lost.Cursor)).Restored);
        (_anna.Counter, _anna.Last) = (counter, last);
        await _anna.WithdrawAsync(_grants[1]);
        Assert.Contains((Withdrawn, _grants[1]), (await _bank.ReceivedAsync(lost.Cursor)).Events().Story());
    }

    [Fact]
    public async Task Received_WhileALossAwaitsItsAcceptance_IsRefusedAndSoIsGetGrant()
    {
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        await RestartAsync(() => PutInPlace(_folder.At("backup/vault.db")));

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _bank.ReceivedAsync()));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _bank.GetGrantAsync(_grants[0])));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    public async Task Start_DatabaseWithoutEvents_TellsAndProvesItsGrants(int schema)
    {
        await RestartAsync(async () =>
        {
            _folder.GoBackTo(schema);
            Assert.Equal(0, await _folder.RunAsync("verify"));
        });

        Assert.Equal(_told.Groups.Select(group => group.Events), (await _bank.ReceivedAsync()).Groups.Select(group => group.Events));
        GetGrantResponse proof = await _bank.GetGrantAsync(_grants[0], withLog: true);
        Assert.Equal((proof.Grant.GrantedMs, proof.Grant.WithdrawnMs), (proof.Proven(proof.Granted).Ms, proof.Proven(proof.Withdrawn).Ms));
        Assert.Equal(proof.Grant, (await _bank.GetGrantAsync(Grant.ReadUnverified(proof.Grant.Grant).Id)).Grant);
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Restore_BackupWithoutEventsAndWithADamagedLog_TellsItsGrantsAndNamesTheLoss()
    {
        await RestartAsync(async () =>
        {
            _folder.GoBackTo(2);
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
            LostPage.ClearFirst(_folder.At("backup/vault.db"), "log");
            _folder.DeleteDatabase();
            Assert.Equal(0, await _folder.RunAsync("restore", "--from", _folder.At("backup"), "--with-findings"));
        });

        Assert.Equal(_told.Events().Story(), (await _bank.ReceivedAsync()).Events().Story());
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => _bank.GetGrantAsync(_grants[0], withLog: true)));
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Verify_WithLostRows_NamesThemAndTheEventsGoOn()
    {
        _folder.Edit(
            "DELETE FROM grant_events WHERE kind = 2; DELETE FROM grants WHERE withdrawn_counter = 0; UPDATE readers SET newest = 1"
        );

        var verifier = new VaultVerifier(_folder.Database, Person.Vault) { Contents = _vault.Runtime.Store.Whole };
        VerifiedVault verified = await verifier.RunAsync(CancellationToken.None);

        Assert.Equal(["withdrawals", "events", "events"], verified.Findings.Select(finding => finding.Split(' ')[0]));
        Assert.Equal([false, true], (await _bank.ReceivedAsync()).Events().Select(each => each.Grant.Grant.Length == 0));
    }

    private Task PutInPlace(string database)
    {
        _folder.DeleteDatabase();
        File.Copy(database, Path.Combine(_folder.Data, "vault.db"));
        return Task.CompletedTask;
    }

    private async Task RestartAsync(Func<Task> meanwhile)
    {
        await _vault.DisposeAsync();
        await meanwhile();
        _vault = await ServedVault.StartAsync(_folder, _clock);
        _anna = new Device(_vault.ClientFor("anna"), _anna.Person) { Counter = _anna.Counter, Last = _anna.Last };
        _bank = new Device(_vault.ClientFor("bank"), _bank.Person);
    }
}
