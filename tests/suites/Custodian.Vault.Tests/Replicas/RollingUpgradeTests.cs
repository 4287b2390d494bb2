using System.Diagnostics.Metrics;
using Custodian.Server.Data;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Service;
using Grpc.Core;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>Replicas get the program that knows EndLogins, owner slots and notices, and the operator runs <c>migrate</c> later.</summary>
[Trait("Stage", "vault")]
public sealed class RollingUpgradeTests : IAsyncLifetime
{
    private const int Former = VaultSchema.WithEndedLogins - 1;

    private readonly VaultFolder _folder = new(isShared: true);
    private readonly Meter _meter = new(nameof(RollingUpgradeTests));

    public async ValueTask InitializeAsync()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        _folder.Edit(
            $"""
            DROP TABLE indexes, tab_halves, ended_logins, notice_addresses, notice_mails, notice_webhooks;
            ALTER TABLE slots DROP COLUMN kind;
            ALTER TABLE slots DROP COLUMN pass_key;
            ALTER TABLE accounts DROP COLUMN reminded_ms;
            ALTER TABLE accounts DROP COLUMN suspended_ms;
            UPDATE log_head SET schema = {Former}
            """
        );
    }

    public ValueTask DisposeAsync()
    {
        _meter.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Replica_BeforeMigrate_RefusesWhatIsNewAsTheFormerProgram_AndTakesItAfterwardsWithoutARestart()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        await anna.RemoveSlotAsync(await anna.AddSlotAsync());
        var slots = new GetSlotsResponse { Slots = { await anna.AddSlotAsync() } };
        long earlier = LoginCalls.Earlier();
        (Device thief, Device owner) = (vault.LogInAt(earlier), vault.LogInAt(earlier + 1));

        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(anna.AddOwnerSlotAsync));
        Assert.Equal(StatusCode.Unimplemented, (await Assert.ThrowsAsync<RpcException>(owner.EndLoginsAsync)).StatusCode);
        Assert.Equal(slots, await thief.GetSlotsAsync());
        Assert.Equal(1, await _folder.RunAsync("account suspend", "--issuer", _folder.Issuer.Name, "--subject", "anna"));
        Assert.Equal(0, await _folder.RunAsync("verify"));

        Assert.Equal(0, await _folder.RunAsync("migrate"));

        slots.OwnerKey = await anna.AddOwnerSlotAsync();
        await owner.EndLoginsAsync();
        Assert.Equal(slots, await owner.GetSlotsAsync());
        Assert.True(await thief.IsEndedAsync());
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }

    [Fact]
    public async Task Replica_WithNoticesOnBeforeMigrate_HasNone_AndTellsAfterwardsWithoutARestart()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        vault.StoreNotices();
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        await anna.AddSlotAsync();
        await anna.AskForResetAsync();
        await vault.TidyAsync();
        Assert.Equal(StatusCode.Unimplemented, (await Assert.ThrowsAsync<RpcException>(anna.GetNoticesAsync)).StatusCode);
        Assert.Equal(StatusCode.Unimplemented, (await Assert.ThrowsAsync<RpcException>(() => anna.SetAddressesAsync())).StatusCode);

        Assert.Equal(0, await _folder.RunAsync("migrate"));

        await anna.SetAddressesAsync("anna@mail.example");
        await anna.AddSlotAsync();
        Assert.Equal(["anna@mail.example addresses.changed", "anna@mail.example vault.passkey_added"], await vault.TakeMailsAsync(anna));
    }

    [Fact]
    public async Task Replica_BeforeMigrate_KeepsNoIndexAndNoHalf_ButDeletesAnAccount()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        foreach (Func<Task> call in (Func<Task>[])[anna.ReadIndexAsync, () => anna.AddIndexAsync(), () => anna.AddHalfAsync()])
        {
            Assert.Equal(StatusCode.Unimplemented, (await Assert.ThrowsAsync<RpcException>(call)).StatusCode);
        }

        await anna.ApplyAsync(anna.Next() with { DeleteAccount = true });
        await anna.BeginAsync();
        Assert.Equal(0, await _folder.RunAsync("migrate"));

        Assert.Equal(await anna.AddIndexAsync(), await anna.ReadIndexAsync());
        Assert.NotEmpty((await anna.AddHalfAsync()).Half);
    }

    [Fact]
    public async Task Start_BeforeMigrate_DoesNotWarnOfChangedTables()
    {
        using var log = new TestLog();

        await using VaultStore store = Open(_folder.Database, log.CreateLogger("store"));

        Assert.Empty(log.TakeWarnings(LogLevel.Warning));
    }

    /// <summary>Such a replica was frozen, and so counted as stopped. It would take logins that were ended.</summary>
    [Fact]
    public async Task Write_OfTheFormerProgramAfterMigrate_IsRefused()
    {
        await using VaultStore former = Open(_folder.Database with { Schema = VaultSchema.Current.UpTo(Former) }, NullLogger.Instance);
        Assert.True(await former.Database.WriteAsync(_ => true, CancellationToken.None));

        Assert.Equal(0, await _folder.RunAsync("migrate"));

        var refused = await Assert.ThrowsAsync<StorageException>(() => former.Database.WriteAsync(_ => true, CancellationToken.None));
        Assert.Equal(StorageFault.NewerSchema, refused.Fault);
    }

    private VaultStore Open(DatabaseOptions database, ILogger logger) =>
        new(database, new StoreMetrics(_meter), TimeProvider.System, logger);
}
