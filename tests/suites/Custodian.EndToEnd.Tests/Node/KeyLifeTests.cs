using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Rotates, reseals and retires the keys of real nodes while people use them.</summary>
[Trait("Stage", "endtoend-keys")]
public sealed class KeyLifeTests(ITestOutputHelper output)
{
    private static readonly string[] Purposes = ["seal", "wrap", "audit"];

    [Fact]
    public async Task Rotate_EveryKeyOfEveryNodeUnderTraffic_LosesRefusesAndChargesNothingForIt()
    {
        await using Realm realm = await Realm.StartAsync(3, prepare: node => Pace(node, 200));
        var traffic = new Traffic(realm, new TrafficOptions { Subjects = 12, Workers = 2 });
        using var stop = new CancellationTokenSource();
        Task run = traffic.RunAsync(stop: stop.Token);
        await traffic.ReachedAsync(15);

        foreach (string purpose in Purposes)
        {
            foreach (NodeProcess node in realm.Nodes)
            {
                Assert.Equal(
                    $"custodian/{purpose}/2",
                    (string?)Json(await node.RunAsync("keys", "rotate", "--purpose", purpose, "--json"))["label"]
                );
                await traffic.ReachedAsync(traffic.Report.Results.Count + 3);
            }
        }

        foreach (NodeProcess node in realm.Nodes)
        {
            Expect.Success(await node.RunAsync("keys", "reseal"));
        }

        await Task.WhenAll(realm.Nodes.Select(ResealedAsync));
        await traffic.ReachedAsync(traffic.Report.Results.Count + 20);
        await stop.CancelAsync();
        await run;
        TrafficReport kept = await traffic.VerifyAsync();

        string text = $"{traffic.Report}\n{kept}";
        output.WriteLine(text);
        Assert.True(traffic.Report is { Lost: 0, Wrong: 0, Broken: 0, Refused: 0 }, text);
        Assert.True(kept is { Lost: 0, Wrong: 0, Broken: 0, Refused: 0 }, text);
        foreach (NodeProcess node in realm.Nodes)
        {
            Assert.False(node.Process.HasExited);
            await AssertRotatedAsync(node);

            // Without refunds, every charge was evaluated.
            Assert.DoesNotContain("Refunded", Expect.Success(await node.RunAsync("audit", "--json")).Output, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Reseal_NodeAndHsmHostAreKilled_ContinuesAndLosesNothing()
    {
        const int count = 40;
        await using Realm realm = await Realm.StartAsync(1, prepare: node => Pace(node, 1));
        realm.Expected.Add("the HSM process ");
        realm.Expected.Add("the HSM failed its test");
        realm.Expected.Add("resealing pauses");
        NodeProcess node = realm.Nodes[0];
        var users = new List<SoloUser>();
        while (users.Count < count)
        {
            users.Add(await SoloUser.EnrolAsync(realm, node));
        }

        Json(await node.RunAsync("keys", "rotate", "--purpose", "seal", "--json"));

        // The node may reseal the first records before the command has counted them.
        Assert.InRange((long)Json(await node.RunAsync("keys", "reseal", "--json"))["records_to_reseal"]!, 1, count);
        long first = await LeftAsync(node, left => left < count);
        (await HsmHostProcess.OfAsync(node)).Kill();
        long afterHost = await LeftAsync(node, left => left < first);

        // The rate is low only as long as something interrupts the resealing.
        foreach (string rate in (string[])["1", "200"])
        {
            await node.KillAsync();
            Assert.NotEqual(0, await LeftAsync(node, _ => true));
            await node.StartAsync($"hsm:reseal_rate={rate}");
            afterHost = await LeftAsync(node, left => left < afterHost);
        }

        await ResealedAsync(node);

        foreach (SoloUser user in users)
        {
            Assert.Equal(1U, await user.AssertEvaluatesAsync());
            user.Dispose();
        }

        JsonNode verified = Json(await node.RunAsync("verify", "--hsm", "--json"));
        Assert.Equal((true, count), ((bool)verified["sound"]!, (int)verified["sealed_parts_opened"]!));
    }

    /// <summary>The PIN comes from an environment variable, and a command can read that only once.</summary>
    [Fact]
    public async Task Retire_OlderKeys_NodeServesOnAndOldBackupsNeverOpen()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        TakePinFromVariable(node);
        (string backup, string proof) = (realm.NewFile("before.db"), realm.NewFile("proof.json"));
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        Expect.Success(await node.RunAsync("verify", "--file", backup));
        Expect.Success(await node.RunAsync("doctor", "--make-proof", proof));
        Expect.Says("it is the newest", Expect.ExitCode(1, await RetireAsync(node, "seal", 1, "--yes")));
        Expect.Says("the only seal key", Expect.ExitCode(3, await node.RunAsync("keys", "reseal")));
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "seal"));
        Expect.Success(await node.RunAsync("keys", "reseal"));
        await ResealedAsync(node);

        using SoloUser first = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "wrap"));
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "audit"));
        await ResealedAsync(node);
        ProcessOutcome needed = Expect.ExitCode(1, await RetireAsync(node, "wrap", 1, "--yes"));
        Expect.Says("1 records are under it", needed);
        Expect.Says("clients that are enrolling may hold keys under it until", needed);
        await first.DeleteAsync();
        LetTimePass(node);
        Expect.Says("add --yes", Expect.ExitCode(2, await RetireAsync(node, "wrap", 1)));
        foreach (string purpose in Purposes)
        {
            Expect.Says($"destroyed  custodian/{purpose}/1", Expect.Success(await RetireAsync(node, purpose, 1, "--yes")));
        }

        Expect.ExitCode(3, await RetireAsync(node, "audit", 1, "--yes"));
        Expect.ExitCode(3, await RetireAsync(node, "seal", 9, "--yes"));
        using SoloUser second = await SoloUser.EnrolAsync(realm, node);
        await AssertKeysAsync(
            node,
            ["custodian/seal/2 newest 1", "custodian/wrap/2 newest 1", "custodian/audit/2 newest ", "custodian/audit/1 retired "]
        );
        JsonNode audit = Json(await node.RunAsync("keys", "list", "--json"))["keys"]![3]!;
        SignedProof.AssertSignedBy(proof, Convert.FromHexString((string)audit["public_key"]!));
        Expect.Says("lacks the key", Expect.ExitCode(1, await node.RunAsync("verify", "--file", backup)));
        await node.StopAsync();
        Expect.Says("lacks the key", Expect.ExitCode(1, await node.RunAsync("restore", "--from", backup, "--replace", "--accept", "x")));
        await node.StartAsync();
        await second.AssertEvaluatesAsync();
        Expect.Success(await node.RunAsync("verify", "--hsm"));
    }

    /// <summary>The program <c>script</c> gives the command a terminal. The answer comes through a pipe.</summary>
    [Fact]
    public async Task Retire_OperatorIsAsked_OnlyTheLabelConfirmsAndABackupRunsMeanwhile()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "audit"));
        await node.UsesAsync("custodian/audit/2");
        string answer = realm.NewFile("answer");
        Expect.Success(await ChildProcess.RunAsync("mkfifo", [answer]));

        Expect.Says("that is not its label", Expect.ExitCode(2, await AnswerAsync("yes")));
        Expect.Says("destroyed  custodian/audit/1", Expect.Success(await AnswerAsync("custodian/audit/1")));

        async Task<ProcessOutcome> AnswerAsync(string label)
        {
            string command = $"{Programs.Custodian} keys retire --purpose audit --version 1 --config {node.ConfigFile}";
            await using ChildProcess retire = ChildProcess.Start(
                "sh",
                ["-c", $"cat {answer} | script -qec '{command}' /dev/null"],
                node.Environment
            );
            await retire.Output.UntilAsync(said => said.Contains("type its label", StringComparison.Ordinal));
            Expect.Success(await node.RunAsync("backup", "--to", realm.NewFile($"{Guid.NewGuid():n}.db")));
            await File.WriteAllTextAsync(answer, label + "\n");
            return await retire.WaitAsync();
        }
    }

    [Fact]
    public async Task Retire_RowsEditedToNameAnotherKey_IsRefusedAndTheKeyStays()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "seal"));
        LetTimePassUnused(node);

        // The version of the seal key follows the length of the part and the first bytes of its header.
        Execute(node, "UPDATE sealed_parts SET part = CAST(substr(part, 1, 8) || x'00000002' || substr(part, 13) AS BLOB)");
        ProcessOutcome refused = Expect.ExitCode(5, await RetireAsync(node, "seal", 1, "--yes"));

        Expect.Says("the database has findings", refused);
        await AssertKeysAsync(
            node,
            ["custodian/seal/2 newest 1", "custodian/seal/1 kept 0", "custodian/wrap/1 newest 1", "custodian/audit/1 newest "]
        );
        realm.Expected.Add("tampered");
    }

    private static void Pace(NodeProcess node, int rate) => node.Reconfigure(c => ((JsonObject)c["hsm"]!)["reseal_rate"] = rate);

    private static void TakePinFromVariable(NodeProcess node)
    {
        string pinFile = "";
        node.Reconfigure(c =>
        {
            var hsm = (JsonObject)c["hsm"]!;
            pinFile = (string)hsm["pin_file"]!;
            hsm.Remove("pin_file");
        });
        node.SetEnvironment("CUSTODIAN_PIN", File.ReadAllText(pinFile).Trim());
    }

    private static JsonNode Json(ProcessOutcome outcome) => JsonNode.Parse(Expect.Success(outcome).Output)!;

    private static Task<ProcessOutcome> RetireAsync(NodeProcess node, string purpose, int version, params string[] rest) =>
        node.RunAsync([
            "keys",
            "retire",
            "--purpose",
            purpose,
            "--version",
            version.ToString(System.Globalization.CultureInfo.InvariantCulture),
            .. rest,
        ]);

    /// <summary>Waits until the number of records under the first seal key meets a condition. Returns that number.</summary>
    private static async Task<long> LeftAsync(NodeProcess node, Func<long, bool> enough)
    {
        using SqliteConnection connection = Database.Open(node.DatabaseFile);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText =
            "SELECT count(*) FROM records r JOIN sealed_parts s ON s.slot = r.slot WHERE substr(s.part, 9, 4) = x'00000001'";
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20), TimeProvider.System);
        while (true)
        {
            long left = (long)command.ExecuteScalar()!;
            if (enough(left))
            {
                return left;
            }

            await poll.WaitForNextTickAsync(patience.Token);
        }
    }

    /// <summary>Waits until the node uses its newest keys and nothing is sealed under an older one.</summary>
    private static async Task ResealedAsync(NodeProcess node)
    {
        // The log comes first, because a loop of commands takes much processor time.
        await node.Process.Output.UntilAsync(said =>
            said.Contains("own secrets were resealed under custodian/seal/2", StringComparison.Ordinal)
        );
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        while (true)
        {
            JsonNode listed = Json(await node.RunAsync("keys", "list", "--json"));
            JsonNode[] newest = [.. listed["keys"]!.AsArray().Where(k => (string?)k!["state"] == "newest").Select(k => k!)];
            bool isUsed = newest.All(k => k["in_use_since"] is not null);
            bool hasSecrets = newest.Any(k => (string?)k["purpose"] == "seal" && (bool)k["node_secrets"]!);
            if (isUsed && hasSecrets && (long)listed["records_to_reseal"]! == 0)
            {
                return;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(250), TimeProvider.System, patience.Token);
        }
    }

    /// <summary>
    /// Makes the newest keys look as if they had been in use for an hour. Otherwise tests would wait a quarter of an hour.
    /// </summary>
    private static void LetTimePass(NodeProcess node) => Execute(node, "UPDATE key_uses SET first_ms = first_ms - 3600000");

    /// <summary>The same for a new seal key that the node may not use yet.</summary>
    private static void LetTimePassUnused(NodeProcess node) =>
        Execute(node, "INSERT INTO key_uses (purpose, version, first_ms) VALUES (1, 2, 1) ON CONFLICT DO UPDATE SET first_ms = 1");

    private static void Execute(NodeProcess node, string sql)
    {
        using SqliteConnection connection = Database.Open(node.DatabaseFile);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        Assert.NotEqual(0, command.ExecuteNonQuery());
    }

    private static async Task AssertRotatedAsync(NodeProcess node)
    {
        JsonNode[] keys = [.. Json(await node.RunAsync("keys", "list", "--json"))["keys"]!.AsArray().Select(k => k!)];
        Assert.Equal(
            [
                "custodian/seal/2 newest",
                "custodian/seal/1 kept",
                "custodian/wrap/2 newest",
                "custodian/wrap/1 kept",
                "custodian/audit/2 newest",
                "custodian/audit/1 kept",
            ],
            keys.Select(k => $"{(string?)k["label"]} {(string?)k["state"]}")
        );
        Assert.Equal(0, (long)keys[1]["records"]!);
        Assert.True((bool)keys[0]["node_secrets"]!);
        Assert.Equal(2, keys.Select(k => (string?)k["public_key"]).OfType<string>().Distinct().Count());
        JsonNode verified = Json(await node.RunAsync("verify", "--hsm", "--json"));
        Assert.Equal((long)keys[0]["records"]!, (long)verified["sealed_parts_opened"]!);
        Assert.Equal((long)keys[0]["records"]!, (long)keys[2]["records"]! + (long)keys[3]["records"]!);
    }

    private static async Task AssertKeysAsync(NodeProcess node, string[] expected)
    {
        JsonNode listed = Json(await node.RunAsync("keys", "list", "--json"));
        Assert.Equal(expected, listed["keys"]!.AsArray().Select(k => $"{(string?)k!["label"]} {(string?)k["state"]} {k["records"]}"));
    }
}
