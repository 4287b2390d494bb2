using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>A custodian hands its node to a successor, by the steps of docs/operators/custodians-leave.md#hand-over.</summary>
[Trait("Stage", "endtoend-node")]
public sealed class SuccessionTests
{
    private const string Secret = "four words make sense";
    private const string ShortWaits = "sheets:shortest_wait_s=1";

    [Fact]
    public async Task Succession_UserIsAbsent_KeyAndSheetOpenWithTheSuccessorsShare()
    {
        await using Realm realm = await Realm.CreateAsync(3);
        realm.Expected.Add("sheets:shortest_wait_s");
        realm.Expected.Add(WitnessedNodes.Uncosigned);
        await WitnessedNodes.WitnessOneAnotherAsync(realm, ShortWaits);
        (NodeProcess leaver, NodeProcess[] peers) = (realm.Nodes[0], [realm.Nodes[1], realm.Nodes[2]]);
        string keyFile = realm.NewKey();
        byte[] key = await File.ReadAllBytesAsync(keyFile);
        await realm.EnrolAsync("alice", Secret, keyFile);
        using SheetCode code = await PrintSheetAsync(realm, key);
        await WitnessedNodes.WitnessedAsync(leaver, peers);

        Expect.Success(await leaver.StopAsync());
        await using NodeProcess successor = await HandOverAsync(realm, leaver);
        await RotateAsync(successor);
        Expect.Says("passes from operator-1 to Fir", await PublishAsync(realm, successor));
        await Task.WhenAll(peers.Select(peer => peer.StopAsync()));
        await Task.WhenAll(peers.Append(successor).Select(node => node.StartAsync(ShortWaits)));
        await Task.WhenAll(peers.Append(successor).Select(WitnessedNodes.ReadyAsync));
        await successor.LoggedAsync("own secrets were resealed under custodian/seal/2");
        await Eventually.HoldsAsync(async () => (long)(await KeysAsync(successor))["records_to_reseal"]! == 0);

        // Only two nodes are left, so each recovery needs the successor.
        await peers[1].KillAsync();
        await using CustodianClient device = realm.Client("alice");
        using RecoverResult recovered = await device.RecoverAsync(Secret);
        await recovered.Settlement;
        Assert.True(recovered.PrivateKey.FixedTimeEquals(key));
        using OpenedSheet opened = await InheritAsync(realm, code);
        Assert.True(opened.PrivateKey.FixedTimeEquals(key));

        await WitnessedNodes.WitnessedAsync(successor, peers[0]);
        Expect.Success(await successor.RunAsync("verify", "--hsm"));
        Assert.Equal(
            ["custodian/seal/2", "custodian/wrap/2", "custodian/audit/2"],
            (await KeysAsync(successor))["keys"]!.AsArray().Where(k => (string?)k!["state"] == "newest").Select(k => (string?)k!["label"])
        );
        Assert.DoesNotContain(successor.Complaints, line => !realm.Expected.Any(text => line.Contains(text, StringComparison.Ordinal)));
    }

    private static async Task<SheetCode> PrintSheetAsync(Realm realm, byte[] key)
    {
        await using CustodianClient device = realm.Client("alice");
        SheetOptions options = new()
        {
            Kind = SheetKind.Trusted,
            KeyIsRandom = true,
            Wait = TimeSpan.FromSeconds(1),
        };
        await using SheetDraft draft = await device.BeginSheetAsync(key, options);
        string paper = draft.Code.ToGroups();
        await draft.FinishAsync(paper.AsSpan()[^4..]);
        return SheetCode.Parse(paper);
    }

    /// <summary>Moves the token, its PIN and the data to another folder with a new TLS key. The leaver keeps nothing.</summary>
    private static async Task<NodeProcess> HandOverAsync(Realm realm, NodeProcess leaver)
    {
        string proof = realm.NewFile("proof.json");
        Expect.Success(await leaver.RunAsync("doctor", "--make-proof", proof));
        string folder = Directory.CreateDirectory(realm.NewFile("successor")).FullName;
        string[] parts = ["tokens", "pin", "data"];
        Expect.Success(await ChildProcess.RunAsync("cp", ["-a", .. parts.Select(part => Path.Combine(leaver.Folder, part)), folder]));
        await File.WriteAllTextAsync(
            Path.Combine(folder, "softhsm2.conf"),
            $"directories.tokendir = {folder}/tokens\nobjectstore.backend = file\nlog.level = ERROR\n"
        );
        realm.Surroundings.Authority.Issue(folder);
        NodeProcess successor = leaver.MovedTo(folder);
        successor.Reconfigure(settings =>
        {
            settings["tls"] = new JsonObject { ["certificate"] = $"{folder}/tls.pem", ["key"] = $"{folder}/tls.key" };
            settings["hsm"]!["pin_file"] = $"{folder}/pin";
        });
        Directory.Delete(Path.Combine(leaver.Folder, "tokens"), recursive: true);
        Directory.Delete(Path.Combine(leaver.Folder, "data"), recursive: true);
        Expect.Success(await successor.RunAsync("doctor", "--check-proof", proof));
        return successor;
    }

    private static async Task RotateAsync(NodeProcess successor)
    {
        foreach (string purpose in (string[])["wrap", "seal", "audit"])
        {
            Expect.Success(await successor.RunAsync("keys", "rotate", "--purpose", purpose));
        }

        Expect.Success(await successor.RunAsync("keys", "reseal"));
    }

    /// <summary>Puts the successor's card, which pins its new TLS key, into the set file, and gives its log keys to the others.</summary>
    private static async Task<ProcessOutcome> PublishAsync(Realm realm, NodeProcess successor)
    {
        ProcessOutcome printed = await successor.RunAsync("card", "--region", "far", "--operator", "Fir", "--address", successor.Address);
        string card = realm.NewFile("card.json");
        await File.WriteAllTextAsync(card, Expect.Success(printed).Output);
        await WitnessedNodes.ExchangeKeysAsync(realm, successor);
        string[] make = ["set", "make", "--from", realm.SetFile, card, "--out", realm.SetFile, "--force"];
        return Expect.Success(await ChildProcess.RunAsync(Programs.Custody, make));
    }

    private static async Task<OpenedSheet> InheritAsync(Realm realm, SheetCode code)
    {
        CustodianClientOptions options = new();
        Patient.ApplyTo(options);
        await using SheetHolder heir = new(CustodianSet.Load(realm.SetFile), code, options);
        await heir.ClaimAsync();
        await Eventually.HoldsAsync(async () => (await heir.CheckAsync()).CanOpen);
        return await heir.OpenAsync();
    }

    private static async Task<JsonNode> KeysAsync(NodeProcess node) =>
        JsonNode.Parse(Expect.Success(await node.RunAsync("keys", "list", "--json")).Output)!;
}
