using Custodian.EndToEnd.Tests.Harness;

namespace Custodian.Vault.Tests.Service;

/// <summary>When the disk is full, the vault refuses new contents, and the stored ones stay intact.</summary>
public sealed class FullDiskTests
{
    /// <summary>A reserve that is larger than any disk.</summary>
    private const string ReserveAll = "quota:reserve_mib=2000000000";

    [SmallDiskFact]
    public async Task Disk_Full_RefusesAndHarmsNothing_AndGoesOnWithRoom()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(kibibytes: 16 * 1024);
        using var folder = new VaultFolder(disk.Folder);
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        Stored kept = await anna.PutAsync(RandomNumberGenerator.GetBytes(500_000));

        disk.Fill();
        byte[] content = RandomNumberGenerator.GetBytes(500_000);
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => anna.PutAsync(content)));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => anna.ApplyAsync(anna.Next())));
        Assert.Equal(kept.Ciphertext, (await anna.ReadAsync(kept.Attribute)).Content);
        Assert.False(vault.Runtime.Readiness.Current.IsReady);
        Assert.Contains(vault.TakeErrors(), line => line.Contains($"the disk of {folder.Data} is full", StringComparison.Ordinal));

        disk.MakeRoom();
        Assert.Equal(content, (await anna.ReadAsync((await anna.PutAsync(content)).Attribute)).Content);
        Assert.Equal(0, await folder.RunAsync("verify"));
    }

    [SmallDiskFact]
    public async Task Remove_AnotherProgramFillsTheDiskAgainAndAgain_MakesRoom()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(kibibytes: 32 * 1024);
        using var folder = new VaultFolder(disk.Folder);
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        Stored large = await anna.PutAsync(new byte[9 << 20]);
        ObjectHash grant = await anna.GrantAsync(new Person("bank"), await anna.PutAsync([1]));
        await WaitForSpareRoomAsync(folder);

        disk.Fill();
        await anna.ApplyAsync(anna.Next() with { Remove = [new RemoveItem(large.Attribute, 1)] });
        Assert.Equal(1, folder.CountContents());

        disk.Fill();
        await anna.WithdrawAsync(grant);
    }

    [SmallDiskFact]
    public async Task Start_DiskFilledWhileTheVaultWasStopped_Serves()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(kibibytes: 32 * 1024);
        using var folder = new VaultFolder(disk.Folder);
        await using (await ServedVault.StartAsync(folder))
        {
            await WaitForSpareRoomAsync(folder);
        }

        disk.Fill();

        await using ServedVault vault = await ServedVault.StartAsync(folder);
        await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
    }

    [Fact]
    public async Task Upload_IntoTheReserve_IsRefused_AndChangesAreNot()
    {
        using var folder = new VaultFolder();

        await using ServedVault vault = await ServedVault.StartAsync(folder, clock: null, ReserveAll);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => anna.PutAsync(Encoding.UTF8.GetBytes("content"))));
        await anna.ApplyAsync(anna.Next());
        Assert.True(vault.Runtime.Readiness.Current.IsReady);
        Assert.Contains("quota:reserve_mib", Assert.Single(vault.TakeErrors()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ShareAndAsk_IntoTheReserve_AreRefused_AndWithdrawingIsNot()
    {
        using var folder = new VaultFolder();
        var anna = new Person("anna");
        Device device;
        Stored passport;
        ObjectHash grant;
        await using (ServedVault vault = await ServedVault.StartAsync(folder))
        {
            device = await new Device(vault.ClientFor("anna"), anna).BeginAsync();
            passport = await device.PutAsync(Encoding.UTF8.GetBytes("passport"));
            grant = await device.GrantAsync(new Person("bank"), passport);
        }

        await using ServedVault full = await ServedVault.StartAsync(folder, clock: null, ReserveAll);
        device = new Device(full.ClientFor("anna"), anna) { Counter = device.Counter, Last = device.Last };
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => device.GrantAsync(new Person("landlord"), passport)));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => Device.AskAsync(full.ClientFor("bank"), anna, "ask")));
        await device.WithdrawAsync(grant);
        Assert.Equal(2, full.TakeErrors().Count(line => line.Contains("quota:reserve_mib", StringComparison.Ordinal)));
    }

    private static Task WaitForSpareRoomAsync(VaultFolder folder) =>
        Eventually.HoldsAsync(() => new FileInfo(folder.At("data/spare-room")) is { Exists: true, Length: > 0 });
}
