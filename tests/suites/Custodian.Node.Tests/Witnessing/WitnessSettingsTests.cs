using Custodian.Node.Host;
using Custodian.Node.Tests.Host;
using Custodian.Server.Log;
using Custodian.Server.Settings;

namespace Custodian.Node.Tests.Witnessing;

public sealed class WitnessSettingsTests : IDisposable
{
    private readonly SettingsFolder _settings = new();

    [Fact]
    public void Load_WithoutSettings_WitnessesNobody()
    {
        WitnessSettings witnesses = _settings.Load().Witnesses;

        Assert.Empty(witnesses.Peers);
        Assert.Empty(witnesses.Public);
        Assert.Equal((0, 0, false), (witnesses.Majority, witnesses.Answers, witnesses.IsLogPublic));
    }

    [Fact]
    public void Load_TwoSets_TakesEachOtherNodeOnceWithoutRetiredOnes()
    {
        WriteSet("one.json", "node-1", "node-2", "node-3!");
        WriteSet("two.json", "node-2", "node-4", "node-1");
        WriteKeys("node-2", "node-4");

        WitnessSettings witnesses = _settings
            .Load("witness:set_files:0=one.json", "witness:set_files:1=two.json", "witness:keys=log-keys.json", "log:public=True")
            .Witnesses;

        Assert.Equal(["node-2", "node-4"], witnesses.Peers.Select(peer => peer.Id!.Value.Value));
        Assert.Equal((2, 1, true), (witnesses.Majority, witnesses.Answers, witnesses.IsLogPublic));
        Assert.Equal(["node-2", "node-4", "node-3"], witnesses.Witnessed.Select(server => server.Value));
    }

    /// <summary>A vault needs only some nodes of a set. The others need no keys, and nobody waits for them.</summary>
    [Fact]
    public void Load_VaultThatNamesTwoNodesOfFive_CountsOnlyThese()
    {
        WriteSet("set.json", "node-1", "node-2", "node-3", "node-4", "node-5");
        WriteKeys("node-2", "node-4");

        LoadedConfiguration<WitnessSettings> loaded = LoadOfVault("witness:nodes:0=node-4", "witness:nodes:1=node-2");

        Assert.Empty(loaded.Mistakes);
        Assert.Equal(["node-2", "node-4"], loaded.Configuration!.Peers.Select(peer => peer.Id!.Value.Value));
        Assert.Equal((2, 1), (loaded.Configuration.Majority, loaded.Configuration.Answers));
    }

    [Fact]
    public void Load_VaultThatNamesARetiredOrUnknownNode_NamesTheSetting()
    {
        WriteSet("set.json", "node-1", "node-2!");
        WriteKeys("node-1", "node-2");

        IReadOnlyList<SettingMistake> mistakes = LoadOfVault(
            "witness:nodes:0=node-1",
            "witness:nodes:1=node-2",
            "witness:nodes:2=node-9"
        ).Mistakes;

        Assert.Equal(["witness:nodes:1", "witness:nodes:2"], mistakes.Select(mistake => mistake.Setting));
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(3, 1)]
    [InlineData(4, 2)]
    [InlineData(5, 2)]
    public void Load_NodesOfOneSet_NeedsSoManyAnswersThatOneKnowsWhatAMajorityHolds(int nodes, int answers)
    {
        string[] names = [.. Enumerable.Range(1, nodes).Select(i => $"node-{i}")];
        WriteSet("set.json", names);
        WriteKeys(names);

        WitnessSettings witnesses = _settings.Load("witness:set_files=set.json", "witness:keys=log-keys.json").Witnesses;

        Assert.Equal(answers, witnesses.Answers);
        Assert.True(witnesses.Answers + witnesses.Majority > witnesses.Peers.Length);
    }

    [Fact]
    public void Load_LogOfAVault_IsWitnessedButTheVaultIsNoPeer()
    {
        WriteSet("set.json", "node-1", "node-2");
        WriteKeys("node-2");
        using var vault = new SketchedLog("vault.example");
        File.WriteAllText(Path.Combine(_settings.Path, "vault-keys.json"), $$"""{ "vault.example": ["{{vault.Key}}"] }""");

        WitnessSettings both = _settings
            .Load(
                "witness:set_files=set.json",
                "witness:keys=log-keys.json",
                "witness:logs=vault.example",
                "witness:log_keys=vault-keys.json"
            )
            .Witnesses;
        WitnessSettings vaultAlone = _settings.Load("witness:logs:0=vault.example", "witness:log_keys=vault-keys.json").Witnesses;

        Assert.Equal(["node-2", "vault.example"], both.Witnessed.Select(server => server.Value));
        Assert.Equal((1, 1), (both.Peers.Length, both.Answers));
        Assert.Equal(["vault.example"], vaultAlone.Witnessed.Select(server => server.Value));
        Assert.Equal((0, 0), (vaultAlone.Peers.Length, vaultAlone.Answers));
    }

