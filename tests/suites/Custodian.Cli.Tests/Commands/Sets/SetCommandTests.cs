using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Commands.Sets;

/// <summary>Tests <c>custody set</c>. It makes a set file from the operators' cards and checks that the nodes answer.</summary>
public sealed class SetCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Console _console = new();

    private string Out => _folder["custodians.json"];

    public void Dispose()
    {
        _folder.Dispose();
        _console.Dispose();
    }

    [Fact]
    public async Task Make_FiveCards_IsASetWithTheSmallestMajority()
    {
        Assert.Equal(ExitCode.Done, await _console.RunAsync(["set", "make", "--out", Out, .. Cards(5)]));

        var set = CustodianSet.Load(Out);
        Assert.Equal(("acme", 3, 3), (set.Id.Value, set.Threshold, set.MinThreshold));
        Assert.Equal(["node-1", "node-2", "node-3", "node-4", "node-5"], set.Nodes.Select(n => n.Id.Value));
        Assert.Contains("any 3 of 5 nodes give a key back, so 2 may be lost", _console.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_WithoutOut_PrintsTheSetAlone()
    {
        Assert.Equal(ExitCode.Done, await _console.RunAsync(["set", "make", .. Cards(2), "--allow", "no_spare_node"]));

        Assert.Equal(2, CustodianSet.Parse(_console.Output).Threshold);
        Assert.Contains("all 2 nodes are needed", _console.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2, 2)]
    [InlineData(3, 3)]
    public async Task Make_NewSetThatNeedsEveryNode_IsRefusedAndNothingIsWritten(int nodes, int threshold)
    {
        Assert.Equal(
            ExitCode.Conflict,
            await _console.RunAsync(["set", "make", "--out", Out, "--threshold", $"{threshold}", .. Cards(nodes)])
        );

        Assert.True(Warned($"a recovery would need all {nodes} nodes"), _console.Messages);
        Assert.False(File.Exists(Out));
    }

    /// <summary>In a change, a number after <c>+</c> stands for a node's card.</summary>
    [Theory]
    [InlineData(3, 2, "--retire node-1", true)]
    [InlineData(3, 2, "--gone node-1", true)]
    [InlineData(3, 2, "--threshold 3", true)]
    [InlineData(5, 3, "--gone node-1 --gone node-2", true)]
    [InlineData(2, 2, "--threshold 3 +3", true)]
    [InlineData(3, 2, "--gone node-1 +4", false)]
    [InlineData(2, 2, "+1", false)]
    [InlineData(2, 2, "--retire node-1 +3", false)]
    [InlineData(3, 3, "--retire node-1", false)]
    public async Task Make_FromASetInUse_RefusesOnlyAChangeForTheWorse(int nodes, int threshold, string change, bool isRefused)
    {
        string[] cards = Cards(5);
        await _console.RunAsync([
            "set",
            "make",
            "--out",
            Out,
            "--threshold",
            $"{threshold}",
            .. cards[..nodes],
            "--allow",
            "no_spare_node",
        ]);
        string before = await File.ReadAllTextAsync(Out);
        IEnumerable<string> words = change.Split(' ').Select(word => word is ['+', var number] ? cards[number - '1'] : word);

        int status = await _console.RunAsync(["set", "make", "--from", Out, "--out", Out, "--force", .. words]);

        Assert.Equal((isRefused ? ExitCode.Conflict : ExitCode.Done, isRefused), (status, Warned("add --allow no_spare_node")));
        if (isRefused)
        {
            Assert.Equal(before, await File.ReadAllTextAsync(Out));
        }
    }

    [Fact]
    public async Task Make_ThresholdBelowTheMajority_NamesThatMistakeAlone()
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["set", "make", "--threshold", "1", .. Cards(3)]));

        Assert.Contains("these nodes cannot form a set: threshold: 2 to 3 for 3 nodes", _console.Messages, StringComparison.Ordinal);
        Assert.DoesNotContain("operator", _console.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("protects nobody", 1, null, null)]
    [InlineData("\"OPERATOR-1\" and \"operator-1\" look like one name", 3, "operator", "OPERATOR-1")]
    [InlineData("\"region 1\" and \"region1\" look like one name", 3, "region", "region 1")]
    [InlineData("\"region1\" is that of nodes[0] already", 3, "region", "region1")]
    [InlineData("\"node-1\" is that of nodes[0] already", 3, "node_id", "node-1")]
    [InlineData("address: https://host:port", 3, "address", "node-3.example")]
    public async Task Make_CardsThatMakeNoGoodSet_AreRefusedAndNothingIsWritten(string why, int nodes, string? field, string? value)
    {
        string[] cards = Cards(nodes);
        if (field is not null)
        {
            Change(cards[^1], card => card["node"]![field] = value);
        }

        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["set", "make", "--out", Out, .. cards]));

        Assert.Contains(why, _console.Messages, StringComparison.Ordinal);
        Assert.False(File.Exists(Out));
    }

    [Fact]
    public async Task Make_NodeThatDoesNotServeTheSet_IsNamed()
    {
        string[] cards = Cards(3);
        Change(cards[1], card => card["sets"] = new JsonArray("other"));

        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["set", "make", "--set-id", "acme", .. cards]));

        Assert.Contains("node-2 does not serve the set acme, only other", _console.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_FromASetInUse_AddsReplacesAndRetires()
    {
        string[] cards = Cards(6);
        await _console.RunAsync(["set", "make", "--out", Out, .. cards[..5]]);
        Change(cards[1], card => card["node"]!["address"] = "https://moved.example:8443");

        string next = _folder["next.json"];
        int status = await _console.RunAsync(["set", "make", "--from", Out, "--retire", "node-1", "--out", next, cards[1], cards[5]]);

        Assert.Equal(ExitCode.Done, status);
        var set = CustodianSet.Load(next);
        Assert.Equal(("acme", 3, 3), (set.Id.Value, set.Threshold, set.MinThreshold));
        Assert.Equal(["node-1"], set.Nodes.Where(n => n.Retired).Select(n => n.Id.Value));
        Assert.Equal(5, set.Participants.Length);
        Assert.Equal("moved.example", set.Nodes[1].Address.Host);
    }

    /// <summary>
    /// A thief can enrol a key at the new nodes alone. The key of a user who has not renewed must count more than that one.
    /// </summary>
    [Theory]
    [InlineData(3, 5, 0, false)]
    [InlineData(3, 6, 0, true)]
    [InlineData(3, 7, 0, true)]
    [InlineData(5, 9, 0, false)]
    [InlineData(5, 6, 1, false)]
    [InlineData(5, 7, 2, true)]
    [InlineData(5, 8, 3, true)]
    public async Task Make_FromASetInUse_WarnsIfTooManyNodesAreNew(int before, int after, int retired, bool warns)
    {
        string[] cards = Cards(after);
        await _console.RunAsync(["set", "make", "--out", Out, .. cards[..before]]);
        IEnumerable<string> retire = Enumerable.Range(1, retired).SelectMany(i => new[] { "--retire", $"node-{i}" });

        int status = await _console.RunAsync(["set", "make", "--from", Out, "--out", _folder["next.json"], .. retire, .. cards[before..]]);

        Assert.Equal(ExitCode.Done, status);
        Assert.Equal(warns, _console.Messages.Contains("warning: too many nodes are new at once", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(5, 5, 2, false, false)]
    [InlineData(5, 7, 2, false, false)]
    [InlineData(5, 7, 3, true, false)]
    [InlineData(5, 8, 3, true, true)]
    [InlineData(3, 4, 1, false, false)]
    [InlineData(3, 5, 1, false, true)]
    public async Task Make_NodesAreCalledGone_WarnsIfTooManyAreGoneOrNew(int before, int after, int gone, bool manyGone, bool manyNew)
    {
        string[] cards = Cards(after);
        await _console.RunAsync(["set", "make", "--out", Out, .. cards[..before]]);

        string[] change = [.. Enumerable.Range(1, gone).SelectMany(i => new[] { "--gone", $"node-{i}" }), .. cards[before..]];
        change = after - gone == 3 && before == 5 ? [.. change, "--allow", "no_spare_node"] : change;
        int status = await _console.RunAsync(["set", "make", "--from", Out, .. change]);
        await ChangeSetAsync([.. change, "--allow", "risky_change"]);

        Assert.Equal(manyGone ? ExitCode.Conflict : ExitCode.Done, status);

        Assert.Equal(gone, CustodianSet.Load(Out).Gone.Length);
        Assert.Equal((manyGone, manyNew), (Warned("nodes are gone at once"), Warned("too many nodes are new at once")));
    }

    [Fact]
    public async Task Make_GoneByMistake_OnlyTheCardBringsTheNodeBack()
    {
        string[] cards = Cards(5);
        await _console.RunAsync(["set", "make", "--out", Out, .. cards]);
        string first = await File.ReadAllTextAsync(Out);
        await ChangeSetAsync("--gone", "node-2");

        Assert.Equal(ExitCode.Usage, await _console.RunAsync("set", "make", "--from", Out, "--retire", "node-2"));
        await ChangeSetAsync("--retire", "node-2", cards[1]);
        Assert.Equal("node-2.example", Assert.Single(CustodianSet.Load(Out).Nodes, node => node.Retired).Address.Host);
        await ChangeSetAsync(cards[1]);

        Assert.Equal(first, await File.ReadAllTextAsync(Out));
    }

    /// <summary>Not all of these names are host names, or fit before another label.</summary>
    [Fact]
    public async Task Make_OddNamesAreGone_EachGetsAHostOfItsOwn()
    {
        string[] names = ["0", "a..b", "a.-b", "a-b", "a.b", "xn--a", "1.2.3.4", new string('z', 63)];
        await _console.RunAsync(["set", "make", "--out", Out, .. Cards(3)]);

        await ChangeSetAsync([.. names.SelectMany(name => new[] { "--gone", name })]);

        var set = CustodianSet.Load(Out);
        Assert.Equal(names, set.Gone.Select(node => node.Id.Value));
        Assert.All(set.Gone, node => Assert.Matches(@"^gone-[0-9a-f]{16}\.invalid$", node.Address.Host));
        Assert.Equal(ExitCode.Usage, await _console.RunAsync("set", "make", "--from", Out, "--gone", "Node 0"));
    }

    /// <summary>The operator of a gone node sends no card any more.</summary>
    [Fact]
    public async Task Make_GoneNodeWritesANameInAnotherWay_DoesNotCount()
    {
        string[] cards = Cards(4);
        await _console.RunAsync(["set", "make", "--out", Out, .. cards[..3]]);
        Change(cards[3], card => card["node"]!["region"] = "Region 1");

        await ChangeSetAsync("--gone", "node-1", cards[3]);

        Assert.Empty(CustodianSet.Load(Out).NameVariants);
    }

    [Fact]
    public async Task Make_SuccessorRunsAnotherNode_IsRefused()
    {
        string[] cards = Cards(5);
        await _console.RunAsync(["set", "make", "--out", Out, .. cards]);
        Change(cards[0], card => card["node"]!["operator"] = "operator-2");

        Assert.Equal(ExitCode.Conflict, await _console.RunAsync("set", "make", "--from", Out, cards[0]));
        Assert.True(Warned("node-1 passes from operator-1 to operator-2, who runs another node of the set"));
    }

    [Fact]
    public async Task Make_AnotherThreshold_KeepsRecordsOfTheFormerOneReadable()
    {
        await _console.RunAsync(["set", "make", "--out", Out, .. Cards(5)]);

        Assert.Equal(ExitCode.Done, await _console.RunAsync("set", "make", "--from", Out, "--threshold", "4", "--out", Out, "--force"));

        var set = CustodianSet.Load(Out);
        Assert.Equal((4, 3), (set.Threshold, set.MinThreshold));
    }

    [Fact]
    public async Task Make_CardWithARoot_PutsItBesideTheSet()
    {
        string[] cards = Cards(3);
        using var root = TestCertificate.Authority();
        Change(cards[2], card => card["ca"] = root.ExportCertificatePem());

        Assert.Equal(ExitCode.Done, await _console.RunAsync(["set", "make", "--out", Out, .. cards]));

        Assert.Equal(root.Thumbprint, Assert.Single(CustodianSet.Load(Out).Nodes[2].Authorities).Thumbprint);
    }

    /// <summary>An operator chooses the node's name. It must not lead to a file of the person who joins the cards.</summary>
    [Fact]
    public async Task Make_CardNamedLikeAPrivateKey_LeavesThatFileAlone()
    {
        string[] cards = Cards(3);
        using var root = TestCertificate.Authority();
        Change(cards[2], card =>
        {
            card["node"]!["node_id"] = "private";
            card["ca"] = root.ExportCertificatePem();
        });
        string key = _folder.Write("private.pem", "the only copy");

        Assert.Equal(ExitCode.Done, await _console.RunAsync(["set", "make", "--out", Out, "--force", .. cards]));

        Assert.Equal("the only copy", await File.ReadAllTextAsync(key));
    }

    [Fact]
    public async Task Make_SetFileIsThereAlready_WritesNothingAndCanBeRunAgainWithAnotherName()
    {
        string[] cards = Cards(3);
        using var root = TestCertificate.Authority();
        Change(cards[2], card => card["ca"] = root.ExportCertificatePem());
        await File.WriteAllTextAsync(Out, "another set");
        string[] before = _folder.Names();

        Assert.Equal(ExitCode.Output, await _console.RunAsync(["set", "make", "--out", Out, .. cards]));
        Assert.Equal(before, _folder.Names());

        // The second run finds the certificates of the first.
        Assert.Equal(ExitCode.Done, await _console.RunAsync(["set", "make", "--out", _folder["one.json"], .. cards]));
        Assert.Equal(ExitCode.Done, await _console.RunAsync(["set", "make", "--out", _folder["two.json"], .. cards]));
    }

    [Fact]
    public async Task Fingerprint_OfASet_IsTheOneThatUsersType()
    {
        await _console.RunAsync(["set", "make", "--out", Out, .. Cards(3)]);

        Assert.Equal(ExitCode.Done, await _console.RunAsync("set", "fingerprint", Out));

        string shown = _console.Output.Split('\n')[^2];
        Assert.True(CustodianSet.IsFingerprint(shown, CustodianSet.Load(Out), login: null));
    }

    [Fact]
    public async Task Fingerprint_GoneNode_NeedsNoLogKeysButItsEntryInTheLogin()
    {
        await _console.RunAsync(["set", "make", "--out", Out, "--gone", "node-3", .. Cards(3), "--allow", "no_spare_node"]);
        _folder.Write("log-keys.json", PublishedFiles.NewKeys("node-1", "node-2"));
        _folder.Write(
            "login.json",
            """
            { "issuer": "https://login.example", "client_id": "custodian", "scope": "custody",
              "nodes": [{ "node_id": "node-1", "audience": "one" }, { "node_id": "node-2", "audience": "two" }] }
            """
        );

        Assert.Equal(ExitCode.Done, await _console.RunAsync("set", "fingerprint", Out));

        Assert.False(Warned("has no keys"));
    }

    [Fact]
    public async Task Check_GoneNode_IsNotAsked()
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        await custody.Set[1].StopAsync();
        await _console.RunAsync("set", "make", "--from", custody.Folder["set.json"], "--gone", "node-2", "--out", Out);

        Assert.Equal(ExitCode.Done, await _console.RunAsync("set", "check", Out));
    }

    [Fact]
    public async Task Check_NodesAsDescribed_SaysSo()
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        custody.Set[1].Script.ReadyStatus = 503;

        Assert.Equal(ExitCode.Done, await _console.RunAsync("set", "check", custody.Folder["set.json"]));

        Assert.Contains("node-1: ready, certificate until ", _console.Output, StringComparison.Ordinal);
        Assert.Contains("node-2: NOT READY", _console.Output, StringComparison.Ordinal);
        Assert.All(custody.Set.Nodes, node => Assert.Empty(node.Script.Calls));
    }

    [Fact]
    public async Task Check_AnotherNodeAnotherKeyNoNode_NamesEach()
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        custody.Set[0].Script.ReportedId = "node-9";
        custody.Set[1].Script.ReadyStatus = 404;
        await custody.Set[2].StopAsync();
        string file = custody.Folder["set.json"];
        Change(file, set => set["nodes"]![3]!["spki_sha256"] = new JsonArray(TestCertificate.Pin(custody.Set[4].Certificate)));

        Assert.Equal(ExitCode.Failed, await _console.RunAsync("set", "check", file));

        string seen = TestCertificate.Pin(custody.Set[3].Certificate);
        Assert.Contains("4 of 5 nodes did not answer, or differ from", _console.Messages, StringComparison.Ordinal);
        Assert.Contains("node-1: faulty: it calls itself node-9", _console.Messages, StringComparison.Ordinal);
        Assert.Contains("node-2: faulty: what answers there is no custodian", _console.Messages, StringComparison.Ordinal);
        Assert.Contains("node-3: not reached", _console.Messages, StringComparison.Ordinal);
        Assert.Contains(
            $"has the pin {seen}; if its operator confirms this pin, add it to the set file as spki_sha256",
            _console.Messages,
            StringComparison.Ordinal
        );
        Assert.Contains("node-5: ready", _console.Messages, StringComparison.Ordinal);
    }

    private static void Change(string file, Action<JsonNode> change)
    {
        JsonNode json = JsonNode.Parse(File.ReadAllText(file))!;
        change(json);
        File.WriteAllText(file, json.ToJsonString());
    }

    private bool Warned(string text) => _console.Messages.Contains(text, StringComparison.Ordinal);

    private async Task ChangeSetAsync(params string[] change) =>
        Assert.True(
            await _console.RunAsync(["set", "make", "--from", Out, "--out", Out, "--force", .. change]) == ExitCode.Done,
            _console.Messages
        );

    private string[] Cards(int nodes) =>
        [
            .. Enumerable
                .Range(1, nodes)
                .Select(i =>
                    _folder.Write(
                        $"card-{i}.json",
                        $$"""
                        { "sets": ["acme", "of-{{i}}"],
                          "node": { "node_id": "node-{{i}}", "region": "region{{i}}", "operator": "operator-{{i}}", "address": "https://node-{{i}}.example:8443" } }
                        """
                    )
                ),
        ];
}
