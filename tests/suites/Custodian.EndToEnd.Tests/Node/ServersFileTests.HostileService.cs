using System.Text.Json;

namespace Custodian.EndToEnd.Tests.Node;

// The service writes servers.json and the published files. It runs the node c of 2 of 3, and the further nodes x and y.
public sealed partial class ServersFileTests
{
    private const string Published = "out/current/published";

    [Fact]
    public async Task Service_ThatPublishesItsOwnNodes_GetsNoKeyFromCustodyOrThroughThePublisher()
    {
        string issuer = $"https://{NodeProcess.FreeAddress()}";
        _folder.Write("jwks.json", _keys.Jwks);
        _folder.Write("ca.pem", _authority.Pem);
        Server[] nodes = [.. "abcxy".Select(name => new Server($"{name}", _folder, IsVault: false))];
        await Task.WhenAll(nodes.Select(node => InitForTokensAsync(node, issuer)));
        WriteApp();
        string first = await PublishAsync(issuer, "abc", retired: "");
        await InstallAsync(nodes[..3]);
        Expect.Success(await PersonAsync("setup", $"{Published}/custodians.json", "--fingerprint", first, "--json"));
        Expect.Success(await PersonAsync("enroll", "--new-key", "key.pem", "--tokens", "tokens", "--secret-stdin"));
        string[] update = ["deployment", "extension", Published, "--app", "app", "--from", "out/1/published", "--out", "packages"];

        // One new node beside the service's own would be enough, and so would two new ones.
        foreach ((string listed, string retired) in new[] { ("abcx", "b"), ("abcxy", "abc") })
        {
            await PublishAsync(issuer, listed, retired);
            await InstallAsync(nodes[2..listed.Length]);
            Expect.Says("with another set: a (Acme), b (Acme); with this set: c (Acme)", Expect.ExitCode(2, await PersonAsync("setup")));
            Expect.Says("the former custodians follow another set", Expect.ExitCode(2, await PersonAsync(update)));
        }

        Assert.False(Directory.Exists(_folder["packages"]));
        Expect.Success(await PersonAsync("renew", "--tokens", "tokens", "--secret-stdin"));
        string[] show = ["account", "show", "--set", "acme", "--issuer", issuer, "--subject", "anna"];
        Assert.All(await Task.WhenAll(nodes[3..].Select(node => node.RunAsync(show))), outcome => Expect.ExitCode(3, outcome));

        // A custodian sees what the file would do. The file is in the working folder, not beside the settings.
        ProcessOutcome missing = Expect.ExitCode(5, await nodes[0].RunAsync("doctor", "--override", "deployment=missing.json"));
        Assert.Matches("UNFIT .*missing.json", missing.Output);
        ProcessOutcome doctor = await nodes[0].RunAsync("doctor", "--override", "deployment=out/current/servers.json");
        Expect.Says($"change in acme: x at {new Uri(nodes[3].Address).Authority} (Acme) joins", doctor);
        Expect.Says("the threshold changes from 2 of 3 to 2 of 2", doctor);
        Expect.Says("warning: too many nodes are new", doctor);

        // If the custodians agree, nobody needs a fingerprint.
        await InstallAsync(nodes[..2]);
        Expect.Success(await PersonAsync("setup", "--json"));
        Expect.Says("the set acme needs 2 of 2 nodes", Expect.Success(await PersonAsync(update)));
        Expect.Success(await PersonAsync("renew", "--tokens", "tokens", "--secret-stdin"));
        Expect.Success(await nodes[3].RunAsync(show));
    }

    /// <summary>Runs <c>custody</c> in the test's folder, without a terminal.</summary>
    private Task<ProcessOutcome> PersonAsync(params string[] command) =>
        ChildProcess.RunAsync(
            "setsid",
            ["--wait", "env", "--chdir", _folder.Path, Programs.Custody, .. command],
            new Dictionary<string, string> { ["XDG_STATE_HOME"] = _folder["state"] },
            "four words make sense\n"
        );

    /// <summary>The node takes access tokens, and does not wait for witnesses that have another file.</summary>
    private async Task InitForTokensAsync(Server node, string issuer)
    {
        _folder.Write($"{node.Name}.json", (await InitAsync(node)).ToJsonString());
        JsonNode settings = JsonNode.Parse(File.ReadAllText(node["node.json"]))!;
        settings["issuers"] = new JsonArray(
            new JsonObject
            {
                ["issuer"] = issuer,
                ["access_tokens"] = true,
                ["jwks_file"] = _folder["jwks.json"],
            }
        );
        settings["witness"] = new JsonObject { ["answers"] = 0 };
        File.WriteAllText(node["node.json"], settings.ToJsonString());
        Directory.CreateDirectory(_folder["tokens"]);
        _folder.Write($"tokens/{node.Name}.jwt", _keys.TokenFor(node.Name, "anna", claims => claims["iss"] = issuer));
    }

    /// <summary>Makes the files for the nodes with these letters, and returns their fingerprint.</summary>
    private async Task<string> PublishAsync(string issuer, string nodes, string retired)
    {
        var description = new
        {
            login = new { issuer, client_id = "custodian" },
            app = new { address = Origin, name = "Acme" },
            set = new { allow_dominant_operator = true, retired = retired.ToCharArray() },
            nodes = nodes.Select(name => $"{name}.json"),
        };
        _folder.Write("deployment.json", JsonSerializer.Serialize(description));
        string[] waiver = nodes.Length - retired.Length == 2 ? ["--allow", "no_spare_node"] : [];
        Expect.Success(await PersonAsync(["deployment", "make", "deployment.json", "--out", "out", "--app", "app", .. waiver]));
        return Expect.Success(await PersonAsync("set", "fingerprint", $"{Published}/custodians.json")).Output.Trim();
    }

    private async Task InstallAsync(Server[] nodes)
    {
        foreach (Server node in nodes)
        {
            await (node.Serving?.KillAsync() ?? Task.CompletedTask);
            File.Copy(_folder["out/current/servers.json"], node["servers.json"], overwrite: true);
            await StartAsync(node);
            node.Serving = _running[^1];
            await WitnessedNodes.UntilSaysAsync(node.Address, "ready\n");
        }
    }

    /// <summary>The smallest package that has an app and an extension.</summary>
    private void WriteApp()
    {
        Directory.CreateDirectory(_folder["app/public"]);
        Directory.CreateDirectory(_folder["app/extension"]);
        WriteListed("app", "nginx.conf.template", "public/manifest.json", "public/index.html");
        WriteListed("app/extension", "background.js", "chromium.json", "firefox.json");

        void WriteListed(string folder, params string[] names)
        {
            const string Content = """{ "policy": "@ORIGINS@" }""";
            string hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Content)));
            Array.ForEach(names, name => _folder.Write($"{folder}/{name}", Content));
            _folder.Write($"{folder}/SHA256SUMS", string.Concat(names.Select(name => $"{hash}  {name}\n")));
        }
    }
}
