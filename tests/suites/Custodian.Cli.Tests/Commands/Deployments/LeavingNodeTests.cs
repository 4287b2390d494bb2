using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>Tests <c>custody deployment make</c> for the steps of docs/operators/custodians-leave.md.</summary>
public sealed class LeavingNodeTests : IDisposable
{
    private const string SetFile = "published/custodians.json";

    private readonly OperatorsDesk _desk = new();

    public void Dispose() => _desk.Dispose();

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, null)]
    [InlineData(false, "['node-3']")]
    public async Task Make_NodeIsCalledGone_OnlyItsNameRegionAndOperatorStay(bool cardStays, string? retired)
    {
        using var root = TestCertificate.Authority();
        _desk.Set("ca", JsonValue.Create(root.ExportCertificatePem()).ToJsonString(), "node-3.json");
        _desk.Set("node.spki_sha256", $"['{TestCertificate.Pin(root)}']", "node-3.json");
        _desk.Set("set.retired", retired);
        _desk.UseNodes(1, 2, 3, 4);
        _desk.Set("set.threshold", retired is null ? "3" : null);
        await _desk.MustMakeAsync();
        _desk.UseNodes(cardStays ? [1, 2, 3, 4, 5] : [1, 2, 4, 5]);
        _desk.Set("set.gone", "['node-3']");

        await _desk.MustMakeAsync();

        Assert.Equal(
            """{"node_id":"node-3","region":"r3","operator":"Acme","address":"https://gone-a84cfe8a8631a26c.invalid:443","retired":true}""",
            _desk.MadeJson(SetFile)["nodes"]!.AsArray().Single(node => (string?)node!["node_id"] == "node-3")!.ToJsonString()
        );
        Assert.Equal("node-3", Assert.Single(_desk.MadeSet().Gone).Id.Value);
        Assert.Empty(Directory.GetFiles(_desk.Folder["out/current/published"], "*.pem"));
        Assert.Null(_desk.MadeJson("servers.json")["log_keys"]!["node-3"]);
        Assert.Null(_desk.MadeJson("published/log-keys.json")["node-3"]);
        Assert.Null(_desk.MadeJson("site/public/settings.json")["trust"]);
        Assert.DoesNotMatch("node-3|invalid", _desk.Made("site/nginx.conf"));
        Assert.DoesNotContain("gone", _desk.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_GoneNodeLeavesTheDescription_StaysInTheFilesAlsoOfANewFolder()
    {
        await CloseFirstNodeAsync();
        string servers = _desk.Made("servers.json");
        _desk.Set("set.gone", null);

        await _desk.MustMakeAsync();
        Assert.DoesNotContain("gone", _desk.Messages, StringComparison.Ordinal);
        _desk.Set("set.from", "'out/current/published/custodians.json'");
        await _desk.MustMakeAsync("other");

        Assert.Equal(servers, _desk.Made("servers.json"));
        Assert.Equal(servers, await File.ReadAllTextAsync(_desk.Folder["other/current/servers.json"]));
    }

    /// <summary>The gone node stands first in the file, and the retired one takes its card from there.</summary>
    [Fact]
    public async Task Make_RetiredNodeBehindAGoneOne_KeepsItsOwnEntryAndKeys()
    {
        await _desk.MustMakeAsync();
        _desk.UseNodes(1, 2, 3, 4);
        _desk.Set("set.gone", "['node-1']");
        await _desk.MustMakeAsync();
        JsonNode keys = _desk.MadeJson("published/log-keys.json")["node-2"]!;
        _desk.UseNodes(3, 4, 5);
        _desk.Set("set.retired", "['node-2']");

        await _desk.MustMakeAsync();

        Assert.Equal("node-2.example", Assert.Single(_desk.MadeSet().Nodes, node => node.Retired).Address.Host);
        Assert.True(JsonNode.DeepEquals(keys, _desk.MadeJson("published/log-keys.json")["node-2"]));
    }

    [Theory]
    [InlineData(null, "present")]
    [InlineData("['node-1']", "retired")]
    public async Task Make_CardOfAGoneNodeComesBack_ClientsAskItAgain(string? retired, string state)
    {
        await CloseFirstNodeAsync();
        _desk.Set("set.gone", null);
        _desk.Set("set.retired", "['node-1']");
        await _desk.MustRefuseAsync("node-1 is gone, so it cannot retire without its card");
        _desk.Set("set.retired", retired);
        _desk.UseNodes(1, 2, 3, 4);

        await _desk.MustMakeAsync();

        CustodianNode back = _desk.MadeSet().Nodes[0];
        Assert.Equal(("node-1.example", retired is not null), (back.Address.Host, back.Retired));
        Assert.NotNull(_desk.MadeJson("servers.json")["log_keys"]!["node-1"]);
        Assert.Contains($"warning: node-1 was gone, and is {state} again", _desk.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_NameThatWasDroppedEarlier_ComesBackAsGoneWithOneWarning()
    {
        await _desk.MustMakeAsync();
        _desk.Set("set.gone", "['node-0']");

        await _desk.MustMakeAsync();
        Assert.Contains("warning: node-0 was not in the set", _desk.Messages, StringComparison.Ordinal);
        await _desk.MustMakeAsync();

        Assert.DoesNotContain("node-0", _desk.Messages, StringComparison.Ordinal);
        Assert.Equal("node-0", Assert.Single(_desk.MadeSet().Gone).Id.Value);
    }

    [Theory]
    [InlineData("['Node 0']", "set.gone[0] should be a node_id")]
    [InlineData("['vault.acme']", "vault_id should be another name than those of the nodes")]
    [InlineData("['node-1', 'node-2']", "a set of one node protects nobody")]
    public async Task Make_GoneNamesThatMakeNoGoodSet_AreRefused(string gone, string why)
    {
        _desk.Set("set.gone", gone);

        await _desk.MustRefuseAsync(why);
    }

    [Fact]
    public async Task Make_NodeOfTheServiceIsGone_StaysInItsSet()
    {
        Array.ForEach(["node-4.json", "node-5.json"], card => _desk.Set("sets", "['acme-service']", card));
        _desk.Set("app.service", "{ 'nodes': ['node-4.json'] }");
        await _desk.MustMakeAsync();
        _desk.Set("app.service", "{ 'nodes': ['node-5.json'], 'gone': ['node-4'] }");

        string refusal = await _desk.MustMakeAtARiskAsync();

        Assert.Equal("node-4", Assert.Single(CustodianSet.Parse(_desk.Made("published/service.json")).Gone).Id.Value);
        Assert.Contains("1 of 1 nodes are gone at once", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_CardOfASuccessor_ReplacesOperatorAndAddress()
    {
        await _desk.MustMakeAsync();
        _desk.Set("node.operator", "'Birch'", "node-2.json");
        _desk.Set("node.address", "'https://birch.example:8443'", "node-2.json");

        await _desk.MustMakeAsync();

        Assert.Equal(("Birch", "birch.example"), (_desk.MadeSet().Nodes[1].Operator, _desk.MadeSet().Nodes[1].Address.Host));
        Assert.Contains("warning: node-2 passes from Acme to Birch, and Acme may keep a copy", _desk.Messages, StringComparison.Ordinal);
    }

    private async Task CloseFirstNodeAsync()
    {
        await _desk.MustMakeAsync();
        _desk.UseNodes(2, 3, 4);
        _desk.Set("set.gone", "['node-1']");
        await _desk.MustMakeAsync();
    }
}
