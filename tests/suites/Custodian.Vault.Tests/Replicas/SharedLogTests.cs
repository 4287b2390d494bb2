using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Custodian.Server.Restore;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>Two replicas of a vault keep one log.</summary>
[Trait("Stage", "vault")]
public sealed class SharedLogTests : TwoReplicasTests
{
    [Fact]
    public async Task History_AtBothReplicas_IsTheSameAndGoesOnAfterTheLeaderLeft()
    {
        Device laptop = At(_second, _anna);
        await _second.WaitForCheckpointAsync();

        (HistoryResponse one, HistoryResponse two) = (await HistoryAsync(_anna), await HistoryAsync(laptop));
        Assert.Equal(one.Checkpoint, two.Checkpoint);
        Assert.Equal(one.Entries, two.Entries);

        await _first.Services.GetRequiredService<Presence>().DisposeAsync();
        await laptop.ApplyAsync(laptop.Next());
        await _first.WaitForCheckpointAsync();
        Assert.Equal(one.Entries.Count + 1, (await HistoryAsync(_anna)).Entries.Count);
    }

    /// <summary>The vault has no witnesses, and only the second replica knows of the lost Change.</summary>
    [Fact]
    public async Task Change_DatabaseWasPutBack_IsRefusedAtBothReplicasUntilTheOperatorAccepts()
    {
        await _first.Services.GetRequiredService<CheckpointLoop>().DisposeAsync();
        string backup = _folder.Database.SaveRows();
        Device laptop = At(_second, _anna);
        await laptop.ApplyAsync(laptop.Next());

        _folder.Database.Edit(backup);

        await Eventually.HoldsAsync(() => AwaitsAcceptance(_first) && AwaitsAcceptance(_second));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next())));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _bank.ApplyAsync(_bank.Next())));
        await _first.Runtime.Store.Restore.AcceptAsync(CancellationToken.None);
        await Eventually.HoldsAsync(() => IsWhole(_first) && IsWhole(_second));
        await _anna.ApplyAsync(_anna.Next());
        await _bank.ApplyAsync(_bank.Next());

        // The loop finds the loss too if the database is put back in the middle of its turn.
        Assert.All(_second.TakeErrors(), error => Assert.Contains("put back", error, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Change_AnotherReplicaMarkedTheDatabaseJustBeforeItsWrite_IsRefused()
    {
        await _second.Services.GetRequiredService<AcceptanceWatch>().DisposeAsync();
        await _second.Services.GetRequiredService<CheckpointLoop>().DisposeAsync();
        await _first.Runtime.Store.Restore.MarkBehindAsync(
            _folder.Database.Read(sql => _first.Runtime.Store.Log.ReadEpoch(sql)),
            CancellationToken.None
        );
        Assert.True(IsWhole(_second));

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _bank.ApplyAsync(_bank.Next())));
    }

    private static bool IsWhole(ServedVault replica) => replica.Services.GetRequiredService<OwnLog>().IsWhole;

    private static bool AwaitsAcceptance(ServedVault replica) =>
        replica.Runtime.Readiness.Current.Faults.ContainsKey(ReadinessPart.Restoration);

    private static async Task<HistoryResponse> HistoryAsync(Device device) =>
        await device.Client.HistoryAsync(new HistoryRequest { VaultId = Person.Vault.Value });
}
