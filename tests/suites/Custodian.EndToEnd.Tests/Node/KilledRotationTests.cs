namespace Custodian.EndToEnd.Tests.Node;

/// <summary><c>custodian keys rotate</c> is killed, and the operator runs the same command again.</summary>
[Trait("Stage", "endtoend-keys")]
public sealed class KilledRotationTests
{
    private const string NewPassphrase = "other words that the leaver never saw";
    private const string Passphrases = $"{TpmNode.Passphrase}\n{NewPassphrase}\n";
    private const string RunAgain = "was interrupted, run it again";

    /// <summary>The command is killed at the start of a system call. Without a call, it ends, but the operator does not see that.</summary>
    /// <param name="file">The file of that call, in the data folder; null for any.</param>
    /// <param name="number">Which of these calls it is.</param>
    /// <param name="warning">What <c>status</c> says until the command is repeated.</param>
    [ProgramTheory("strace")]
    [InlineData("rename", null, 1, null)]
    [InlineData("rename", null, 2, RunAgain)]
    [InlineData("fsync", "tpm-keys.json.new", 1, RunAgain)]
    [InlineData("pwrite64", "custodian.db-wal", 1, RunAgain)]
    [InlineData(null, null, 0, "is still on this machine")]
    public async Task Rotate_OnATpmKilledAtADurableStep_IsFinishedByTheSameCommand(string? call, string? file, int number, string? warning)
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(1, hsm: _ => TpmNode.On(tpm.Tcti));
        realm.Expected.Add("check the key custodian/wrap/2");
        NodeProcess node = realm.Nodes[0];
        string[] rotate = ["keys", "rotate", "--purpose", "wrap", "--new-passphrase", "--clone", node.TakeClone(realm), "--json"];
        using SoloUser older = await SoloUser.EnrolAsync(realm, node);

        ProcessOutcome first = await (
            call is null ? node.RunWithInputAsync(Passphrases, rotate) : KillAsync(node, rotate, call, file, number)
        );
        Expect.ExitCode(call is null ? 0 : 137, first);
        Expect.Says(warning ?? "wrap 1", Expect.Success(await node.StatusAsync()));
        JsonNode made = JsonNode.Parse(Expect.Success(await node.RunWithInputAsync(Passphrases, rotate)).Output)!;

        await node.UsesAsync((string)made["label"]!);
        using SoloUser newer = await SoloUser.EnrolAsync(realm, node);
        Assert.DoesNotContain(RunAgain, Expect.Success(await node.StatusAsync()).Output, StringComparison.Ordinal);
        string newest = Assert.Single(CloneFilesOf(node).GroupBy(NumberOf).MaxBy(same => same.Key)!);
        Assert.Equal(newest, (string?)made["clone_file"]);

        await node.StopAsync();
        await tpm.ToolAsync("clear");
        Expect.Success(await node.RunWithInputAsync(NewPassphrase, "keys", "import", "--clone", newest));
        await node.StartAsync();
        await older.AssertEvaluatesAsync();
        await newer.AssertEvaluatesAsync();
    }

    /// <summary>A token and KMS have one step of their own, which makes the key. The node lists the key afterwards.</summary>
    [ProgramFact("strace")]
    public async Task Rotate_OnATokenKilledBeforeTheKeyIsListed_IsFinishedByTheSameCommand()
    {
        await using Realm realm = await Realm.StartAsync(1);
        realm.Expected.Add("check the key custodian/wrap/2");
        NodeProcess node = realm.Nodes[0];
        string[] rotate = ["keys", "rotate", "--purpose", "wrap"];

        Expect.ExitCode(137, await KillAsync(node, rotate, "pwrite64", "custodian.db-wal", 1));
        Expect.Says(RunAgain, Expect.Success(await node.StatusAsync()));
        Expect.Success(await node.RunAsync(rotate));

        await node.UsesAsync("custodian/wrap/3");
        Assert.DoesNotContain(RunAgain, Expect.Success(await node.StatusAsync()).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restore_WithTheWrongOfTwoCloneFilesOfOneNumber_FailsEveryCheckUntilTheOtherIsImported()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(1, hsm: _ => TpmNode.On(tpm.Tcti));
        Array.ForEach(["custodian/wrap/2", "is a copy"], realm.Expected.Add);
        NodeProcess node = realm.Nodes[0];
        (string first, string backup, string data) = (node.TakeClone(realm), realm.NewFile("backup.db"), DataOf(node));

        // A folder stops the rotation after its clone file. Version 1.5 did not note the number of that file.
        DirectoryInfo obstacle = Directory.CreateDirectory(Path.Combine(data, "tpm-keys.json.new"));
        Expect.ExitCode(1, await node.KeysAsync(first, "rotate", "--purpose", "wrap"));
        obstacle.Delete();
        File.Delete(Path.Combine(data, "tpm-generation"));
        string wrong = node.TakeClone(realm);
        Expect.Success(await node.KeysAsync(first, "rotate", "--purpose", "wrap"));
        string right = node.TakeClone(realm);
        await node.UsesAsync("custodian/wrap/2");
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        await node.StopAsync();
        await tpm.ToolAsync("clear");
        Directory.Delete(data, recursive: true);

        Expect.Success(await node.KeysAsync(wrong, "import"));
        Expect.Says("the database lists another key", Expect.ExitCode(5, await node.RunAsync("restore", "--from", backup)));
        Expect.Success(await node.RestoreAsync(backup, "--with-findings"));
        await node.StartAsync(MetricsPage.Setting);
        await MetricsPage.UntilAsync(node, page => page["custodian_keys_unusable"] == 1);
        Expect.Says("recoveries of 1 record fail", Expect.ExitCode(5, await node.StatusAsync()));
        Expect.Says("recoveries of 1 record fail", Expect.ExitCode(5, await node.RunAsync("doctor")));
        Expect.Says("the database lists another key", Expect.ExitCode(1, await node.RunAsync("keys", "list")));
        await node.StopAsync();

        Expect.Says("move tpm-keys.json away", Expect.ExitCode(1, await node.KeysAsync(right, "import")));
        File.Move(Path.Combine(data, "tpm-keys.json"), realm.NewFile("tpm-keys.json"));
        Expect.Success(await node.KeysAsync(right, "import"));
        await node.StartAsync();
        Expect.Success(await node.StatusAsync());
        await user.AssertEvaluatesAsync();
    }

    private static Task<ProcessOutcome> KillAsync(NodeProcess node, string[] command, string call, string? file, int number)
    {
        string[] only = file is null ? [] : ["-P", Path.Combine(DataOf(node), file)];
        string[] kill = ["-f", .. only, "-e", $"trace={call}", "-e", $"inject={call}:signal=KILL:when={number}", "-o", "/dev/null"];
        return ChildProcess.RunAsync(
            "strace",
            [.. kill, Programs.Custodian, .. command, "--config", node.ConfigFile],
            node.Environment,
            Passphrases
        );
    }

    private static string DataOf(NodeProcess node) => Path.Combine(node.Folder, "data");

    private static string[] CloneFilesOf(NodeProcess node) => Directory.GetFiles(DataOf(node), "tpm-clone-*");

    private static string NumberOf(string clone) => Path.GetFileName(clone).Split('-')[3];
}
