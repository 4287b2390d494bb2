using Custodian.Server.Data;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Service.Verify;
using Custodian.Vault.Tests.Grants;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Tests.Sheets;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Operators;

/// <summary><c>account suspend</c> and <c>resume</c>, while the vault serves.</summary>
[Trait("Database", "Both")]
public sealed class SuspensionTests : ServedVaultTests
{
    private const string Suspended = "WRONG_STATE";

    [Fact]
    public async Task Suspend_UntilResume_RefusesTheOwnerAndThePass_AndEndsTheHalves()
    {
        using var pass = new HeldPass();
        Stored passport = await _anna.PutAsync([1, 2, 3]);
        await pass.AddAsync(_anna);
        (byte[] tab, _) = await _anna.AddHalfAsync();
        Device holder = pass.At(_vault, _anna);
        Func<Task>[] calls =
        [
            () => _anna.OpenAsync(),
            () => _anna.ReadAsync(passport.Attribute),
            () => _anna.UploadAsync([4]),
            () => _anna.ApplyAsync(_anna.Next()),
            () => _anna.ReceivedAsync(),
            () => _anna.KeepHalfAsync(tab),
            _anna.GetSlotsAsync,
            _anna.ReadIndexAsync,
            _anna.AskForResetAsync,
            () => holder.OpenAsync(),
            () => holder.ReadAsync(passport.Attribute),
        ];

        Assert.Equal(0, await _folder.AccountAsync("suspend"));

        Assert.All(await Task.WhenAll(calls.Select(Device.RefusalOf)), refusal => Assert.Equal(Suspended, refusal));
        Assert.Equal(0, await _folder.AccountAsync("resume"));
        Assert.Empty(await _anna.KeepHalfAsync(tab));
        foreach (Func<Task> call in calls)
        {
            await call();
        }
    }

