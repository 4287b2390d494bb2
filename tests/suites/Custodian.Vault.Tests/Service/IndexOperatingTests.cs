namespace Custodian.Vault.Tests.Service;

/// <summary>The index and the halves of tabs under an operator's limits, and in a backup.</summary>
[Trait("Database", "Both")]
public sealed class IndexOperatingTests : IDisposable
{
    private readonly VaultFolder _folder = new();
    private readonly Person _anna = new("anna");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Calls_WithTheLoginAlone_UseUpNoneOfTheOwnersWrites_AndAHalfCanAlwaysBeEnded()
    {
        string[] limits = ["limits:account_writes_per_minute=1", "limits:account_writes_burst=3"];
        await using ServedVault vault = await ServedVault.StartAsync(_folder, new ShiftedClock(), limits);
        Device anna = await DeviceAt(vault).BeginAsync();
        byte[] first = await anna.AddIndexAsync();

        (byte[] Name, byte[])[] halves = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => anna.AddHalfAsync()));
        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => anna.PutIndexAsync(first)));
        byte[] second = await anna.AddIndexAsync(first);

        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => anna.AddIndexAsync(second)));
        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => anna.AddHalfAsync()));
        await anna.KeepHalfAsync(halves[0].Name, keepMs: 0);
        Assert.Empty(await anna.KeepHalfAsync(halves[0].Name));
    }

    [Fact]
    public async Task PutIndex_OnAFullDisk_CanGrowOnlyALittle()
    {
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            await DeviceAt(vault).BeginAsync();
        }

        await using ServedVault full = await ServedVault.StartAsync(_folder, null, $"quota:reserve_mib={int.MaxValue}");
        Device anna = DeviceAt(full);
        byte[] index = await anna.AddIndexAsync(length: 6000);

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => anna.AddIndexAsync(index, length: 20_000)));
        Assert.Single(full.TakeErrors());
        Assert.Equal(index, await anna.ReadIndexAsync());
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Backup_HasTheIndex_AndNoByteOfAHalf()
    {
        byte[] index;
        (byte[] Name, byte[] Half) tab;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await DeviceAt(vault).BeginAsync();
            (index, tab) = (await anna.AddIndexAsync(), await anna.AddHalfAsync());
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
            Assert.Equal(tab.Half, await anna.KeepHalfAsync(tab.Name));
        }

        Assert.Equal(-1, (await File.ReadAllBytesAsync(_folder.At("backup/vault.db"))).AsSpan().IndexOf(tab.Half));
        await _folder.RestoreAsync(_folder.At("backup"));
        await using ServedVault restored = await ServedVault.StartAsync(_folder);
        Assert.Equal(index, await DeviceAt(restored).ReadIndexAsync());
        Assert.Empty(await DeviceAt(restored).KeepHalfAsync(tab.Name));
    }

    private Device DeviceAt(ServedVault vault) => new(vault.ClientFor("anna"), _anna);
}
