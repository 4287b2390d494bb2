namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// Tests what a clone of a node's token is worth, and what its lack costs. <c>custodian doctor</c> recognises a clone; no key leaves a
/// token for that.
/// </summary>
[Trait("Stage", "endtoend-keys")]
public sealed class CloneTests
{
    [Fact]
    public async Task Clone_TokenCopiedByItsOwnMeans_IsToldByTheProofAndTakesTheNodesPlace()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        string key = realm.NewKey();
        await realm.EnrolAsync("alice", "right secret", key);
        string proof = realm.NewFile("proof.json");
        Expect.Says($"proof    {proof}", Expect.Success(await node.RunAsync("doctor", "--make-proof", proof)));
        string configuration = Clone(realm, node);

        await node.StopAsync();
        Directory.Delete(Path.Combine(node.Folder, "tokens"), recursive: true);
        node.SetEnvironment("SOFTHSM2_CONF", configuration);
        JsonNode found = DoctorReport.Parse(Expect.Success(await node.RunAsync("doctor", "--json", "--check-proof", proof)));
        await node.StartAsync();

        Assert.Equal(
            ["the same seal key", "the same wrap key", "the same audit key"],
            found["parts"]!.AsArray().TakeLast(3).Select(part => part!["found"]!.ToString())
        );
        Assert.Equal(await File.ReadAllBytesAsync(key), await RecoverAsync(realm, "alice", "right secret"));
        Expect.Success(await node.RunAsync("verify", "--hsm"));
    }

    /// <summary>A clone from before the rotation cannot open records under the new version.</summary>
    [Fact]
    public async Task Clone_MadeBeforeAKeyWasRotated_IsNoCloneAndNamesTheVersionThatItLacks()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        string configuration = Clone(realm, node);
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "wrap"));
        string proof = realm.NewFile("proof.json");
        Expect.Success(await node.RunAsync("doctor", "--make-proof", proof));

        node.SetEnvironment("SOFTHSM2_CONF", configuration);
        JsonNode found = DoctorReport.Parse(Expect.ExitCode(5, await node.RunAsync("doctor", "--json", "--check-proof", proof)));

        Assert.Equal("lacks custodian/wrap/2", DoctorReport.Part(found, "every version of that token's keys")["found"]!.ToString());
    }

    [Fact]
    public async Task Clone_TokenWithOtherKeysOrNone_IsNoCloneAndAnAlteredProofTellsNothing()
    {
        await using Realm realm = await Realm.StartAsync(2);
        NodeProcess node = realm.Nodes[0];
        string proof = realm.NewFile("proof.json");
        Expect.Success(await node.RunAsync("doctor", "--make-proof", proof));
        await node.MakeTokenAsync("fresh");

        JsonNode other = DoctorReport.Parse(Expect.ExitCode(5, await realm.Nodes[1].RunAsync("doctor", "--json", "--check-proof", proof)));
        ProcessOutcome none = Expect.ExitCode(5, await node.RunAsync("doctor", "--check-proof", proof, "--override", "hsm:token=fresh"));
        ProcessOutcome altered = Expect.ExitCode(5, await node.RunAsync("doctor", "--check-proof", Altered(proof)));
        ProcessOutcome again = Expect.ExitCode(1, await node.RunAsync("doctor", "--make-proof", proof));
        ProcessOutcome noKeys = Expect.ExitCode(
            1,
            await node.RunAsync("doctor", "--make-proof", realm.NewFile("p"), "--override", "hsm:token=fresh")
        );

        Assert.Equal(
            ["another seal key", "another wrap key", "another audit key"],
            other["parts"]!.AsArray().TakeLast(3).Select(part => part!["found"]!.ToString())
        );
        Assert.False((bool)other["can_serve"]!);
        Expect.Says("this token cannot take the place of that one", none);
        Expect.Says("it was altered", altered);
        Expect.Says("is there already; name a new file", again);
        Expect.Says("run 'custodian init' first", noKeys);
    }

    /// <summary>An HSM is lost and there is no clone. The node loses its records, but no user loses a key.</summary>
    [Fact]
    public async Task Hsm_LostWithoutAClone_TheOtherNodesGiveTheKeyAndTheClientEnrolsAgainWithAll()
    {
        await using Realm realm = await Realm.StartAsync(3);
        NodeProcess node = realm.Nodes[0];
        string keyFile = realm.NewKey();
        byte[] key = await File.ReadAllBytesAsync(keyFile);
        await realm.EnrolAsync("alice", "right secret", keyFile);
        await node.StopAsync();
        Directory.Delete(Path.Combine(node.Folder, "tokens"), recursive: true);
        Directory.CreateDirectory(Path.Combine(node.Folder, "tokens"));
        ProcessOutcome without = Expect.ExitCode(1, await node.RunAsync("serve"));

        // The new HSM has new keys, which cannot open the old database. So the node starts with an empty one.
        Directory.Move(Path.Combine(node.Folder, "data"), Path.Combine(node.Folder, "data.lost"));
        Expect.Success(await node.RunAsync("init", "--make-token"));
        await node.StartAsync();
        await using (Client.CustodianClient device = realm.Client("alice"))
        {
            using Client.RecoverResult recovered = await device.RecoverAsync("right secret");
            Assert.Equal(key, recovered.PrivateKey.Span.ToArray());
            using Client.EnrollResult again = await device.ReplaceAsync(recovered, key, "right secret");
            Assert.True(again.IsComplete, string.Join(", ", again.Nodes));
        }

        // Only two nodes are left, so the recovery needs the share from the new HSM.
        await realm.Nodes[2].KillAsync();
        Assert.Equal(key, await RecoverAsync(realm, "alice", "right secret"));
        Expect.Says("the HSM's token 'custodian' does not work", without);
    }

    /// <summary>The peers hold a checkpoint that only the lost key has signed, so the new one cannot recognise it.</summary>
    [Fact]
    public async Task Hsm_LostWithoutACloneAndPeersWitnessTheLog_AnswersEvaluateAfterOneStartWithTheOverride()
    {
        await using Realm realm = await Realm.CreateAsync(3);
        realm.Expected.Add(WitnessedNodes.Uncosigned);
        await WitnessedNodes.WitnessOneAnotherAsync(realm);
        NodeProcess node = realm.Nodes[0];
        NodeProcess[] peers = [realm.Nodes[1], realm.Nodes[2]];
        (await SoloUser.EnrolAsync(realm, node)).Dispose();
        await WitnessedNodes.WitnessedAsync(node, peers);
        await node.StopAsync();
        Directory.Delete(Path.Combine(node.Folder, "tokens"), recursive: true);
        Directory.CreateDirectory(Path.Combine(node.Folder, "tokens"));
        string data = Path.GetDirectoryName(node.DatabaseFile)!;
        string lost = Directory.CreateDirectory(Path.Combine(node.Folder, "lost")).FullName;
        foreach (string file in Directory.GetFiles(data, "custodian.db*"))
        {
            File.Move(file, Path.Combine(lost, Path.GetFileName(file)));
        }

        Expect.Success(await node.RunAsync("init", "--make-token"));
        await WitnessedNodes.ExchangeKeysAsync(realm, node);
        await node.StartAsync();
        await WitnessedNodes.UntilSaysAsync(node, "must send their copy of this server's checkpoint");
        await node.StopAsync();

        realm.Expected.Add("warning: witness:answers: is 0");
        await node.StartAsync("witness:answers=0");
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await user.AssertRecoversAsync();
        await WitnessedNodes.WitnessedAsync(node, peers);
        await node.StopAsync();
        await node.StartAsync();
        await WitnessedNodes.ReadyAsync(node);
        await user.AssertRecoversAsync();
    }

    private static async Task<byte[]> RecoverAsync(Realm realm, string subject, string secret)
    {
        await using Client.CustodianClient device = realm.Client(subject);
        using Client.RecoverResult recovered = await device.RecoverAsync(secret);
        return recovered.PrivateKey.Span.ToArray();
    }

    /// <summary>Copies the token's files, which is SoftHSM's way to clone a token.</summary>
    private static string Clone(Realm realm, NodeProcess node)
    {
        string folder = Directory.CreateDirectory(realm.NewFile("clone")).FullName;
        string from = Path.Combine(node.Folder, "tokens");
        foreach (string file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            string to = Path.Combine(folder, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(to)!);
            File.Copy(file, to);
        }

        string configuration = realm.NewFile("softhsm2.conf");
        File.WriteAllText(configuration, $"directories.tokendir = {folder}\nobjectstore.backend = file\nlog.level = ERROR\n");
        return configuration;
    }

    private static string Altered(string proof)
    {
        JsonObject changed = JsonNode.Parse(File.ReadAllText(proof))!.AsObject();
        changed["token_serial"] = "another";
        string file = $"{proof}.altered";
        File.WriteAllText(file, changed.ToJsonString());
        return file;
    }
}