    [Fact]
    public async Task Suspend_OfAnOwner_PausesTheReadingOfTheirGrants_AndOthersStillWithdraw()
    {
        Device bank = await BeginAsync("bank");
        Stored passport = await _anna.PutAsync([1, 2, 3]);
        ObjectHash given = await _anna.GrantAsync(bank.Person, passport);
        ObjectHash received = await bank.GrantAsync(_anna.Person, await bank.PutAsync([4]));
        string read = bank.SignRead(given, 1);

        Assert.Equal((0, 0), (await _folder.AccountAsync("suspend"), await _folder.AccountAsync("suspend")));

        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(() => bank.ReadAsync(passport.Attribute, signed: read)));
        await bank.WithdrawAsync(received);
        Assert.Equal((0, 0), (await _folder.AccountAsync("resume"), await _folder.AccountAsync("resume")));
        Assert.Equal(passport.Ciphertext, (await bank.ReadAsync(passport.Attribute, signed: read)).Content);
        Assert.Equal(
            [(GrantEventKind.Granted, given), (GrantEventKind.OwnerSetAside, given), (GrantEventKind.OwnerBack, given)],
            (await bank.ReceivedAsync()).Events().Story()
        );
    }

    [Fact]
    public async Task Suspend_WhileACallWaitsForEvents_RefusesIt()
    {
        Device bank = await BeginAsync("bank");
        Stored terms = await bank.PutAsync([1]);
        ReceivedFlow waits = _vault.Services.GetRequiredService<ReceivedFlow>();
        Task<string> waiting = Device.RefusalOf(() => _anna.WaitAsync());
        await Eventually.HoldsAsync(() => waits.Waiting == 1);

        Assert.Equal(0, await _folder.AccountAsync("suspend"));
        await bank.GrantAsync(_anna.Person, terms);

        Assert.Equal(Suspended, await waiting);
    }

    /// <summary>The writer must refuse before it looks at the Change, so this one has only its account.</summary>
    [Fact]
    public async Task Change_ThatWasAcceptedBeforeTheSuspension_IsNotWritten()
    {
        VaultStore store = _vault.Runtime.Store;
        var ready = new ReadyChange(null!, [], AccountHead.Empty(store.Rows.Of(_anna.Person.Account)), Begins: false, null!);
        Assert.Equal(0, await _folder.AccountAsync("suspend"));

        var refused = await Assert.ThrowsAsync<RefusedException>(() => store.WriteAsync(Apply, CancellationToken.None));

        Assert.Equal(SuspensionColumn.Refusal, refused.Refusal);

        bool Apply(Sql sql, GrantEventWriter events)
        {
            new ChangeWriter(sql, store, events, _vault.Runtime.Configuration.Quotas, login: default, nowMs: 0).Apply(ready);
            return true;
        }
    }

    [Theory]
    [InlineData(10)]
    [InlineData(40)]
    public async Task Suspend_DuringAResetOrAfterIt_StopsItsClock(int daysBefore)
    {
        TimeSpan pause = AccountHead.ResetTime + AccountHead.AsideTime;
        _vault.StoreNotices();
        await _anna.SetAddressesAsync("anna@mail.example");
        await _anna.PutAsync([1, 2, 3]);
        long resetMs = await _anna.AskForResetAsync();
        await _vault.TakeMailsAsync(_anna);
        _clock.Advance(TimeSpan.FromDays(daysBefore));

        await _vault.ActAsync(_clock, writer => writer.Suspend());
        await _vault.TidyAsync();
        _clock.Advance(pause);
        await _vault.TidyAsync();
        await _vault.ActAsync(_clock, writer => writer.Resume());

        Assert.Empty(await _vault.TakeMailsAsync(_anna));
        Assert.Equal(1, _folder.CountContents());
        var later = TimeSpan.FromMilliseconds((await _anna.OpenAsync())[0].State.ResetMs - resetMs);
        Assert.InRange(later, pause, pause + Patience.Limit);
    }

    [Theory]
    [InlineData("show")]
    [InlineData("suspend")]
    [InlineData("resume")]
    [InlineData("destroy --yes")]
    public async Task Command_ForAMistypedSubject_SaysSo_AndLogsNothing(string command)
    {
        long before = CountEntries();

        Assert.Equal(3, await _folder.AccountAsync(command, "Anna"));

        Assert.Equal(before, CountEntries());

        long CountEntries() => _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM log"));
    }

    [Fact]
    public async Task Verify_OfASuspensionThatSomebodyEdited_FindsIt()
    {
        await BeginAsync("ben");
        Assert.Equal(0, await _folder.AccountAsync("suspend"));
        Assert.Empty(await FindingsAsync());

        _folder.Edit("UPDATE accounts SET suspended_ms = CASE WHEN suspended_ms = 0 THEN 1 ELSE 0 END");

        Assert.Equal(
            ["it is suspended, but not according to the log", "the log says that it is suspended, but it is not"],
            (await FindingsAsync()).Select(finding => finding.Split(": ")[1])
        );

        async Task<IReadOnlyList<string>> FindingsAsync() =>
            (await new VaultVerifier(_folder.Database, Person.Vault).RunAsync(CancellationToken.None)).Findings;
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Restore_OfAnOlderBackup_UndoesLaterActs_WhichCanBeRepeatedBeforeTheStart()
    {
        await Task.WhenAll(BeginAsync("ben"), BeginAsync("clara"));
        Assert.Equal(0, await _folder.AccountAsync("suspend"));
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        Assert.Equal((0, 0), (await _folder.AccountAsync("suspend", "ben"), await _folder.AccountAsync("destroy --yes", "clara")));
        await _vault.DisposeAsync();

        await _folder.RestoreAsync(_folder.At("backup"));
        Assert.Equal(0, await _folder.AccountAsync("destroy --yes", "clara"));

        _vault = await ServedVault.StartAsync(_folder);
        Assert.Equal(Suspended, await Device.RefusalOf(() => OpenAsync("anna")));
        Assert.NotEmpty((await OpenAsync("ben"))[0].State.Keyrings);
        Assert.Empty((await OpenAsync("clara"))[0].State.Keyrings);
        Assert.Equal(0, await _folder.RunAsync("verify"));

        Task<List<OpenResponse>> OpenAsync(string name) => new Device(_vault.ClientFor(name), new Person(name)).OpenAsync();
    }
}
