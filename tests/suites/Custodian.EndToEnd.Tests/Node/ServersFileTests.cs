using System.Text.Json;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Servers that only the flags of <c>init</c> and one <c>servers.json</c> have set up, and their check from outside.</summary>
[Trait("Stage", "endtoend-node")]
public sealed partial class ServersFileTests : IAsyncLifetime
{
    private const string Origin = "https://app.example";

    private readonly TemporaryFolder _folder = new();
    private readonly CertificateAuthority _authority = new();
    private readonly TokenIssuer _keys = new();
    private readonly List<ChildProcess> _running = [];

    [Fact]
    public async Task Servers_MadeByFlagsAndOneFile_BecomeReadyAndWitnessOneAnother()
    {
        await using DiscoveredIssuer issuer = await DiscoveredIssuer.StartAsync(_keys.Jwks);
        _folder.Write("ca.pem", _authority.Pem);
        Server[] nodes = [.. Enumerable.Range(1, 3).Select(n => new Server($"node-{n}.example", _folder, IsVault: false))];
        var vault = new Server("vault.example", _folder, IsVault: true);
        Server[] all = [.. nodes, vault];
        JsonNode[] cards = await Task.WhenAll(all.Select(InitAsync));
        Assert.Equal($$"""{"vault_id":"vault.example","address":"{{vault.Address}}"}""", cards[3]["vault"]!.ToJsonString());
        Assert.True(JsonNode.DeepEquals(cards[3], await InitAsync(vault)));
        Assert.True(
            JsonNode.DeepEquals(cards[3], JsonNode.Parse(Expect.Success(await vault.RunAsync(["card", .. CardFlags(vault)])).Output))
        );
        Expect.Says("'custody deployment make' makes it", Expect.ExitCode(2, await vault.RunAsync("serve")));

        // The description has a gone node, which nobody may wait for. It has no app, so the test adds its origin.
        JsonNode made = JsonNode.Parse(await MakeAsync(issuer.Name, cards))!;
        made["origins"] = new JsonArray(Origin);
        string file = made.ToJsonString();
        Array.ForEach(all, server => File.WriteAllText(server["servers.json"], file));
        issuer.WithholdsKeys = true;
        File.WriteAllText(nodes[0]["data/init.begun"], "left by an init that was killed at its last step");
        await Task.WhenAll(all.Select(StartAsync));
        Assert.False(File.Exists(nodes[0]["data/init.begun"]));

        await Task.WhenAll(all.Select(server => WitnessedNodes.UntilSaysAsync(server.Address, "ready\n")));
        foreach (Server witness in nodes)
        {
            string[] others = [.. all.Where(server => server != witness).Select(server => server.Name)];
            await Eventually.HoldsAsync(() => others.SequenceEqual(LogsHeldBy(witness)));
        }

        await UntilCheckFindsAsync([.. all.Select(server => $"{server.Name} issuer")]);
        issuer.WithholdsKeys = false;
        JsonNode status = JsonNode.Parse((await vault.RunAsync("status", "--json")).Output)!;
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(file))), (string?)status["deployment"]!["sha256"]);
        Assert.Equal(issuer.Name, (string?)status["issuers"]![0]!["issuer"]);
        Assert.Empty(status["warnings"]!.AsArray());
        foreach (Server server in (Server[])[nodes[0], vault])
        {
            Expect.Says("takes     ", await server.RunAsync("status"));
            File.WriteAllText(server["servers.json"], $"{file}\n");
            ProcessOutcome beforeTheRestart = await server.RunAsync("status");
            Expect.Says("the running server does not use", beforeTheRestart);
            Assert.DoesNotContain("takes     ", beforeTheRestart.Output, StringComparison.Ordinal);
        }

        using var preflight = new HttpRequestMessage(HttpMethod.Options, $"{nodes[0].Address}/custodian.v1.Custody/Describe");
        preflight.Headers.Add("Origin", Origin);
        preflight.Headers.Add("Access-Control-Request-Method", "POST");
        using HttpResponseMessage answer = await WitnessedNodes.Http.SendAsync(preflight);
        Assert.Equal([Origin], answer.Headers.GetValues("Access-Control-Allow-Origin"));

        await UntilCheckFindsAsync();
        Assert.Equal(
            """{"login":null,"witnesses":["node-2.example"],"witnessed":["node-2.example"],"is_cosigned":true}""",
            await WitnessedNodes.Http.GetStringAsync(new Uri($"{nodes[0].Address}/checkz?server=node-2.example&server=other"))
        );

        // The vault's issuer gets a last slash.
        _running[^1].Terminate();
        Expect.Success(await _running[^1].WaitAsync());
        Assert.Equal(["vault.example state"], await CheckAsync());
        File.WriteAllText(vault["servers.json"], file.Replace($"\"{issuer.Name}\"", $"\"{issuer.Name}/\"", StringComparison.Ordinal));
        await StartAsync(vault);
        await UntilCheckFindsAsync("vault.example issuer");

        Expect.Success(await nodes[0].RunAsync("keys", "rotate", "--purpose", "audit"));
        Expect.Says("servers.json lacks log keys of node-1.example", await nodes[0].RunAsync("status"));
    }

    [Fact]
    public async Task Init_OnANewMachineOfAListedServer_IsNotAdvisedAndMakesNewKeysOnlyIfAsked()
    {
        _folder.Write("ca.pem", _authority.Pem);
        Server[] nodes = [.. Enumerable.Range(1, 3).Select(n => new Server($"node-{n}.example", _folder, IsVault: false))];
        var vault = new Server("vault.example", _folder, IsVault: true);
        string file = await MakeAsync("https://login.example", await Task.WhenAll(nodes.Append(vault).Select(InitAsync)));

        foreach (Server lost in (Server[])[nodes[0], vault])
        {
            File.WriteAllText(lost["servers.json"], file);
            Directory.Delete(lost["data"], recursive: true);
            Directory.Delete(lost["tokens"], recursive: true);
            Directory.CreateDirectory(lost["tokens"]);
            File.Delete(lost["so-pin"]);
            string[] init = lost.IsVault ? ["init"] : ["init", "--make-token"];

            Expect.Says("init', because", await lost.RunAsync("status"));
            Expect.Says("add --new-keys", Expect.ExitCode(1, await lost.RunAsync(init)));
            Expect.Says("add --new-keys", Expect.ExitCode(1, await RunInitAsync(lost)));
            Assert.False(Directory.Exists(lost["data"]));
            Assert.Empty(Directory.GetDirectories(lost["tokens"]));

            Expect.Success(await lost.RunAsync([.. init, "--new-keys"]));
            Expect.Says("if 'init' ran here by mistake", await lost.RunAsync("status"));
        }

        // A node whose database is lost for good can still start again with the keys in its token.
        File.WriteAllText(nodes[1]["servers.json"], file);
        Directory.Delete(nodes[1]["data"], recursive: true);
        Expect.Success(await nodes[1].RunAsync("init", "--reuse-keys"));
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_running.Select(process => process.DisposeAsync().AsTask()));
        _keys.Dispose();
        _authority.Dispose();
        _folder.Dispose();
    }

    /// <summary>Runs <c>custody deployment make</c>, and returns the text of servers.json.</summary>
    private async Task<string> MakeAsync(string issuer, JsonNode[] cards)
    {
        string[] files = [.. cards.Select((card, i) => _folder.Write($"card-{i}.json", card.ToJsonString()))];
        string description = JsonSerializer.Serialize(
            new
            {
                login = new { issuer, client_id = "custodian" },
                set = new { allow_dominant_operator = true, gone = new JsonArray("node-0.example") },
                nodes = files[..^1],
                vault = files[^1],
            }
        );
        Expect.Success(await CustodyAsync("make", _folder.Write("deployment.json", description), "--out", _folder["out"]));
        return File.ReadAllText(_folder["out/current/servers.json"]);
    }

    private static Task<ProcessOutcome> CustodyAsync(params string[] command) =>
        ChildProcess.RunAsync(
            Programs.Custody,
            ["deployment", .. command],
            new Dictionary<string, string> { ["CUSTODY_TIMEOUT"] = $"{Patience.Limit.TotalSeconds}" }
        );

    /// <summary>The place and the part of each finding of <c>custody deployment check</c> that is wrong.</summary>
    private async Task<string[]> CheckAsync()
    {
        ProcessOutcome outcome = await CustodyAsync("check", _folder["out"], "--json");
        JsonArray findings = JsonNode.Parse(outcome.Output)!["findings"]!.AsArray();
        string[] wrong = [.. findings.Where(row => (string?)row!["verdict"] == "wrong").Select(row => $"{row!["place"]} {row["part"]}")];
        Expect.ExitCode(wrong.Length == 0 ? 0 : 1, outcome);
        return wrong;
    }

    private Task UntilCheckFindsAsync(params string[] wrong)
    {
        string[] found = [];
        return WitnessedNodes.UntilAsync(async () => (found = await CheckAsync()).SequenceEqual(wrong), () => string.Join(", ", found));
    }

    private static List<string> LogsHeldBy(Server node)
    {
        using Microsoft.Data.Sqlite.SqliteConnection connection = Database.Open(node["data/custodian.db"]);
        using Microsoft.Data.Sqlite.SqliteCommand command = connection.CreateCommand();
        command.CommandText = "SELECT group_concat(node_id) FROM witnessed_logs";
        return [.. (command.ExecuteScalar() as string ?? "").Split(',').Order(StringComparer.Ordinal)];
    }

    private string[] CardFlags(Server server) => ["--address", server.Address, "--ca", _folder["ca.pem"]];

    private async Task<JsonNode> InitAsync(Server server) => JsonNode.Parse(Expect.Success(await RunInitAsync(server)).Output)!;

    private Task<ProcessOutcome> RunInitAsync(Server server)
    {
        Directory.CreateDirectory(server["tokens"]);
        File.WriteAllText(server["softhsm2.conf"], $"directories.tokendir = {server["tokens"]}\nlog.level = ERROR\n");
        _authority.Issue(server[""]);
        string[] own = server.IsVault
            ? ["--vault-id", server.Name, "--override", "quota:reserve_mib=0"]
            :
            [
                "--node-id",
                server.Name,
                "--set",
                "acme",
                "--region",
                server.Name,
                "--operator",
                "Acme",
                "--make-token",
                "--override",
                $"hsm:deadline_ms={Patience.Limit.TotalMilliseconds}",
            ];
        string[] shared =
        [
            "--tls-certificate",
            server["tls.pem"],
            "--tls-key",
            server["tls.key"],
            "--listen",
            new Uri(server.Address).Authority,
        ];
        return server.RunAsync(["init", .. own, .. shared, .. CardFlags(server)]);
    }

    private Task<string> StartAsync(Server server)
    {
        File.Delete(server["address"]);
        _running.Add(server.Start("serve", "--ready-file", server["address"]));
        return _running[^1].ServingAsync(server["address"]);
    }

    private sealed record Server(string Name, TemporaryFolder Parent, bool IsVault)
    {
        internal string Address { get; } = $"https://{NodeProcess.FreeAddress()}";

        internal ChildProcess? Serving { get; set; }

        internal string this[string file] => Path.Combine(Parent[Name], file);

        internal ChildProcess Start(params string[] command) =>
            ChildProcess.Start(
                "env",
                ["--chdir", Parent.Path, IsVault ? Programs.Vault : Programs.Custodian, .. command],
                new Dictionary<string, string> { ["SOFTHSM2_CONF"] = this["softhsm2.conf"], ["CONFIGURATION_DIRECTORY"] = this[""] }
            );

        internal async Task<ProcessOutcome> RunAsync(params string[] command)
        {
            await using ChildProcess process = Start(command);
            return await process.WaitAsync();
        }
    }
}
