namespace Custodian.EndToEnd.Tests.Node;

/// <summary>If other nodes witness a node's audit log, the node notices that its database was put back.</summary>
[Collection(WitnessedNodes.Collection)]
public sealed class WitnessTests(WitnessedNodes nodes, ITestOutputHelper output)
{
    private Realm Realm => nodes.Realm;

    /// <summary>ResidualRisk_WholeOlderDatabasePutBackAsFiles_GivesItsAttemptsBackUnnoticed shows the same without witnesses.</summary>
    [Fact]
    [Trait("Stage", "endtoend-restores")]
    public Task Database_PutBackUnderAStoppedNode_IsNoticedBeforeItEvaluates() => AssertNoticedAsync(Realm.Nodes[0], async (node, older) =>
        {
            Expect.Success(await node.StopAsync());
            File.Copy(older, node.DatabaseFile, overwrite: true);
            await node.StartAsync();
        });

    [Fact]
    public Task Database_PutBackUnderARunningNode_IsNoticedWithinSeconds() => AssertNoticedAsync(Realm.Nodes[1], (node, older) =>
        {
            WitnessedNodes.CopyDatabase(older, node.DatabaseFile);
            return Task.CompletedTask;
        });

    [Fact]
    [Trait("Stage", "endtoend-restores")]
    public async Task History_OfALogThatItsPeersDidNotSign_NamesTheNode()
    {
        (string subject, NodeProcess alone) = (Realm.NewSubject(), Realm.Nodes[2]);
        Expect.Success(await Realm.CustodyAsync(subject, "four words make sense", "enroll", "--key", Realm.NewKey()));
        await UntilWitnessedAsync(subject, [.. Realm.Nodes]);

        Expect.Success(await alone.StopAsync());
        string witnessed = await File.ReadAllTextAsync(alone.ConfigFile);
        alone.Reconfigure(settings => settings.Remove("witness"));
        await alone.StartAsync();

        await UntilWitnessedAsync(subject, Realm.Nodes[0], Realm.Nodes[1]);
        Expect.Says(
            $"{alone.NodeId}: the other custodians have not signed this log",
            Expect.Success(await Realm.CustodyAsync(subject, null, "history"))
        );
        Expect.Success(await alone.StopAsync());
        await File.WriteAllTextAsync(alone.ConfigFile, witnessed);
        await alone.StartAsync();
        await WitnessedNodes.ReadyAsync(alone);
    }

    /// <summary>
    /// The older audit key must keep signing until the peers' operators have the new one. So it cannot be destroyed before.
    /// </summary>
    [Fact]
    [Trait("Stage", "endtoend-restores")]
    public async Task Retire_AuditKeyOfAWitnessedNode_WaitsUntilMostPeersKnowTheNextOne()
    {
        NodeProcess node = Realm.Nodes[2];
        string[] retire = ["keys", "retire", "--purpose", "audit", "--version", "1", "--yes"];
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "audit"));
        using SoloUser user = await SoloUser.EnrolAsync(Realm, node);
        await WitnessedNodes.WitnessedAsync(node, Realm.Nodes[0], Realm.Nodes[1]);
        Expect.Says("have not yet accepted a checkpoint", Expect.ExitCode(1, await node.RunAsync(retire)));

        await WitnessedNodes.ExchangeKeysAsync(Realm, node);

        await WitnessedNodes.UntilAsync(async () => (await node.RunAsync(retire)).ExitCode == 0, () => "the older key is still needed");
        await user.AssertRecoversAsync();
        await WitnessedNodes.WitnessedAsync(node, Realm.Nodes[0], Realm.Nodes[1]);
    }

    /// <summary>Waits until a user's history says that the logs of just these nodes are signed by the others.</summary>
    private Task UntilWitnessedAsync(string subject, params NodeProcess[] nodes)
    {
        string[] found = [];
        return WitnessedNodes.UntilAsync(
            async () =>
            {
                ProcessOutcome history = Expect.Success(await Realm.CustodyAsync(subject, null, "history", "--json"));
                found = [.. JsonNode.Parse(history.Output)!["witnessed"]!.AsArray().Select(node => (string)node!)];
                return found.SequenceEqual(nodes.Select(node => node.NodeId));
            },
            () => $"witnessed are {string.Join(", ", found)}"
        );
    }

    /// <summary>
    /// Puts an older database back. The node must refuse Evaluate until its operator accepts the loss. After that, each record has one
    /// attempt. The long run does this up to a hundred times, and prints how soon the node noticed it.
    /// </summary>
    private async Task AssertNoticedAsync(NodeProcess node, Func<NodeProcess, string, Task> putBackAsync)
    {
        using SoloUser user = await SoloUser.EnrolAsync(Realm, node);
        string older = Realm.NewFile("older.db");
        List<double> seconds = [];
        foreach (int _ in Effort.Rounds(1, 100))
        {
            WitnessedNodes.CopyDatabase(node.DatabaseFile, older);
            await WitnessedNodes.ReadyAsync(node);
            await user.Record.EvaluateAsync(user.Record.NewAttempt());
            await user.Record.EvaluateAsync(user.Record.NewAttempt());
            await WitnessedNodes.WitnessedAsync(node, [.. Realm.Nodes.Where(peer => peer != node)]);

            await putBackAsync(node, older);
            long begun = TimeProvider.System.GetTimestamp();
            await WitnessedNodes.UntilBehindAsync(node);
            seconds.Add(TimeProvider.System.GetElapsedTime(begun).TotalSeconds);

            Assert.Equal("STORAGE_UNAVAILABLE", (await WireRefusal.OfAsync(user.Record.EvaluateAsync(user.Record.NewAttempt()))).Reason);
            await WitnessedNodes.AcceptAsync(node);
            Assert.Equal(9U, (await user.Record.StatusAsync()).AttemptsUsed);
            await user.AssertRecoversAsync();
        }

        seconds.Sort();
        string quantiles = string.Join(
            ", ",
            new[] { 10, 50, 90, 100 }.Select(p => $"{p} %: {seconds[(seconds.Count - 1) * p / 100]:0.0} s")
        );
        output.WriteLine($"noticed {seconds.Count} times; {quantiles}");
    }
}
