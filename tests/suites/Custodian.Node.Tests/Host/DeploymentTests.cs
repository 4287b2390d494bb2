using System.Text.Json.Nodes;
using Custodian.Node.Host;
using Custodian.Node.Tests.Witnessing;
using Custodian.Server.Host;
using Custodian.Server.Log;
using Custodian.Server.Settings;
using Custodian.Server.Tokens;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Host;

/// <summary>The setting <c>deployment</c>, and the file that it names.</summary>
public sealed class DeploymentTests : IDisposable
{
    private const string Named = "deployment=servers.json";
    private const string Issuer = "https://login.acme.example";
    private const string Vault = "vault.example";

    private readonly SettingsFolder _settings = new();
    private readonly Dictionary<string, SketchedLog> _logs = ((string[])["node-1", "node-2", "node-3", "node-4", Vault]).ToDictionary(
        name => name,
        name => new SketchedLog(name).Grow(1)
    );
    private readonly JsonObject _file;

    public DeploymentTests()
    {
        _file = JsonNode
            .Parse(
                $$$"""
                {
                  "issuers": [{ "issuer": "{{{Issuer}}}", "client_ids": ["app", "cli"], "login_life_s": 600, "vault_login_life_s": 7200 }],
                  "origins": ["https://app.acme.example"],
                  "sets": [{{{Set("acme", "node-1", "node-2", "node-3")}}}, {{{Set("other", "node-3", "node-4")}}}],
                  "log_keys": {{{Keys("node-1", "node-2", "node-3", "node-4")}}},
                  "vault": { "vault_id": "{{{Vault}}}", "log_keys": {{{Keys(Vault)}}} }
                }
                """
            )!
            .AsObject();
        Write();
    }

    private string FilePath => Path.Combine(_settings.Path, "servers.json");

