namespace Custodian.EndToEnd.Tests.Disks;

/// <summary>A disk is full, has no inodes, is read-only or is not mounted. The servers must name that cause, and harm nothing.</summary>
[Trait("Stage", "endtoend-disks")]
public sealed class UnusableDiskTests
{
    [FailingDiskFact]
    public async Task Status_OfAUserWithoutRoomForSoftHsmsToken_LeavesTheLoginOutAndPrintsTheRest()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        NodeProcess node = realm.Nodes[0];
        await disk.TakeAsync(Path.Combine(node.Folder, "tokens"));
        await node.StartAsync();
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);

        disk.UseUpInodes();
        Expect.Success(await StatusAsync(FailingDisk.AsOrdinaryUser));
        Directory.GetFiles(disk.Folder).ToList().ForEach(File.Delete);
        await disk.FillAsync(FailingDisk.AsOrdinaryUser);
        Expect.Success(await StatusAsync(FailingDisk.WithReserve));
        await disk.FillAsync(FailingDisk.WithReserve);
        ProcessOutcome status = await StatusAsync(FailingDisk.AsOrdinaryUser);

        Assert.NotEqual(0, new FileInfo(Directory.GetFiles(disk["tokens"], "token.object", SearchOption.AllDirectories).Single()).Length);
        Expect.ExitCode(5, status);
        Assert.All(["is full, and a login would destroy", "serving   ready", "1 ACTIVE", "tls  "], text => Expect.Says(text, status));
        File.Delete(disk["filler"]);
        Expect.Success(await node.StopAsync());
        await node.StartAsync();
        await user.AssertEvaluatesAsync();

        Task<ProcessOutcome> StatusAsync(string[] runner)
        {
            string[] command = ["status", "--config", node.ConfigFile, "--override", $"listen={new Uri(node.Address).Authority}"];
            return ChildProcess.RunAsync("setpriv", [.. runner, Programs.Custodian, .. command], node.Environment);
        }
    }

    [SmallDiskFact]
    public async Task Commands_OfANodeOnAFullOrReadOnlyDisk_NameThatCause()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(2048);
        await using Realm realm = await Realm.StartAsync(1, prepare: node => node.MoveData(disk.Folder));
        realm.Expected.Add("is full");
        NodeProcess node = realm.Nodes[0];
        string[][] commands =
        [
            ["serve"],
            ["verify"],
            ["backup", "--to", realm.NewFile("backup.db")],
            ["keys", "rotate", "--purpose", "seal"],
        ];

        disk.Fill();
        Expect.Says($"the disk of {disk.Folder} is full", Expect.ExitCode(5, await node.RunAsync("doctor")));
        Expect.Says($"the disk of {disk.Folder} is full", await node.StatusAsync());
        disk.MakeRoom();
        Expect.Success(await node.StopAsync());
        disk.Fill();
        await AllSayAsync("is full");
        disk.MakeRoom();
        await node.StartAsync();
        Expect.Success(await node.StopAsync());
        await disk.SetReadOnlyAsync(true);
        await AllSayAsync("is read-only");

        async Task AllSayAsync(string cause)
        {
            foreach (string[] command in commands)
            {
                Expect.Says($"the disk of {disk.Folder} {cause}", Expect.ExitCode(1, await node.RunAsync(command)));
            }
        }
    }

    [SmallDiskFact]
    public async Task Backup_ToAFullDisk_BlamesThatDiskAndNotTheDatabases()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(64);
        await using Realm realm = await Realm.CreateAsync(1);

        ProcessOutcome backup = await realm.Nodes[0].RunAsync("backup", "--to", Path.Combine(disk.Folder, "backup.db"));

        Expect.Says($"the disk of {disk.Folder} is full", Expect.ExitCode(1, backup));
    }

    [FailingDiskFact]
    public async Task Serve_AfterAnErrorHasMadeTheDiskReadOnly_NamesThatCause()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        realm.Nodes[0].MoveData(disk.Folder);

        await disk.FailAsync();

        Expect.Says("is read-only", Expect.ExitCode(1, await realm.Nodes[0].RunAsync("serve")));
        Expect.Says("is read-only", await realm.Nodes[0].RunAsync("doctor"));
    }

    [FailingDiskFact]
    public async Task Vault_WithoutInodes_NamesThatCause()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null, settings =>
            settings["data"] = disk["data"]
        );
        await vault.StartAsync();
        Vault.VaultClient device = await vault.OpenAsync(new Vault.MemoryVaultStore());

        disk.UseUpInodes();
        await Assert.ThrowsAsync<Vault.VaultException>(() => WitnessedVault.PutAsync(device, "passport"));
        await vault.Process.Output.UntilAsync(log => log.Contains("cannot be read or written", StringComparison.Ordinal));
        Assert.Contains("has no free inodes", vault.Process.Output.SoFar, StringComparison.Ordinal);
        ProcessOutcome status = await vault.RunAsync("status", "--override", $"listen={new Uri(vault.Address).Authority}");
        await vault.StopAsync();
        disk.UseUpInodes();

        Expect.Says("has no free inodes", Expect.ExitCode(5, status));
        Expect.Says("has no free inodes", Expect.ExitCode(1, await vault.RunAsync("serve")));
    }

    [Fact]
    public async Task Commands_WithAnEmptyFolderInPlaceOfTheData_AdviseMountingBeforeARestore()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        (string Database, Func<string[], Task<ProcessOutcome>> Run)[] servers =
        [
            (realm.Nodes[0].DatabaseFile, realm.Nodes[0].RunAsync),
            (vault.DatabaseFile, vault.RunAsync),
        ];
        foreach ((string database, Func<string[], Task<ProcessOutcome>> run) in servers)
        {
            string data = Path.GetDirectoryName(database)!;
            Directory.Delete(data, recursive: true);
            Directory.CreateDirectory(data);

            foreach (
                string[] command in (string[][])
                    [
                        ["serve"],
                        ["verify"],
                        ["backup", "--to", realm.NewFile("backup")],
                    ]
            )
            {
                Expect.Says($"{data} is mounted; only if its data is lost, restore", Expect.ExitCode(1, await run(command)));
            }

            // A vault's doctor also measures the disk, which may be slow here.
            ProcessOutcome doctor = await run(["doctor"]);
            Assert.Matches($"(?s)weaker +a database.*{data} is mounted", doctor.Output);
            Assert.True(doctor.ExitCode == 0 || doctor.Output.Contains("UNFIT   syncs", StringComparison.Ordinal), doctor.All);
        }
    }
}
