using Custodian.EndToEnd.Tests.Harness;
using Custodian.Server;
using Custodian.Server.Data;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Log;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>What a replica needs before it serves.</summary>
[Trait("Stage", "vault")]
public sealed class ReplicaStartTests : IDisposable
{
    private readonly VaultFolder _folder = new(isShared: true);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Start_WithAnotherLogKeyOrNone_NamesTheSetting()
    {
        Assert.Equal(0, await _folder.RunAsync("init", "--override", "log:key_file=shared.key"));
        Assert.Contains("log:key_file", (await Assert.ThrowsAsync<OperatorException>(() => OpenAsync())).Message);

        Assert.True(LogKey.Make(_folder.At("data/log.key")));
        Assert.Contains("log:key_file", (await Assert.ThrowsAsync<OperatorException>(() => OpenAsync())).Message);
        Assert.Equal(1, await _folder.RunAsync("status"));
        foreach (string what in (string[])["keys", "registration"])
        {
            Assert.Equal(1, await _folder.RunAsync($"log {what}"));
            Assert.Equal(0, await _folder.RunAsync($"log {what}", "--override", "log:key_file=shared.key"));
        }

        await OpenAsync("log:key_file=shared.key");
        Assert.Equal(1, await _folder.RunAsync("init"));
    }

    [Fact]
    public async Task Start_OnADatabaseWithoutALogKey_StoresItsOwn()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        _folder.Edit("DELETE FROM log_key");
        Assert.True(LogKey.Make(_folder.At("new.key")));

        await OpenAsync("log:key_file=new.key");

        await Assert.ThrowsAsync<OperatorException>(() => OpenAsync());
    }

    [Fact]
    public async Task Init_WithTheCredentialLogKey_UsesItAndSaysToCopyIt()
    {
        Assert.True(LogKey.Make(_folder.At("log-key")));
        using var key = LogKey.Load(_folder.At("log-key"), Person.Vault);

        ProcessOutcome init = await ChildProcess.RunAsync(
            VaultProcess.Program,
            ["init", "--config", _folder.At("vault.json")],
            new Dictionary<string, string> { ["CREDENTIALS_DIRECTORY"] = _folder.Path }
        );

        Assert.True(init.ExitCode == 0, init.All);
        Assert.Contains("copy the log key to each", init.Output);
        Assert.Equal(key.Ecdsa.ToString(), _folder.Database.Read(LogKeyTable.Read));
        Assert.False(File.Exists(_folder.At("data/log.key")));
    }

    [Fact]
    public async Task Serve_OnAnOlderSchema_DoesNotMigrate()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        _folder.Edit("UPDATE log_head SET schema = 4");

        Assert.Contains("run 'migrate'", (await Assert.ThrowsAsync<StorageException>(() => OpenAsync())).Message);
        Assert.Equal(4, _folder.Database.Read(sql => sql.SchemaVersion));
    }

    [Fact]
    public async Task Calls_OnASharedDatabase_TakeItsClock()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);

        Assert.Same(vault.Runtime.Store.Database.Options.Postgres!.Clock, vault.Services.GetRequiredService<TimeProvider>());
    }

    [Fact]
    public async Task SteadyClock_DateThatIsWrongOnlyAtTheDatabase_IsNeverTrusted()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        await vault.Services.GetRequiredService<Housekeeping>().StopAsync(default);
        var machine = new ShiftedClock();
        var database = new ShiftedClock { DateAhead = TimeSpan.FromDays(400) };
        var clock = new SteadyClock(database, machine);

        for (int round = 0; round < 4; round++)
        {
            Array.ForEach([machine, database], each => each.Advance(TimeSpan.FromDays(4)));
            Assert.True(await clock.AdvanceAsync(vault.Runtime.Store, require: () => { }, default) <= machine.GetUtcNow());
        }
    }

    private async Task OpenAsync(params string[] settings)
    {
        await using VaultRuntime runtime = await VaultRuntime.OpenAsync(
            _folder.Load(settings),
            NullLogger.Instance,
            CancellationToken.None
        );
    }
}