    [Fact]
    public void Load_AtANode_AddsIssuersOriginsAndTheWitnessesOfItsSets()
    {
        NodeConfiguration node = _settings.Load(
            Named,
            "web:origins=https://own.example",
            $"limits:accounts:0:issuer={Issuer}",
            "limits:accounts:0:subject=bank"
        );

        Assert.Equal(["https://login.example", Issuer], node.Issuers.Select(issuer => issuer.Issuer));
        LoginProfile logins = node.Issuers[1].Logins!;
        Assert.Equal(("app cli", 600, false), (string.Join(' ', logins.ClientIds), logins.Life.TotalSeconds, logins.TakesAccessTokens));
        Assert.Equal<string>(["https://own.example", "https://app.acme.example"], node.Origins.Origins);
        Assert.Equal(["node-2", "node-3", Vault], node.Witnesses.Witnessed.Select(server => server.Value));
        Assert.Equal((2, 1), (node.Witnesses.Peers.Length, node.Witnesses.Answers));
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(FilePath))), DeploymentReport.Of(node)!.Sha256);
        Assert.Contains("witness node-2 at node-2:8443", DeploymentReport.Of(node)!.Lines);
    }

    [Theory]
    [InlineData("node-1 node-2 node-3")]
    [InlineData("node-2", "witness:nodes=node-2")]
    public void Load_AtTheVault_CountsOnTheFirstSetAndTakesTheVaultsLifeOfALogin(string peers, params string[] overrides)
    {
        (IssuerSettings issuer, WitnessSettings witnesses) = LoadAtVault(Vault, overrides).Configuration!;

        Assert.Equal(7200, issuer.Logins!.Life.TotalSeconds);
        Assert.Equal(peers, string.Join(' ', witnesses.Witnessed));
    }

    [Fact]
    public void Load_SetWithTwentyGoneNodesWithoutKeys_WitnessesAndDialsNoneOfThem()
    {
        JsonArray nodes = _file["sets"]![0]!["nodes"]!.AsArray();
        foreach (string name in Enumerable.Range(1, 20).Select(n => $"gone-{n}").Append("leaving"))
        {
            string address = name == "leaving" ? "https://leaving:8443" : $"https://{name}.invalid:443";
            nodes.Add(
                JsonNode.Parse($$"""{"node_id":"{{name}}","region":"eu","operator":"Acme","address":"{{address}}","retired":true}""")
            );
        }

        Write();

        LoadedConfiguration<NodeConfiguration> loaded = Load(filesOf: null);
        NodeConfiguration node = loaded.Configuration!;
        Assert.Empty(loaded.Warnings);
        Assert.Equal("node-2 node-3", string.Join(' ', node.Witnesses.Peers.Select(peer => peer.Id)));
        Assert.Equal($"node-2 node-3 leaving {Vault}", string.Join(' ', node.Witnesses.Witnessed));
        Assert.Equal(3, DeploymentReport.Of(node)!.Witnesses.Count);
        Assert.Equal((21, 20), (Assert.Single(node.Departures).Nodes.Count, node.Departures[0].Gone.Count));
        Assert.Equal("node-1 node-2 node-3 leaving", string.Join(' ', LoadAtVault(Vault).Configuration!.Item2.Witnessed));
    }

    [Fact]
    public void Load_OwnEntryForTheSameIssuer_WinsFieldByField()
    {
        IssuerSettings issuer = Assert.Single(_settings.Load(Named, $"issuers:0:issuer={Issuer}", "issuers:0:client_ids:0=own").Issuers);

        Assert.EndsWith("jwks.json", issuer.JwksFile, StringComparison.Ordinal);
        Assert.Equal(("own", 600), (Assert.Single(issuer.Logins!.ClientIds), issuer.Logins.Life.TotalSeconds));
    }

    [Fact]
    public void Load_FileThatContinuesAnIssuerOfTheOwnSettings_IsRefusedUnlessTheseSaySoToo()
    {
        _file["issuers"]![0]!["continues"] = new JsonObject { ["issuer"] = " https://login.example", ["subject_claim"] = "sub" };
        Write();

        Assert.Contains("continues https://login.example, an issuer of this server's own", OnlyMistake(), StringComparison.Ordinal);
        string[] own =
        [
            $"issuers:1:issuer={Issuer}",
            "issuers:1:continues:issuer=https://login.example",
            "issuers:1:continues:subject_claim=sub",
        ];
        Assert.Equal("https://login.example", _settings.Load([Named, .. own]).Issuers[1].Continues!.Issuer);
        Assert.Equal("https://login.example", _settings.Load(Named, "issuers:0:issuer=https://other.example").Issuers[1].Continues!.Issuer);
    }

    [Fact]
    public void Keys_OwnFileHasANodeToo_OnlyTheOwnOnesCountForIt()
    {
        using SketchedLog other = new SketchedLog("node-2").Grow(1);
        File.WriteAllText(Path.Combine(_settings.Path, "own.json"), $$"""{ "node-2": ["{{other.Key}}", "{{other.WitnessKey}}"] }""");

        PeerKeys keys = KeysOf("witness:keys=own.json");

        Assert.Equal([true, false, true], ((SketchedLog[])[other, _logs["node-2"], _logs["node-3"]]).Select(log => IsTaken(keys, log)));
    }

    /// <summary>The vault's operator writes the vault's card, and must not be able to sign for a node.</summary>
    [Fact]
    public void Keys_OfANodeInTheVaultsFieldOrTheOtherWayRound_DoNotCount()
    {
        using SketchedLog node = new SketchedLog("node-2").Grow(1);
        using SketchedLog vault = new SketchedLog(Vault).Grow(1);
        _file["vault"]!["log_keys"]!["node-2"] = new JsonArray(node.Key.ToString());
        _file["log_keys"]![Vault] = new JsonArray(vault.Key.ToString());
        Write();

        PeerKeys keys = KeysOf();

        Assert.Equal(
            [false, false, true, true],
            ((SketchedLog[])[node, vault, _logs["node-2"], _logs[Vault]]).Select(log => IsTaken(keys, log))
        );
    }

    [Theory]
    [InlineData("hsm", """{"module":"/tmp/x.so"}""", "hsm: this file cannot give that")]
    [InlineData("Issuers", "[]", "Issuers: this file cannot give that")]
    [InlineData("a\u001bb", "1", "a?b: this file cannot give that")]
    [InlineData("issuers/0/jwks_file", "\"jwks.json\"", "issuers[0].jwks_file: this file cannot give that")]
    [InlineData("issuers/0/access_tokens", "true", "issuers[0].access_tokens: this file cannot give that")]
    [InlineData(
        "issuers/0/continues",
        """{"issuer":"https://a.example","ca_file":"x"}""",
        "issuers[0].continues.ca_file: this file cannot"
    )]
    [InlineData("issuers/0/client_ids", null, "issuers[0].client_ids: is missing")]
    [InlineData("issuers/0/client_ids", "[]", "issuers[0].client_ids: should be a list of 1 to 100")]
    [InlineData("issuers/0/client_ids", """[" "]""", "issuers[0].client_ids[0]: is empty")]
    [InlineData("issuers/0/issuer", "\"http://login.example\"", "issuers[0].issuer: is 'http://login.example'")]
    [InlineData("issuers/0/login_life_s", "1", "issuers[0].login_life_s: is '1'")]
    [InlineData("origins", """["https://app.example/path"]""", "origins[0]: is 'https://app.example/path'")]
    [InlineData("origins", "\"https://app.example\"", "origins: should be a list")]
    [InlineData("sets", """["acme"]""", "sets[0]: should be a JSON object")]
    [InlineData("sets/0/threshold", "1", "sets[0].threshold: 2 to 3")]
    [InlineData(
        "sets/0/nodes/1/ca_file",
        "\"tls.pem\"",
        "sets[0].nodes[1].ca_file: a file of PEM certificates that can be read: 'authorities' has no"
    )]
    [InlineData("log_keys/node-2", null, "log_keys: lacks keys of node-2")]
    [InlineData("log_keys/node-2", """["x"]""", "log_keys: node-2 should have keys as")]
    [InlineData("vault/vault_id", "\"node-2\"", "vault.vault_id: is 'node-2', a node of 'sets'")]
    [InlineData("vault/vault_id", "\"v.example\"", "vault.log_keys: lacks keys of v.example")]
    public void Load_WrongOrForeignField_IsNamed(string field, string? json, string problem)
    {
        string[] steps = field.Split('/');
        JsonObject parent = steps[..^1]
            .Aggregate((JsonNode)_file, (node, step) => (node is JsonArray ? node[step[0] - '0'] : node[step])!)
            .AsObject();
        parent.Remove(steps[^1]);
        if (json is not null)
        {
            parent[steps[^1]] = JsonNode.Parse(json);
        }

        Write();

        Assert.StartsWith($"deployment: {FilePath} cannot be used: {problem}", OnlyMistake(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "it is not complete JSON")]
    [InlineData("{ /* ours */ }", "see line 1; JSON allows no comments")]
    [InlineData("[]", "it should be a JSON object")]
    [InlineData("""{"origins":[],"origins":[]}""", "it has a name twice")]
    [InlineData("""{"issuers":[{"issuer":"\ud800"}]}""", "it has text that is not Unicode")]
    public void Load_NoSuchJson_SaysWhy(string text, string problem)
    {
        File.WriteAllText(FilePath, text);

        Assert.Contains(problem, OnlyMistake(), StringComparison.Ordinal);
    }

    [Fact]
    public void Load_OtherEncodingOrLineEnd_GivesTheSameOrNamesTheCause()
    {
        string text = _file.ToString().ReplaceLineEndings("\r\n");
        File.WriteAllText(FilePath, text, Encoding.UTF8);
        Assert.Equal(2, _settings.Load(Named).Witnesses.Peers.Length);

        foreach (
            Encoding encoding in (Encoding[])[Encoding.Unicode, Encoding.BigEndianUnicode, new UnicodeEncoding(false, byteOrderMark: false)]
        )
        {
            File.WriteAllText(FilePath, text, encoding);
            Assert.EndsWith("it is saved as UTF-16; save it as UTF-8", OnlyMistake(), StringComparison.Ordinal);
        }

        File.WriteAllText(FilePath, text.Replace("Acme", "Äcme", StringComparison.Ordinal), Encoding.Latin1);
        Assert.EndsWith("it is not saved as UTF-8", OnlyMistake(), StringComparison.Ordinal);
        File.WriteAllText(FilePath, text + new string(' ', DeploymentFile.Longest));
        Assert.EndsWith("it is longer than 1 MiB", OnlyMistake(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Stage", "node")]
    public void Load_MutatedFile_IsTakenOrRefusedAndChangesNoOtherSetting()
    {
        NodeConfiguration plain = _settings.Load();
        HashSet<bool> outcomes = [];
        foreach (byte[] mutant in Mutants.Of(Encoding.UTF8.GetBytes(_file.ToString()), Effort.Rounds(400, 20_000), "servers.json", 2))
        {
            File.WriteAllBytes(FilePath, mutant);
            LoadedConfiguration<NodeConfiguration> loaded = Load(filesOf: null);
            outcomes.Add(loaded.Configuration is not null);
            Assert.All(loaded.Mistakes, mistake => Assert.Equal(Deployment.Setting, mistake.Setting));
            if (loaded.Configuration is { } node)
            {
                Assert.Equal((plain.Hsm, plain.DataFolder, plain.Sets[0]), (node.Hsm, node.DataFolder, Assert.Single(node.Sets)));
                Assert.All(node.Issuers.Skip(1), issuer =>
                    Assert.True(issuer is { JwksFile: null, CaFile: null, Logins.TakesAccessTokens: false })
                );
            }
        }

        Assert.Equal(2, outcomes.Count);
    }

    [Fact]
    public void Load_ServerThatTheFileDoesNotList_SaysSo()
    {
        Assert.Contains("it does not list the node node-9", OnlyMistake("node_id=node-9"), StringComparison.Ordinal);
        Assert.Contains($"it does not list the node {Vault}", OnlyMistake($"node_id={Vault}"), StringComparison.Ordinal);
        Assert.Contains(
            "it does not list the vault node-2",
            Assert.Single(LoadAtVault("node-2").Mistakes).Problem,
            StringComparison.Ordinal
        );
        Assert.StartsWith("sets: lacks acme", Assert.Single(_settings.Warnings(Named, "sets:0=typo")).ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData("{", 1)]
    public void Load_FileIsMissingOrHalfWritten_StopsOnlyServe(string? content, int warnings)
    {
        string[] own = ["witness:answers=2", $"limits:accounts:0:issuer={Issuer}", "limits:accounts:0:subject=bank"];
        File.Delete(FilePath);
        if (content is not null)
        {
            File.WriteAllText(FilePath, content);
        }

        LoadedConfiguration<NodeConfiguration> loaded = Load(filesOf: ["hsm"], own);

        Assert.Equal((0, warnings), (loaded.Mistakes.Count, loaded.Warnings.Count));
        Assert.Contains(
            content is null ? "'custody deployment make' makes it" : "not complete JSON",
            OnlyMistake(own),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("node-3", null, "issuers:0:client_ids:0=app")]
    [InlineData("node-3", "several client ids", "issuers:0:client_ids:0=app", "issuers:0:client_ids:1=other")]
    [InlineData("node-3", "several issuers", "issuers:0:client_ids:0=app", "issuers:1:issuer=https://login.other.example")]
    [InlineData("node-1", "no servers.json lists this node in all of them", "issuers:0:client_ids:0=app")]
    public void Load_OfANodeWithTwoSets_WarnsIfTheyMayBeOfTwoServices(string node, string? sign, params string[] more)
    {
        string[] warnings =
        [
            .. _settings
                .Warnings([Named, $"node_id={node}", "sets:1=other", $"issuers:0:issuer={Issuer}", .. more])
                .Select(warning => warning.ToString()),
        ];

        Assert.Equal(sign is null ? 0 : 1, warnings.Length);
        Assert.All(warnings, warning =>
            Assert.Contains($"{sign}. If they belong to different services", warning, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void CompareKeys_OwnKeysDiffer_SaysHow()
    {
        Deployment deployment = _settings.Load(Named).Deployment!;
        string[] listed = [_logs["node-1"].Key.ToString(), _logs["node-1"].WitnessKey.ToString()];

        Assert.Null(deployment.CompareKeys("node-1", listed));
        Assert.Contains("lacks log keys of node-1", deployment.CompareKeys("node-1", [.. listed, "new"]), StringComparison.Ordinal);
        Assert.Contains("are not this server's", deployment.CompareKeys("node-1", listed[1..]), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _settings.Dispose();
        _logs.Values.ToList().ForEach(log => log.Dispose());
    }

    private static bool IsTaken(PeerKeys keys, SketchedLog log) => keys.IsSignedBy(log.Node, log.Sign());

    private static string Set(string id, params string[] nodes)
    {
        IEnumerable<string> entries = nodes.Select(n =>
            $$"""{"node_id":"{{n}}","region":"{{n}}","operator":"Acme","address":"https://{{n}}:8443"}"""
        );
        return $$"""{"set_id":"{{id}}","threshold":2,"allow_dominant_operator":true,"nodes":[{{string.Join(',', entries)}}]}""";
    }

    private string Keys(params string[] servers) =>
        $"{{{string.Join(',', servers.Select(name => $"\"{name}\":[\"{_logs[name].Key}\",\"{_logs[name].WitnessKey}\"]"))}}}";

    private void Write() => File.WriteAllText(FilePath, _file.ToJsonString());

    private string OnlyMistake(params string[] overrides) => Assert.Single(_settings.Mistakes([Named, .. overrides])).ToString();

    private PeerKeys KeysOf(params string[] overrides) =>
        new(_settings.Load([Named, .. overrides]).Witnesses, NullLogger<PeerKeys>.Instance);

    private LoadedConfiguration<NodeConfiguration> Load(string[]? filesOf, params string[] overrides) =>
        ConfigurationLoader.Load(Path.Combine(_settings.Path, "node.json"), [Named, .. overrides], NodeConfiguration.Read, filesOf);

    private LoadedConfiguration<Tuple<IssuerSettings, WitnessSettings>> LoadAtVault(string name, params string[] overrides) =>
        ConfigurationLoader.Load(Path.Combine(_settings.Path, "node.json"), [Named, .. overrides], settings =>
        {
            DeploymentFile? file = Deployment.Read(settings, name, isVault: true)!.Content;
            return Tuple.Create(IssuerSettings.ReadAll(settings, "vault")[^1], WitnessSettings.Read(settings, witness: null, name, file));
        });
}