    /// <summary>The setting is for a single start, and is easily forgotten.</summary>
    [Theory]
    [InlineData(null, true)]
    [InlineData("hsm", true)]
    [InlineData(null, false)]
    [InlineData("hsm", false)]
    public void Load_NoAnswersNeeded_WarnsEachCommandIfItIsSet(string? filesOf, bool isSet)
    {
        WriteSet("set.json", "node-1", "node-2");
        WriteKeys("node-2");

        LoadedConfiguration<NodeConfiguration> loaded = ConfigurationLoader.Load(
            Path.Combine(_settings.Path, "node.json"),
            ["witness:set_files=set.json", "witness:keys=log-keys.json", .. isSet ? ["witness:answers=0"] : Array.Empty<string>()],
            NodeConfiguration.Read,
            filesOf is null ? null : [filesOf]
        );

        Assert.Equal(isSet ? ["witness:answers"] : [], loaded.Warnings.Select(warning => warning.Setting));
    }

    /// <summary>Most commands do not read the witnesses' files, so they do not know how many witnesses there are.</summary>
    [Fact]
    public void Load_ForACommandWithoutTheseFiles_TakesAnyNumberOfAnswers()
    {
        LoadedConfiguration<NodeConfiguration> loaded = ConfigurationLoader.Load(
            Path.Combine(_settings.Path, "node.json"),
            ["witness:set_files=set.json", "witness:keys=log-keys.json", "witness:answers=2"],
            NodeConfiguration.Read,
            filesOf: ["hsm"]
        );

        Assert.Empty(loaded.Mistakes);
    }

    [Theory]
    [InlineData("witness:keys", "is missing", "witness:set_files=set.json")]
    [InlineData("witness:keys", "lacks keys of node-3", "witness:set_files=set.json", "witness:keys=log-keys.json")]
    [InlineData("witness:keys", "cannot be used", "witness:set_files=set.json", "witness:keys=set.json")]
    [InlineData("witness:log_keys", "witness:logs needs a file", "witness:logs=vault.example", "witness:keys=log-keys.json")]
    [InlineData("witness:log_keys", "lacks keys of vault.example", "witness:logs=vault.example", "witness:log_keys=log-keys.json")]
    [InlineData("witness:logs", "no node of witness:set_files", "witness:set_files=set.json", "witness:logs=node-2", "witness:keys=x")]
    [InlineData("witness:set_files", "there is no file", "witness:set_files=other.json", "witness:keys=log-keys.json")]
    [InlineData(
        "witness:set_files",
        "no usable set file: keys: no such field",
        "witness:set_files=jwks.json",
        "witness:keys=log-keys.json"
    )]
    [InlineData("witness:answers", "from 0 to 0", "witness:answers=1")]
    [InlineData("witness:public:0:url", "an https address", "witness:public:0:url=http://w.example", "witness:public:0:key=x")]
    [InlineData("witness:public_interval_s", "from 1 to 86400", "witness:public_interval_s=0")]
    [InlineData("log:public", "true or false", "log:public=yes")]
    public void Load_WrongSetting_IsNamed(string setting, string problem, params string[] overrides)
    {
        WriteSet("set.json", "node-1", "node-2", "node-3");
        WriteKeys("node-2");

        IReadOnlyList<SettingMistake> mistakes = ConfigurationLoader
            .Load(Path.Combine(_settings.Path, "node.json"), overrides, NodeConfiguration.Read)
            .Mistakes;

        Assert.Contains(mistakes, mistake => mistake.Setting == setting && mistake.Problem.Contains(problem, StringComparison.Ordinal));
    }

    public void Dispose() => _settings.Dispose();

    /// <summary>Others would take its log for that of the node.</summary>
    [Fact]
    public void Load_VaultWithTheNameOfANode_IsRefused()
    {
        WriteSet("set.json", "node-1", "vault.example");
        WriteKeys("node-1", "vault.example");

        Assert.Equal("vault_id", Assert.Single(LoadOfVault().Mistakes).Setting);
    }

    private LoadedConfiguration<WitnessSettings> LoadOfVault(params string[] overrides) =>
        ConfigurationLoader.Load<WitnessSettings>(
            Path.Combine(_settings.Path, "node.json"),
            ["witness:set_files=set.json", "witness:keys=log-keys.json", .. overrides],
            settings => WitnessSettings.Read(settings, witness: null, "vault.example")
        );

    /// <summary>Writes a set file. An exclamation mark after a name marks a retired node.</summary>
    private void WriteSet(string file, params string[] nodes)
    {
        IEnumerable<string> members = nodes.Select(node =>
            $$"""
            {"node_id":"{{node.TrimEnd('!')}}","region":"{{node}}","operator":"{{node}}","address":"https://{{node.TrimEnd('!')}}:8443","retired":{{(node[^1]
            == '!' ? "true" : "false")}}}
            """
        );
        int threshold = (nodes.Count(node => node[^1] != '!') / 2) + 1;
        File.WriteAllText(
            Path.Combine(_settings.Path, file),
            $$"""{"set_id":"acme","threshold":{{threshold}},"allow_dominant_operator":true,"nodes":[{{string.Join(",", members)}}]}"""
        );
    }

    private void WriteKeys(params string[] nodes)
    {
        using var file = new StreamWriter(Path.Combine(_settings.Path, "log-keys.json"));
        foreach (string node in nodes)
        {
            using var log = new SketchedLog(node);
            file.WriteLine($$"""{ "{{node}}": ["{{log.Key}}", "{{log.WitnessKey}}"] }""");
        }
    }
}
