using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>Tests <c>custody deployment make</c> for a deployment that people use already.</summary>
public sealed class DeploymentChangeTests : IDisposable
{
    private readonly OperatorsDesk _desk = new();

    public void Dispose() => _desk.Dispose();

    [Fact]
    public async Task Make_Again_WritesTheSameIntoTheNextFolderAndMovesTheLink()
    {
        await _desk.MustMakeAsync();
        string servers = _desk.Made("servers.json");

        await _desk.MustMakeAsync();

        Assert.Equal(servers, _desk.Made("servers.json"));
        Assert.Equal("2", new FileInfo(_desk.Folder["out/current"]).LinkTarget);
        Assert.Equal(
            ["1", "2", "current"],
            Directory.GetFileSystemEntries(_desk.Folder["out"]).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Make_MoreNodes_KeepsTheLowestThresholdForGood()
    {
        await _desk.MustMakeAsync();
        _desk.UseNodes(1, 2, 3, 4, 5);

        await _desk.MustMakeAsync();
        Assert.DoesNotContain("too many nodes", _desk.Messages, StringComparison.Ordinal);
        await _desk.MustMakeAsync();

        Assert.Equal((3, 2), (_desk.MadeSet().Threshold, _desk.MadeSet().MinThreshold));
    }

    [Fact]
    public async Task Make_SetThatNeedsEveryNode_NeedsTheWaiverOnlyOnce()
    {
        _desk.UseNodes(1, 2);
        await _desk.MustMakeAtARiskAsync("no_spare_node");
        _desk.WriteApp(("public/index.html", "<p>the next release"));

        await _desk.MustMakeAsync();
        _desk.Set("set.from", "'out/current/published/custodians.json'");
        await _desk.MustMakeAsync("other");
    }

    [Theory]
    [InlineData("set.retired", "['node-3']")]
    [InlineData("set.gone", "['node-3']")]
    [InlineData("set.threshold", "3")]
    public async Task Make_ChangeThatLeavesNoNodeToSpare_IsRefusedAndTheLinkStays(string field, string json)
    {
        await _desk.MustMakeAsync();
        _desk.Set(field, json);

        Assert.Equal(ExitCode.Conflict, await _desk.MakeAsync(options: ["--allow", "risky_change"]));

        Assert.Equal("1", new FileInfo(_desk.Folder["out/current"]).LinkTarget);
        await _desk.MustMakeAtARiskAsync("no_spare_node");
    }

    [Fact]
    public async Task Make_SetThatGivesNoKeyBack_IsRefusedAndTheLinkStays()
    {
        await _desk.MustMakeAsync();
        _desk.UseNodes(1, 4, 5);
        _desk.Set("set.gone", "['node-2', 'node-3']");

        Assert.Equal(ExitCode.Conflict, await _desk.MakeAsync(options: ["--allow", "no_spare_node"]));

        Assert.Equal("1", new FileInfo(_desk.Folder["out/current"]).LinkTarget);
        Assert.Contains("no secret and no sheet gives a key back", await _desk.MustMakeAtARiskAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_TooManyNewNodes_Warns()
    {
        _desk.UseNodes(1, 2);
        await _desk.MustMakeAtARiskAsync("no_spare_node");
        _desk.UseNodes(1, 2, 3, 4, 5);

        await _desk.MustMakeAsync();

        Assert.Contains("warning: too many nodes are new", _desk.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_NodeWithoutItsCard_MustRetireBeforeItLeaves()
    {
        using var root = TestCertificate.Authority();
        _desk.Set("ca", JsonValue.Create(root.ExportCertificatePem()).ToJsonString(), "node-3.json");
        await _desk.MustMakeAsync();
        _desk.UseNodes(1, 2, 4);
        await _desk.MustRefuseAsync("nodes should be a list with the card of node-3");

        _desk.Set("set.retired", "['node-3']");
        await _desk.MustMakeAsync();
        CustodianNode retired = Assert.Single(_desk.MadeSet().Nodes, node => node.Retired);
        Assert.Equal(("node-3", root.Thumbprint), (retired.Id.Value, Assert.Single(retired.Authorities).Thumbprint));
        Assert.NotNull(_desk.MadeJson("servers.json")["log_keys"]!["node-3"]);

        _desk.Set("set.retired", null);
        await _desk.MustMakeAsync();
        Assert.Equal(3, _desk.MadeSet().Nodes.Length);
        Assert.Equal("node-3", Assert.Single(_desk.MadeSet().Gone).Id.Value);
        Assert.Contains(
            "warning: the retired node node-3 is not in the description, so it is gone",
            _desk.Messages,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("set.set_id", "'other'", "set.set_id should be acme")]
    [InlineData("set.allow_dominant_operator", null, "operator \"Acme\" has 3 nodes")]
    [InlineData("vault", null, "vault should be a card with the vault_id vault.acme")]
    [InlineData("login.issuer", "'https://login.acme.example/'", "login.issuer should be https://login.acme.example:")]
    [InlineData("login.subject_claim", "'oid'", "login.subject_claim should be sub")]
    public async Task Make_ChangeThatHidesWhatPeopleStored_IsRefused(string field, string? json, string why)
    {
        await _desk.MustMakeAsync();
        _desk.Set(field, json);

        await _desk.MustRefuseAsync(why);
    }

    [Fact]
    public async Task Make_IssuerThatMoves_MustContinueTheFirstOneForGood()
    {
        const string First = "{'issuer':'https://login.acme.example','subject_claim':'former_sub'}";
        await _desk.MustMakeAsync();
        _desk.Set("login.issuer", "'https://second.example'");
        _desk.Set("login.continues", First);

        await _desk.MustMakeAsync();

        JsonNode[] logins =
        [
            _desk.MadeJson("servers.json")["issuers"]![0]!,
            _desk.MadeJson("published/login.json"),
            _desk.MadeJson("site/public/settings.json")["login"]!,
        ];
        Assert.All(logins, login => Assert.Equal(First, login["continues"]!.ToJsonString().Replace('"', '\'')));
        _desk.Set("login.continues", null);
        await _desk.MustRefuseAsync("login.issuer should be https://login.acme.example:");
        _desk.Set("login.issuer", "'https://third.example'");
        _desk.Set("login.continues", "{ 'issuer': 'https://second.example', 'subject_claim': 'former_sub' }");
        await _desk.MustRefuseAsync("login.continues.issuer should be https://login.acme.example:");
        _desk.Set("login.continues", First);
        await _desk.MustMakeAsync();
    }

    [Fact]
    public async Task Make_AnotherVault_IsRefused()
    {
        await _desk.MustMakeAsync();
        _desk.WriteVault("other");

        await _desk.MustRefuseAsync("vault should be a card with the vault_id vault.acme");
    }

    [Fact]
    public async Task Make_ServiceOfOneNode_IsPublishedAndCannotBeDropped()
    {
        _desk.Set("sets", "['acme-service']", "node-5.json");
        _desk.Set("app.service", "{ 'nodes': ['node-5.json'] }");
        await _desk.MustMakeAsync();
        Assert.Equal(["acme", "acme-service"], _desk.MadeJson("servers.json")["sets"]!.AsArray().Select(set => (string?)set!["set_id"]));
        Assert.Equal(1, CustodianSet.Parse(_desk.Made("published/service.json")).Threshold);

        _desk.Set("app.service", null);

        await _desk.MustRefuseAsync("app.service should be there: the set acme-service");
    }

    [Fact]
    public async Task Make_LinkThatIsLostOrLeadsNowhere_NeverStartsANewDeployment()
    {
        await _desk.MustMakeAsync();
        _desk.UseNodes(1, 2, 4);

        File.Delete(_desk.Folder["out/current"]);
        await _desk.MustRefuseAsync("the card of node-3");

        File.CreateSymbolicLink(_desk.Folder["out/current"], "7");
        Directory.Delete(_desk.Folder["out/1"], recursive: true);
        await _desk.MustRefuseAsync("cannot read");
    }

    [Fact]
    public async Task Make_AfterACrashBeforeTheLinkMoved_ContinuesTheCurrentVersion()
    {
        await _desk.MustMakeAsync();
        Directory.CreateDirectory(_desk.Folder["out/2"]);
        Directory.CreateDirectory(_desk.Folder["out/.draft-1"]);

        await _desk.MustMakeAsync();

        Assert.Equal("3", new FileInfo(_desk.Folder["out/current"]).LinkTarget);
    }

    [Fact]
    public async Task Make_FromPublishedFilesIntoANewFolder_KeepsThresholdsRetiredNodesAndRules()
    {
        await _desk.MustMakeAsync("lost");
        _desk.UseNodes(1, 2, 4, 5);
        _desk.Set("set.retired", "['node-3']");
        await _desk.MustMakeAsync("lost");
        _desk.Set("set.from", "'lost/current/published/custodians.json'");
        _desk.Set("set.retired", null);
        await _desk.MustRefuseAsync("the card of node-3");

        _desk.Set("set.retired", "['node-3']");
        await _desk.MustMakeAsync();

        Assert.Equal(2, _desk.MadeSet().MinThreshold);
        Assert.Equal(await File.ReadAllTextAsync(_desk.Folder["lost/current/servers.json"]), _desk.Made("servers.json"));
    }
}
