namespace Custodian.Vault.Tests.Service;

/// <summary>Slots under an operator's limits, and after a restore.</summary>
[Trait("Database", "Both")]
public sealed class SlotOperatingTests : IDisposable
{
    private readonly VaultFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task PutSlot_SentAgainWithTheLoginAlone_UsesUpNoneOfTheOwnersWrites()
    {
        string[] limits = ["limits:account_writes_per_minute=1", "limits:account_writes_burst=3"];
        await using ServedVault vault = await ServedVault.StartAsync(_folder, new ShiftedClock(), limits);
        Device anna = await BeginAsync(vault);
        string slot = await anna.AddSlotAsync();

        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => anna.PutSlotAsync(slot)));
        await anna.RemoveSlotAsync(slot);

        Assert.Equal("OVERLOADED", await Device.RefusalOf(anna.AddSlotAsync));
        Assert.Empty((await anna.GetSlotsAsync()).Slots);
    }

    [Fact]
    public async Task Slots_OnAFullDisk_CanOnlyBeReadAndRemoved()
    {
        Device anna;
        string slot;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            anna = await BeginAsync(vault);
            slot = await anna.AddSlotAsync();
        }

        await using ServedVault full = await ServedVault.StartAsync(_folder, null, $"quota:reserve_mib={int.MaxValue}");
        anna = new Device(full.ClientFor("anna"), anna.Person) { Last = anna.Last };

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(anna.AddSlotAsync));
        Assert.Single(full.TakeErrors());
        Assert.Equal([slot], (await anna.GetSlotsAsync()).Slots);
        await anna.RemoveSlotAsync(slot);
        Assert.Empty((await anna.GetSlotsAsync()).Slots);
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Restore_OfABackupWithASlotThatWasRemoved_GivesItOnlyOnceTheLossIsAccepted()
    {
        Device anna;
        string slot;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            anna = await BeginAsync(vault);
            slot = await anna.AddSlotAsync();
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
            await anna.RemoveSlotAsync(slot);
        }

        _folder.DeleteDatabase();
        File.Copy(_folder.At("backup/vault.db"), _folder.At("data/vault.db"));
        await using ServedVault restored = await ServedVault.StartAsync(_folder);
        anna = new Device(restored.ClientFor("anna"), anna.Person) { Last = anna.Last };

        foreach (Func<Task> call in (Func<Task>[])[anna.GetSlotsAsync, anna.AddSlotAsync, () => anna.RemoveSlotAsync(slot)])
        {
            Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(call));
        }

        string words = (await restored.Runtime.Store.Restore.ReadAsync(CancellationToken.None))!.Words;
        Assert.Equal(0, await _folder.RunAsync("restore", "--accept", words));
        await Eventually.HoldsAsync(() => restored.Runtime.Readiness.Current.IsReady);
        Assert.Equal([slot], (await anna.GetSlotsAsync()).Slots);
    }

    private static Task<Device> BeginAsync(ServedVault vault) => new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
}
