using Custodian.Vault;

namespace Custodian.EndToEnd.Tests.Disks;

/// <summary>The power fails right after a command has succeeded. Its result must be there afterwards.</summary>
[Trait("Stage", "endtoend-disks")]
public sealed class PowerCutTests
{
    /// <summary>A series of backups needs 1.5 GB of free space.</summary>
    private const int Mebibytes = 2048;

    [FailingDiskFact]
    public async Task Commands_OfANodeOnSoftHsm_KeepTheirResults()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync(Mebibytes);
        await using Realm realm = await Realm.CreateAsync(1);
        NodeProcess node = realm.Nodes[0];
        await disk.TakeAsync(Path.Combine(node.Folder, "tokens"));
        node.Reconfigure(settings => (settings["data"], settings["hsm"]!["token"]) = (disk["var/lib/node"], "new"));

        await DoAsync("init", "--make-token");
        await DoAsync("keys", "rotate", "--purpose", "seal");
        await DoAsync("account", "throttle", "--name", "0123456789abcdef");
        await DoAsync("doctor", "--make-proof", disk["proof.json"]);
        await DoAsync("doctor", "--check-proof", disk["proof.json"]);
        await DoAsync("backup", "--to", disk["backups/node"], "--keep", "2");
        Assert.NotNull(JsonNode.Parse((await node.StatusAsync("--json")).Output)!["last_backup"]);
        Expect.Success(await node.RestoreAsync(disk["backups/node/newest"], "--replace"));
        await disk.CutPowerAsync();

        ProcessOutcome status = await node.StatusAsync();
        Assert.All(["keys      seal 2", "throttled 0123456789abcdef", "accepted at"], text => Expect.Says(text, status));
        await DoAsync("verify", "--hsm");

        async Task DoAsync(params string[] command)
        {
            Expect.Success(await node.RunAsync(command));
            await disk.CutPowerAsync();
        }
    }

    [FailingDiskFact]
    public async Task Commands_OfAVaultAndItsUser_KeepTheirResults()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync(Mebibytes);
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null, settings =>
            settings["data"] = disk["var/vault"]
        );
        await disk.CutPowerAsync();
        await vault.StartAsync();
        string document = realm.NewKey();
        Expect.Success(await vault.CustodyAsync(realm, "put", document, "--name", "passport"));
        await vault.Process.KillAsync();
        await disk.CutPowerAsync();

        await SurvivesAsync(vault.RunAsync("backup", "--to", disk["backups/vault"], "--keep", "2"));
        Directory.Delete(disk["var"], recursive: true);
        await SurvivesAsync(vault.RunAsync("restore", "--from", disk["backups/vault/newest"]));
        await vault.StartAsync();
        await using FailingDisk stick = await FailingDisk.MakeAsync();
        Expect.Success(await vault.CustodyAsync(realm, "export", stick["new/export"], "--restored"));
        await stick.CutPowerAsync();

        Assert.True(File.Exists(stick["new/export/list.json"]));
        Assert.Equal(
            await File.ReadAllBytesAsync(document),
            await File.ReadAllBytesAsync(Directory.GetFiles(stick["new/export/attributes"])[0])
        );

        async Task SurvivesAsync(Task<ProcessOutcome> command)
        {
            Expect.Success(await command);
            await disk.CutPowerAsync();
        }
    }

    [FailingDiskFact]
    public async Task Commands_OfCustody_KeepTheirResults()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.StartAsync(2);
        byte[] key = await realm.EnrolAnnaAsync();

        await SurvivesAsync(realm.CustodyAsync("anna", DiskSteps.Secret, "recover", disk["key.pem"]));
        await SurvivesAsync(realm.CustodyThroughAsync(["sh", "-c", "exec \"$@\" >\"$0\"", disk["redirected.pem"]], "recover", "-"));
        await SurvivesAsync(
            ChildProcess.RunAsync(Programs.Custody, ["dev-issuer", "--dir", disk["new/issuer"], "--issuer", realm.Issuer.Name])
        );

        Assert.All(["key.pem", "redirected.pem"], name => Assert.Equal(key, File.ReadAllBytes(disk[name])));
        Assert.NotEmpty(JsonNode.Parse(await File.ReadAllTextAsync(disk["new/issuer/jwks.json"]))!["keys"]!.AsArray());

        async Task SurvivesAsync(Task<ProcessOutcome> command)
        {
            Expect.Success(await command);
            await disk.CutPowerAsync();
        }
    }

    [FailingDiskFact]
    public async Task Files_OfTheSdk_KeepWhatWasWrittenOrRemoved()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        (FileVaultStore store, Client.RefreshTokenFile token) = (new(disk["state"]), new(disk["token"]));

        store.Save("state");
        await disk.CutPowerAsync();
        await token.WriteAsync("token", CancellationToken.None);
        await disk.CutPowerAsync();
        string? written = await token.ReadAsync(CancellationToken.None);
        await token.WriteAsync(null, CancellationToken.None);
        await disk.CutPowerAsync();

        Assert.Equal(("state", "token", null), (store.Load(), written, await token.ReadAsync(CancellationToken.None)));
    }
}
