using Custodian.EndToEnd.Tests.Node;
using Custodian.Hsm;
using Custodian.Hsm.Pkcs11.Keys;
using Custodian.Vault;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Disks;

/// <summary>The disk loses writes, and only a sync reports that. Each test mounts the disk again before it looks at the result.</summary>
[Trait("Stage", "endtoend-disks")]
public sealed class FailedSyncTests
{
    private const int CannotWrite = 9;

    [FailingDiskFact]
    public async Task Recover_ToAStickWhoseBlocksFail_FailsAndKeepsTheFormerFile()
    {
        await using FailingDisk stick = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.StartAsync(2);
        await realm.EnrolAnnaAsync();
        await File.WriteAllTextAsync(stick["former.pem"], "the former key");
        await stick.FailFreeBlocksAsync();

        ProcessOutcome toFile = await realm.CustodyAsync("anna", DiskSteps.Secret, "recover", stick["key.pem"]);
        ProcessOutcome forced = await realm.CustodyAsync("anna", DiskSteps.Secret, "recover", stick["former.pem"], "--force");
        ProcessOutcome redirected = await realm.CustodyThroughAsync(["sh", "-c", "exec \"$@\" >\"$0\"", stick["out"]], "recover", "-");

        await stick.RepairAsync();
        Assert.All([toFile, forced, redirected], outcome =>
            Expect.Says("the disk failed to store it", Expect.ExitCode(CannotWrite, outcome))
        );
        Assert.False(File.Exists(stick["key.pem"]));
        Assert.Equal("the former key", await File.ReadAllTextAsync(stick["former.pem"]));
    }

    [FailingDiskFact]
    public async Task Recover_OnlyTheFoldersSyncFails_FailsAndKeepsTheNewFile()
    {
        await using FailingDisk stick = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.StartAsync(2);
        byte[] key = await realm.EnrolAnnaAsync();

        ProcessOutcome outcome = await realm.CustodyThroughAsync([.. Inject("EIO"), "-P", stick.Folder], "recover", stick["key.pem"]);

        await stick.RepairAsync();
        Expect.Says("custody: a power cut may remove", Expect.ExitCode(CannotWrite, outcome));
        Assert.Equal(key, await File.ReadAllBytesAsync(stick["key.pem"]));
    }

    [FailingDiskFact]
    public async Task Recover_WhereNothingCanBeSynced_Succeeds()
    {
        await using FailingDisk stick = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.StartAsync(2);
        byte[] key = await realm.EnrolAnnaAsync();
        Directory.CreateDirectory(stick["box"], UnixFileMode.UserWrite | UnixFileMode.UserExecute);

        Expect.Success(await realm.CustodyThroughAsync(Inject("EINVAL"), "recover", stick["a"]));
        Expect.Success(await realm.CustodyThroughAsync(Inject("EOPNOTSUPP"), "recover", stick["b"]));
        Expect.Success(
            await realm.CustodyThroughAsync(["bash", "-c", "set -o pipefail; \"$@\" | cat >\"$0\"", stick["c"]], "recover", "-")
        );
        ProcessOutcome unread = await realm.CustodyThroughAsync(["setpriv", .. FailingDisk.AsOrdinaryUser], "recover", stick["box/d"]);

        Expect.Says("its folder could not be synced", Expect.Success(unread));
        Assert.All(["a", "b", "c", "box/d"], name => Assert.Equal(key, File.ReadAllBytes(stick[name])));
    }

    [FailingDiskFact]
    public async Task Save_FilesOfTheSdkOnBlocksThatFail_ThrowsOrLasts()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        (FileVaultStore store, Client.RefreshTokenFile token) = (new(disk["state"]), new(disk["token"]));
        store.Save("former");
        await token.WriteAsync("former", CancellationToken.None);
        await disk.FailFreeBlocksAsync();

        Assert.ThrowsAny<IOException>(() => store.Save("next"));

        // The provider no longer accepts the former token, so the new one takes its block.
        await token.WriteAsync("next", CancellationToken.None);

