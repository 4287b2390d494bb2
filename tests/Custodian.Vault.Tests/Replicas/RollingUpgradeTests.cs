using System.Diagnostics.Metrics;
using Custodian.Server.Data;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Service;
using Grpc.Core;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>Replicas get the program that knows slots, and the operator runs <c>migrate</c> later.</summary>
[Trait("Effort", "All")]
public sealed class RollingUpgradeTests : IAsyncLifetime, IDisposable
{
    private const int Former = VaultSchema.WithSlots - 1;

    private readonly VaultFolder _folder = new(isShared: true);
    private readonly Meter _meter = new(nameof(RollingUpgradeTests));

    public async Task InitializeAsync()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        _folder.Edit($"DROP TABLE slots; UPDATE log_head SET schema = {Former}");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        _meter.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Replica_BeforeMigrate_ServesAllButSlots_AndTakesThemAfterItWithoutARestart()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        await anna.ApplyAsync(anna.Next() with { DeleteAccount = true });
        await anna.BeginAsync();
        await anna.ApplyAsync(anna.Next() with { ForgetKeyrings = true });
        string slot = anna.Person.SignSlot(anna.Last);

        Assert.Empty((await anna.GetSlotsAsync()).Slots);
        Assert.Contains("run 'migrate'", (await Assert.ThrowsAsync<RpcException>(() => anna.PutSlotAsync(slot))).Status.Detail);
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => anna.RemoveSlotAsync(slot)));
        Assert.Equal(0, await _folder.RunAsync("verify"));

        Assert.Equal(0, await _folder.RunAsync("migrate"));

        await anna.PutSlotAsync(slot);
        Assert.Equal([slot], (await anna.GetSlotsAsync()).Slots);
        await anna.ApplyAsync(anna.Next() with { ForgetKeyrings = true });
        Assert.Empty((await anna.GetSlotsAsync()).Slots);
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }

    [Fact]
    public async Task Start_BeforeMigrate_DoesNotWarnOfChangedTables()
    {
        using var log = new TestLog();

        await using VaultStore store = Open(_folder.Database, log.CreateLogger("store"));

        Assert.Empty(log.TakeWarnings(LogLevel.Warning));
    }

    /// <summary>Such a replica was frozen, and so counted as stopped. It would change a root and leave the slots.</summary>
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
