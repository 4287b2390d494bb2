namespace Custodian.EndToEnd.Tests.Node;

/// <summary>One node evaluates in memory, the others in the HSM. Clients notice no difference, but the operator is told.</summary>
[Trait("Stage", "endtoend-node")]
public sealed class ModeTests
{
    [Fact]
    public async Task Node_ThatEvaluatesInMemory_EnrolsAndRecoversAmongOthersAndSaysSo()
    {
        await using Realm realm = await Realm.StartAsync(3, init: number => number == 1 ? ["--evaluate-in-memory"] : []);
        (NodeProcess memory, NodeProcess hsm) = (realm.Nodes[0], realm.Nodes[1]);
        string keyFile = realm.NewKey();
        byte[] key = await File.ReadAllBytesAsync(keyFile);
        await realm.EnrolAsync("alice", "right secret", keyFile);

        // Two of three nodes are left, and the threshold is two. So the recovery needs the first node.
        await realm.Nodes[2].KillAsync();
        Assert.Equal(key, await RecoverAsync(realm));

        Expect.Says("evaluates in memory: anybody who reads the memory", Expect.Success(await memory.StatusAsync()));
        Expect.Says("evaluates in the HSM, which records' keys leave only wrapped", Expect.Success(await hsm.StatusAsync()));
        Assert.Equal("memory", Parse(Expect.Success(await memory.StatusAsync("--json")))["evaluation"]!.ToString());
        Assert.Equal("hsm", Parse(Expect.Success(await hsm.StatusAsync("--json")))["evaluation"]!.ToString());

        await memory.StopAsync();
        await memory.StartAsync();
        Assert.Equal(key, await RecoverAsync(realm));
        Expect.Says("the HSM opened 1 sealed parts", Expect.Success(await memory.RunAsync("verify", "--hsm")));
    }

    [Fact]
    public async Task Doctor_OfANodeThatEvaluatesInMemory_LooksAtThatAndTellsItsClone()
    {
        await using Realm realm = await Realm.StartAsync(1, init: _ => ["--evaluate-in-memory"]);
        NodeProcess node = realm.Nodes[0];
        string proof = realm.NewFile("proof.json");

        ProcessOutcome said = Expect.Success(await node.RunAsync("doctor"));
        Expect.Success(await node.RunAsync("doctor", "--make-proof", proof));
        JsonNode clone = Parse(Expect.Success(await node.RunAsync("doctor", "--json", "--check-proof", proof)));

        Expect.Says("weaker   a place where records' keys are evaluated", said);
        Expect.Says("not needed: this node evaluates in memory", said);
        Expect.Says("custodian/seal/1, custodian/audit/1", said);
        Assert.Equal("memory", clone["evaluation"]!.ToString());
        Assert.Equal(
            ["the same seal key", "the same seal key", "the same audit key"],
            clone["parts"]!.AsArray().TakeLast(3).Select(part => part!["found"]!.ToString())
        );
    }

    [Fact]
    public async Task Restore_OfANodeThatEvaluatesInMemory_EvaluatesInMemoryAgain()
    {
        await using Realm realm = await Realm.StartAsync(1, threshold: 1, init: _ => ["--evaluate-in-memory"]);
        NodeProcess node = realm.Nodes[0];
        string keyFile = realm.NewKey();
        await realm.EnrolAsync("alice", "right secret", keyFile);
        string backup = realm.NewFile("backup.db");
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        await node.StopAsync();
        File.Delete(node.DatabaseFile);

        Expect.Success(await node.RestoreAsync(backup));
        await node.StartAsync();

        Assert.Equal(await File.ReadAllBytesAsync(keyFile), await RecoverAsync(realm));
        Expect.Says("evaluates in memory", Expect.Success(await node.StatusAsync()));
    }

    private static async Task<byte[]> RecoverAsync(Realm realm)
    {
        await using Client.CustodianClient device = realm.Client("alice");
        using Client.RecoverResult recovered = await device.RecoverAsync("right secret");
        return recovered.PrivateKey.Span.ToArray();
    }

    private static JsonNode Parse(ProcessOutcome outcome) => JsonNode.Parse(outcome.Output)!;
}
