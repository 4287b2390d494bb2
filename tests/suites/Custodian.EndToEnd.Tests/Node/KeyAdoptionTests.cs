using System.Globalization;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// The token has newer keys than the database lists, or somebody has edited the list. Nothing may be lost, and only the operator can accept
/// keys.
/// </summary>
[Trait("Stage", "endtoend-keys")]
public sealed class KeyAdoptionTests
{
    [Fact]
    public async Task Restore_BackupFromBeforeItsAuditKeyWasRetired_OpensAndServesOnceTheNewKeyIsAdopted()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        string backup = realm.NewFile("backup.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "audit"));
        await node.UsesAsync("custodian/audit/2");
        ProcessOutcome asked = Expect.ExitCode(2, await node.RunAsync("keys", "retire", "--purpose", "audit", "--version", "1"));
        Expect.Says("needs 'custodian keys adopt' before a node serves", asked);
        Expect.Success(await node.RunAsync("keys", "retire", "--purpose", "audit", "--version", "1", "--yes"));
        Expect.Success(await node.RunAsync("verify", "--hsm", "--file", backup));

        Expect.Success(await node.StopAsync());
        ProcessOutcome restored = Expect.Success(await node.RestoreAsync(backup, "--replace"));
        Expect.Says("before this node serves", restored);
        Expect.Says("custodian/audit/2: the database does not list it", restored);
        await AssertToldByAsync(node, "custodian/audit/1", findings: 0);
        Expect.Says("add --yes", Expect.ExitCode(2, await AdoptAsync(node, "audit", 2)));
        Expect.ExitCode(3, await AdoptAsync(node, "audit", 1, "--yes"));
        Expect.ExitCode(3, await AdoptAsync(node, "audit", 2, "--id", "00", "--yes"));
        Expect.Success(await AdoptAsync(node, "audit", 2, "--yes"));
        Expect.Says("is on the node's list already", Expect.ExitCode(1, await AdoptAsync(node, "audit", 2, "--yes")));

        await node.StartAsync();
        await user.AssertEvaluatesAsync();
        Assert.Equal(
            ["custodian/seal/1 newest", "custodian/wrap/1 newest", "custodian/audit/2 newest", "custodian/audit/1 retired"],
            await KeysAsync(node)
        );
        Expect.Success(await node.RunAsync("verify", "--hsm"));
    }