        await disk.RepairAsync();
        Assert.Equal(("former", "next"), (store.Load(), await token.ReadAsync(CancellationToken.None)));
    }

    [FailingDiskFact]
    public async Task Rotate_OnATpmNodeWhoseBlocksFail_FailsAndTheNodeStillServes()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(1, hsm: _ => TpmNode.On(tpm.Tcti) with { Init = ["--tpm", "--no-clone"] });
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.StopAsync());
        await disk.TakeAsync(Path.Combine(node.Folder, "data"));
        await disk.FailFreeBlocksAsync();

        ProcessOutcome rotated = await node.RunAsync("keys", "rotate", "--purpose", "seal");

        await disk.RepairAsync();
        await node.StartAsync();
        await user.AssertEvaluatesAsync();
        Expect.Says("the disk failed to store", Expect.ExitCode(1, rotated));
    }

    [FailingDiskFact]
    public async Task Rotate_WithSoftHsmOnBlocksThatFail_FailsAndTheTokenSurvives()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        await disk.TakeAsync(Path.Combine(realm.Nodes[0].Folder, "tokens"));
        await disk.FailFreeBlocksAsync();

        ProcessOutcome rotated = await realm.Nodes[0].RunAsync("keys", "rotate", "--purpose", "seal");

        await disk.RepairAsync();
        Expect.Says("failed to store a file", Expect.ExitCode(1, rotated));
        Expect.Success(await realm.Nodes[0].RunAsync("verify"));
    }

    [FailingDiskFact]
    public async Task Add_KeyOfSoftHsmOnBlocksThatFail_LeavesNoKeyToAdopt()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await File.WriteAllTextAsync(disk["former.object"], "a key");
        await disk.FailFreeBlocksAsync();

        Assert.Throws<HsmException>(() => new SoftHsmFolder(disk.Folder).Add(MakeKey));

        Assert.Equal([disk["former.object"]], Directory.GetFiles(disk.Folder));

        bool MakeKey()
        {
            File.WriteAllText(disk["new.object"], "another key");
            return true;
        }
    }

    [FailingDiskFact]
    public async Task Commands_ThatWriteToBlocksThatFail_AllFail()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        NodeProcess node = realm.Nodes[0];
        Array.ForEach(["vault/content", "vault/uploads", "vault/aside", "issuer"], name => Directory.CreateDirectory(disk[name]));
        await disk.TakeAsync(Path.Combine(node.Folder, "data"));
        await disk.FailFreeBlocksAsync();

        Expect.ExitCode(1, await node.RunAsync("backup", "--to", disk["backup.db"]));
        Expect.ExitCode(1, await node.RunAsync("doctor", "--make-proof", disk["proof.json"]));
        Expect.ExitCode(1, await node.RunAsync("account", "throttle", "--name", "0123456789abcdef"));
        Expect.ExitCode(1, await vault.RunAsync("backup", "--to", disk["vault"]));
        Expect.ExitCode(5, await vault.RunAsync("doctor", "--override", $"data={disk["vault"]}"));
        Expect.ExitCode(1, await vault.RunAsync("init", "--override", $"data={disk["vault"]}"));
        Expect.ExitCode(
            CannotWrite,
            await ChildProcess.RunAsync(Programs.Custody, ["dev-issuer", "--dir", disk["issuer"], "--issuer", realm.Issuer.Name])
        );

        await disk.RepairAsync();
        Expect.Success(await node.RunAsync("verify"));
    }

    [FailingDiskFact]
    public async Task Put_WhoseContentMeetsBlocksThatFail_IsConfirmedOnlyOnceItIsWrittenAgain()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await vault.StartAsync();
        string document = realm.NewKey(3_500_000);
        await disk.TakeAsync(Path.Combine(Path.GetDirectoryName(vault.DatabaseFile)!, "content"));
        await disk.TakeAsync(Path.Combine(Path.GetDirectoryName(vault.DatabaseFile)!, "uploads"));
        await disk.FailFreeBlocksAsync();

        ProcessOutcome whileFailing = await vault.CustodyAsync(realm, "put", document, "--name", "passport");
        disk.Heal();
        Expect.Success(await vault.CustodyAsync(realm, "put", document, "--name", "passport"));

        await disk.RepairAsync();
        Expect.ExitCode(5, whileFailing);
        Expect.Success(await vault.RunAsync("verify"));
        Expect.Success(await vault.CustodyAsync(realm, "get", "passport", "--out", disk["again"]));
        Assert.Equal(await File.ReadAllBytesAsync(document), await File.ReadAllBytesAsync(disk["again"]));
    }

    [FailingDiskFact]
    public async Task Deposit_WhileFreeBlocksFail_StopsTheNodeAndLosesNothingConfirmed()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await StartOnAsync(disk);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await disk.FailFreeBlocksAsync();

        await Assert.ThrowsAsync<RpcException>(() => SoloUser.EnrolAsync(realm, node));

        Expect.ExitCode(1, await node.Process.WaitAsync());
        await disk.RepairAsync();
        await node.StartAsync();
        await user.AssertEvaluatesAsync();
        Expect.Success(await node.RunAsync("verify"));
    }

    /// <summary>
    /// Beside a reader, such as a backup, a checkpoint copies some pages and does not sync them. If their write fails, SQLite's next
    /// checkpoint fails, and the one after it succeeds without them.
    /// </summary>
    [FailingDiskFact]
    public async Task Checkpoint_AfterPagesOfAnEarlierOneWereLost_StopsTheNodeAndLosesNothingConfirmed()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await StartOnAsync(disk);
        NodeProcess node = realm.Nodes[0];
        List<SoloUser> users = [];
        while (users.Count < 20)
        {
            users.Add(await SoloUser.EnrolAsync(realm, node));
        }

        using (
            SqliteConnection reader = Database.Open(disk["custodian.db"]),
                checkpointer = Database.Open(disk["custodian.db"])
        )
        {
            Execute(reader, "BEGIN; SELECT count(*) FROM accounts");
            await users[0].AssertRecoversAsync();
            await Eventually.HoldsAsync(() => LostGroundTests.IsLogSigned(disk["custodian.db"]));
            Execute(checkpointer, "PRAGMA wal_checkpoint(PASSIVE)");
            await disk.FailFreeBlocksAsync(isSynced: false);
            Expect.ExitCode(1, await ChildProcess.RunAsync("sync", [disk["custodian.db"]]));
            disk.Heal();
        }

        // SQLite remembers the copied pages as long as any process has the database open, such as a long 'verify'.
        using (SqliteConnection idle = Database.Open(disk["custodian.db"]))
        {
            Execute(idle, "SELECT count(*) FROM accounts");

            // A Delete is answered after a checkpoint.
            await Assert.ThrowsAsync<RpcException>(users[^1].DeleteAsync);
            Expect.ExitCode(1, await node.Process.WaitAsync());
            await node.StartAsync();
            Expect.Success(await node.StopAsync());
        }

        await disk.RepairAsync();
        await node.StartAsync();
        Expect.Success(await node.RunAsync("verify"));
        await Task.WhenAll(users[..^1].Select(user => user.AssertEvaluatesAsync()));
        users.ForEach(user => user.Dispose());

        static void Execute(SqliteConnection connection, string text)
        {
            using SqliteCommand command = connection.CreateCommand();
            command.CommandText = text;
            command.ExecuteNonQuery();
        }
    }

    /// <summary>The arguments with which strace lets every sync of a program fail.</summary>
    private static string[] Inject(string error) =>
        ["strace", "-f", "-o", "/dev/null", "-e", "trace=fsync", "-e", $"inject=fsync:error={error}"];

    private static async Task<Realm> StartOnAsync(FailingDisk disk)
    {
        Realm realm = await Realm.StartAsync(1, prepare: node => node.MoveData(disk.Folder));
        await realm.Nodes[0].UsesAsync("custodian/seal/1");
        Array.ForEach(
            ["the database failed", "could not write a change", "outcome is unknown", "write-ahead log", "checkpoint"],
            realm.Expected.Add
        );
        return realm;
    }
}
