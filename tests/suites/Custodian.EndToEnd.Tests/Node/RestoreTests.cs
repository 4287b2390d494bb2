using Custodian.Protocol.Wire;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>A node is lost and continues from its backup on a new machine with the same HSM keys.</summary>
[Trait("Stage", "endtoend-restores")]
public sealed class RestoreTests
{
    private const int Accounts = 6;

    [Fact]
    public async Task Restore_BackupTakenUnderLoadOntoANewMachine_EveryAccountRecoversWithOneAttemptUntilItsConfirm()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        List<SoloUser> users = [];
        try
        {
            for (int i = 0; i < Accounts; i++)
            {
                users.Add(await SoloUser.EnrolAsync(realm, node));
            }

            SoloUser deleted = users[0];
            await deleted.Record.DeleteAsync(RecordState.Active);
            string backup = realm.NewFile("backup.db");
            using var stop = new CancellationTokenSource();
            Task load = LoadAsync(realm, node, stop.Token);
            ProcessOutcome made = await node.RunAsync("backup", "--to", backup);
            await stop.CancelAsync();
            await load;
            Expect.Success(made);
            await users[1].Record.EvaluateAsync(users[1].Record.NewAttempt());
            await node.KillAsync();

            await using NodeProcess fresh = NewMachine(realm, node);
            Expect.Success(await fresh.RestoreAsync(backup));
            await fresh.StartAsync();
            await AllRecoverOnceAsync(fresh, users.Skip(1));
            using RawCaller gone = deleted.CallerAt(fresh);
            Assert.Equal(
                "RECORD_DESTROYED",
                (await WireRefusal.OfAsync(deleted.Record.Through(gone).EvaluateAsync(deleted.Record.NewAttempt()))).Reason
            );
            JsonNode status = JsonNode.Parse(Expect.Success(await fresh.StatusAsync("--json")).Output)!;
            Assert.Equal("ready", (string?)status["serving"]);
            Assert.NotNull((string?)status["restored"]!["copied_at"]);
            Assert.NotNull((string?)status["restored"]!["accepted_at"]);
            Expect.Success(await fresh.RunAsync("verify", "--hsm"));
        }
        finally
        {
            users.ForEach(u => u.Dispose());
        }
    }

    [Fact]
    public async Task Restore_OverTheDatabaseThatIsThere_KeepsItAndRevivesNothingThatItKnowsToBeDestroyed()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser stays = await SoloUser.EnrolAsync(realm, node);
        using SoloUser leaves = await SoloUser.EnrolAsync(realm, node);
        string backup = realm.NewFile("backup.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        await leaves.Record.DeleteAsync(RecordState.Active);

        Expect.Says("is there already and stays as it is", Expect.ExitCode(1, await node.RunAsync("restore", "--from", backup)));
        ProcessOutcome serving = await node.RunAsync("restore", "--from", backup, "--replace");
        Expect.Says("stop the node", Expect.ExitCode(2, serving));
        Assert.Equal(RecordState.Active, (await stays.Record.StatusAsync()).State);
        Expect.Success(await node.StopAsync());
        ProcessOutcome outcome = Expect.Success(await node.RestoreAsync(backup, "--replace"));
        Expect.Says("1 records that were destroyed after the backup stay destroyed", outcome);
        string kept = Assert.Single(Directory.GetFiles(Path.GetDirectoryName(node.DatabaseFile)!, "custodian.db.before-*"));
        Expect.Success(await node.RunAsync("verify", "--file", kept));
        await node.StartAsync();

        await AllRecoverOnceAsync(node, [stays]);
        Assert.Equal("RECORD_DESTROYED", (await WireRefusal.OfAsync(leaves.Record.EvaluateAsync(leaves.Record.NewAttempt()))).Reason);
    }

    /// <summary>The steps of docs/operators/backup.md#damaged-audit-log.</summary>
    [Fact]
    public async Task Restore_OwnNewestDataWithADamagedLog_ServesAndIsWitnessedAgain()
    {
        await using Realm realm = await Realm.CreateAsync(2);
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add("the audit log has no new checkpoint");
        realm.Expected.Add(WitnessedNodes.Uncosigned);
        await WitnessedNodes.WitnessOneAnotherAsync(realm);
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await WitnessedNodes.WitnessedAsync(node, realm.Nodes[1]);
        Expect.Success(await node.StopAsync());
        await using (var connection = new SqliteConnection($"Data Source={node.DatabaseFile};Pooling=False"))
        {
            connection.Open();
            using SqliteCommand damage = connection.CreateCommand();
            damage.CommandText = "UPDATE audit SET entry = zeroblob(9) WHERE id = 1";
            Assert.Equal(1, damage.ExecuteNonQuery());
        }

        await node.StartAsync();
        await WitnessedNodes.UntilSaysAsync(node, "the audit log cannot be read or signed");
        Expect.Success(await node.StopAsync());
        string backup = realm.NewFile("damaged.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        Expect.ExitCode(5, await node.RunAsync("restore", "--from", backup, "--replace"));
        Expect.Success(await node.RestoreAsync(backup, "--replace", "--with-findings"));

        for (int start = 0; start < 2; start++)
        {
            await node.StartAsync();
            await WitnessedNodes.ReadyAsync(node);
            await AllRecoverOnceAsync(node, start == 0 ? [user] : []);
            await WitnessedNodes.WitnessedAsync(node, realm.Nodes[1]);
            Expect.Success(await node.StopAsync());
        }
    }

    /// <summary>
    /// The disk lost a page of the log, the first or the newest one, and there is no sound backup. The node refuses accounts whose newest
    /// entry is lost.
    /// </summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(-1)]
    public async Task Restore_PageOfTheLogLost_ServesTheOtherAccounts(int leaf)
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser early = await SoloUser.EnrolAsync(realm, node);
        using SoloUser late = await SoloUser.EnrolAsync(realm, node);
        for (int i = 0; i < 30; i++)
        {
            await late.AssertRecoversAsync();
        }

        Expect.Success(await node.StopAsync());

        LostPage.Clear(node.DatabaseFile, "audit", leaf);
        string backup = realm.NewFile("damaged.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));

        await using NodeProcess fresh = NewMachine(realm, node);
        Expect.Success(await fresh.RestoreAsync(backup, "--with-findings"));
        await fresh.StartAsync();
        await AllRecoverOnceAsync(fresh, leaf < 0 ? [early] : [late]);
    }

    /// <summary>The hashes of the log's blocks follow from its entries.</summary>
    [Fact]
    public async Task Restore_HashesOfTheLogLost_SignsTheLogAgainAndServes()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.StopAsync());
        LostPage.ClearFirst(node.DatabaseFile, "log_blocks");
        string backup = realm.NewFile("damaged.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));

        await using NodeProcess fresh = NewMachine(realm, node);
        ProcessOutcome restored = Expect.Success(await fresh.RestoreAsync(backup, "--with-findings"));
        Assert.DoesNotContain("stays damaged", restored.All, StringComparison.Ordinal);
        await fresh.StartAsync();
        await AllRecoverOnceAsync(fresh, [user]);
        await WitnessedNodes.ReadyAsync(fresh);
    }

    [Fact]
    public async Task Restore_WhatIsNoFitBackup_IsRefusedByNameAndPlacesNothing()
    {
        await using Realm realm = await Realm.StartAsync(2, threshold: 1);
        (NodeProcess node, NodeProcess other) = (realm.Nodes[0], realm.Nodes[1]);
        string backup = realm.NewFile("backup.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        string foreign = realm.NewFile("foreign.db");
        Expect.Success(await other.RunAsync("backup", "--to", foreign));
        string noise = realm.NewFile("noise.db");
        await File.WriteAllTextAsync(noise, new string('x', 20_000));
        await using NodeProcess fresh = NewMachine(realm, node);

        Expect.Says($"{foreign} is of node", Expect.ExitCode(1, await fresh.RunAsync("restore", "--from", foreign)));
        Expect.Says($"{noise} is not the database of a node", Expect.ExitCode(1, await fresh.RunAsync("restore", "--from", noise)));
        Expect.Says("there is no file", Expect.ExitCode(3, await fresh.RunAsync("restore", "--from", backup + "x")));
        Expect.Says("are forgotten", Expect.ExitCode(2, await fresh.RunAsync("restore", "--from", backup)));
        Expect.Says("are forgotten", Expect.ExitCode(2, await fresh.RunAsync("restore", "--from", backup, "--accept", "yes")));
        string otherToken = other.ChangeConfiguration(c =>
        {
            c["node_id"] = node.NodeId;
            c["data"] = Path.Combine(other.Folder, "elsewhere");
        });
        Expect.Says("does not open", Expect.ExitCode(1, await other.RunWithAsync(otherToken, "restore", "--from", backup)));
        Assert.Empty(Directory.GetFiles(Path.Combine(fresh.Folder, "data")));
    }

    /// <summary>A supervisor may start the node at any moment, even while its database is being replaced.</summary>
    [Fact]
    public async Task Restore_AtWork_NoNodeStartsAndNoOtherCommandMakesADatabase()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        string backup = realm.NewFile("backup.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        await using NodeProcess fresh = NewMachine(realm, node);
        Directory.CreateDirectory(DataOf(fresh));

        Expect.ExitCode(1, await ChildProcess.RunAsync("flock", ["--nonblock", DataOf(node), "true"]));
        await node.KillAsync();
        await using (await HoldAsync(node))
        await using (await HoldAsync(fresh))
        {
            Expect.Says("a 'custodian restore' is at work", Expect.ExitCode(1, await node.RunAsync("serve")));
            ProcessOutcome init = await fresh.RunAsync("init", "--reuse-keys");
            Expect.Says("another 'custodian init' or 'custodian restore' is at work", Expect.ExitCode(1, init));
            Expect.Says("another process uses", Expect.ExitCode(1, await fresh.RunAsync("restore", "--from", backup)));
        }

        await node.StartAsync();
        Assert.Empty(Directory.GetFiles(DataOf(fresh)));
    }

    private static string DataOf(NodeProcess node) => Path.GetDirectoryName(node.DatabaseFile)!;

    /// <summary>A process that locks the data folder as a restore does.</summary>
    private static async Task<ChildProcess> HoldAsync(NodeProcess node)
    {
        ChildProcess holder = ChildProcess.Start(
            "flock",
            ["--nonblock", "--no-fork", DataOf(node), "sh", "-c", "echo held; exec tail -f /dev/null"]
        );
        await holder.Output.UntilAsync(said => said.Contains("held", StringComparison.Ordinal));
        return holder;
    }

    /// <summary>A folder with a copy of the token that stands for another machine.</summary>
    private static NodeProcess NewMachine(Realm realm, NodeProcess node)
    {
        string folder = Directory.CreateDirectory(realm.NewFile("machine")).FullName;
        string tokens = Path.Combine(folder, "tokens");
        CopyFolder(Path.Combine(node.Folder, "tokens"), tokens);
        File.WriteAllText(
            Path.Combine(folder, "softhsm2.conf"),
            $"directories.tokendir = {tokens}\nobjectstore.backend = file\nlog.level = ERROR\n"
        );
        return node.MovedTo(folder);
    }

    private static void CopyFolder(string from, string to)
    {
        foreach (string file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    private static async Task AllRecoverOnceAsync(NodeProcess node, IEnumerable<SoloUser> users)
    {
        foreach (SoloUser user in users)
        {
            using RawCaller caller = user.CallerAt(node);
            SoloRecord there = user.Record.Through(caller);
            SoloRecord.Attempt attempt = there.NewAttempt();
            EvaluateResponse answer = await there.EvaluateAsync(attempt);
            Assert.Equal(user.Record.Mask, attempt.Blinded.MaskOf(answer.Evaluated));
            Assert.Equal("DELAYED", (await WireRefusal.OfAsync(there.EvaluateAsync(there.NewAttempt()))).Reason);
            Assert.Equal(10U, (await there.ConfirmAsync(attempt, answer.Sequence)).AttemptsRemaining);
        }
    }

    private static async Task LoadAsync(Realm realm, NodeProcess node, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            using SoloUser user = await SoloUser.EnrolAsync(realm, node);
            await user.Record.EvaluateAsync(user.Record.NewAttempt(), cancel: CancellationToken.None);
        }
    }
}