    [Fact]
    public async Task Restore_BackupFromBeforeARotation_UsesTheNewerKeyOnlyOnceAdopted()
    {
        await using Realm realm = await Realm.StartAsync(1);
        realm.Expected.Add("check the key custodian/seal/2");
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        string backup = realm.NewFile("backup.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "seal"));
        Expect.Success(await node.StopAsync());

        ProcessOutcome restored = Expect.Success(await node.RestoreAsync(backup, "--replace"));
        await node.StartAsync();
        ProcessOutcome doctor = Expect.Success(await node.RunAsync("doctor"));
        ProcessOutcome listed = Expect.Success(await node.RunAsync("keys", "list"));
        Assert.All([restored, doctor, listed], said =>
        {
            Expect.Says("custodian/seal/2: the database does not list it", said);
            Expect.Says("leave it where it is", said);
            Assert.DoesNotContain("remove it", said.All, StringComparison.Ordinal);
        });
        Assert.Equal(
            ["custodian/seal/2 unlisted", "custodian/seal/1 newest", "custodian/wrap/1 newest", "custodian/audit/1 newest"],
            await KeysAsync(node)
        );
        await user.AssertEvaluatesAsync();

        Expect.Success(await AdoptAsync(node, "seal", 2, "--yes"));
        await node.UsesAsync("custodian/seal/2");
        using SoloUser later = await SoloUser.EnrolAsync(realm, node);
        await later.AssertEvaluatesAsync();
        Expect.Says("custodian/seal/3", Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "seal")));
        Assert.Equal(
            1,
            (long)(await ListAsync(node))["keys"]!.AsArray().Single(k => (string?)k!["label"] == "custodian/seal/2")!["records"]!
        );
        Expect.Success(await node.RunAsync("verify", "--hsm"));
    }

    public static TheoryData<string> Edits => [.. Effort.Some("UPDATE key_list SET mac = zeroblob(32)", "DELETE FROM key_list")];

    [Theory]
    [MemberData(nameof(Edits))]
    public async Task KeyList_EditedWhileTheNodeWasStopped_NodeRefusesToStartAndCommandsSayWhy(string sql)
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.StopAsync());
        Execute(node, sql);

        await AssertToldByAsync(node, "key_list", findings: 1);
        Expect.Says("key_list", Expect.ExitCode(1, await node.RunAsync("keys", "rotate", "--purpose", "seal")));
        Expect.Says("key_list", Expect.ExitCode(1, await node.RunAsync("keys", "reseal")));
        Expect.Says("key_list", Expect.ExitCode(5, await node.RunAsync("keys", "retire", "--purpose", "seal", "--version", "1", "--yes")));
        foreach (string purpose in (string[])["audit", "seal", "wrap"])
        {
            Expect.Success(await AdoptAsync(node, purpose, 1, "--yes"));
        }

        await node.StartAsync();
        await user.AssertEvaluatesAsync();
        Expect.Success(await node.RunAsync("verify", "--hsm"));
    }

    [Fact]
    public async Task KeyLock_HeldByAnotherCommand_RestoreAndRotateAreRefusedAndBackupWaits()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        NodeProcess node = realm.Nodes[0];
        string backup = realm.NewFile("backup.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        byte[] before = await File.ReadAllBytesAsync(node.DatabaseFile);
        string copy = realm.NewFile("copy.db");
        ChildProcess waiting;
        using (new FileStream(Path.Combine(node.Folder, "data", "keys.lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None))
        {
            ProcessOutcome held = Expect.ExitCode(1, await node.RunAsync("restore", "--from", backup, "--replace"));
            Expect.Says("another 'custodian keys', 'custodian restore' or 'custodian backup' is running", held);
            Expect.ExitCode(1, await node.RunAsync("keys", "rotate", "--purpose", "seal"));
            waiting = ChildProcess.Start(Programs.Custodian, ["backup", "--to", copy, "--config", node.ConfigFile], node.Environment);
            await waiting.Error.UntilAsync(said => said.Contains("waiting for the end of a 'custodian keys'", StringComparison.Ordinal));
            Assert.False(File.Exists(copy));
        }

        await using (waiting)
        {
            Expect.Says(copy, Expect.Success(await waiting.WaitAsync()));
        }

        Assert.Equal(before, await File.ReadAllBytesAsync(node.DatabaseFile));
        Expect.Success(await node.RestoreAsync(backup, "--replace"));
    }

    [Fact]
    public async Task Init_ReuseKeysOfWhichFirstVersionsWereRetired_ListsThoseThereAre()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        foreach (string purpose in (string[])["wrap", "audit"])
        {
            Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", purpose));
            await node.UsesAsync($"custodian/{purpose}/2");
        }

        Expect.Success(await node.RunAsync("keys", "retire", "--purpose", "audit", "--version", "1", "--yes"));
        await node.StopAsync();
        Directory.Move(Path.Combine(node.Folder, "data"), Path.Combine(node.Folder, "data.lost"));

        Expect.Says("custodian/wrap/2", Expect.Success(await node.RunAsync("init", "--reuse-keys")));
        await node.StartAsync();

        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await user.AssertEvaluatesAsync();
        Assert.Equal(
            ["custodian/seal/1 newest", "custodian/wrap/2 newest", "custodian/wrap/1 kept", "custodian/audit/2 newest"],
            await KeysAsync(node)
        );
    }

    /// <summary>Checks that the node does not start, and that every command that can show the reason does so.</summary>
    private static async Task AssertToldByAsync(NodeProcess node, string what, int findings)
    {
        Expect.Says(what, Expect.ExitCode(1, await node.RunAsync("serve")));
        Expect.Says(what, Expect.ExitCode(4, await node.RunAsync("status")));
        Expect.Says(what, Expect.ExitCode(1, await node.RunAsync("keys", "list")));
        Expect.Says(what, Expect.ExitCode(5, await node.RunAsync("doctor")));
        JsonNode verified = JsonNode.Parse(
            Expect.ExitCode(findings == 0 ? 0 : 5, await node.RunAsync("verify", "--hsm", "--json")).Output
        )!;
        Assert.Equal((findings, 1), ((int)verified["finding_count"]!, (int)verified["sealed_parts_opened"]!));
        Assert.All(verified["findings"]!.AsArray(), f => Assert.Equal(what, (string?)f!["record"]));
    }

    private static Task<ProcessOutcome> AdoptAsync(NodeProcess node, string purpose, int version, params string[] rest) =>
        node.RunAsync(["keys", "adopt", "--purpose", purpose, "--version", version.ToString(CultureInfo.InvariantCulture), .. rest]);

    private static async Task<JsonNode> ListAsync(NodeProcess node) =>
        JsonNode.Parse(Expect.Success(await node.RunAsync("keys", "list", "--json")).Output)!;

    private static async Task<IEnumerable<string>> KeysAsync(NodeProcess node) =>
        (await ListAsync(node))["keys"]!.AsArray().Select(k => $"{(string?)k!["label"]} {(string?)k["state"]}");

    private static void Execute(NodeProcess node, string sql)
    {
        using SqliteConnection connection = Database.Open(node.DatabaseFile);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        Assert.Equal(1, command.ExecuteNonQuery());
    }
}
