namespace Custodian.EndToEnd.Tests.Node;

/// <summary>A running server tells its operator which version it is.</summary>
[Trait("Stage", "endtoend-node")]
public sealed class RunningVersionTests
{
    [Fact]
    public async Task Serve_OfANode_TellsItsVersionInTheFirstLineInStatusAndInTheMetrics()
    {
        await using Realm realm = await Realm.StartAsync(1, settings: [MetricsPage.Setting]);
        NodeProcess node = realm.Nodes[0];
        string version = (await ChildProcess.RunAsync(Programs.Custodian, ["--version"])).Output.Trim();

        await node.LoggedAsync("serves at");

        Assert.Equal($"custodian {version} starts", FirstMessageOf(node.Process));
        Expect.Says($"version   {version}\n", await node.StatusAsync());
        await MetricsPage.UntilAsync(node, page => page["custodian_build_info", $"version=\"{version}\""] == 1);
        Expect.Success(await node.StopAsync());
        Expect.Says($"version   unknown; this command is {version}\n", await node.StatusAsync());
    }

    [Fact]
    public async Task Serve_OfAVault_TellsItsVersionInTheFirstLineAndInStatus()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        string version = (await ChildProcess.RunAsync(Programs.Vault, ["--version"])).Output.Trim();

        await vault.StartAsync();

        ProcessOutcome status = await vault.RunAsync("status", "--json", "--override", $"listen={new Uri(vault.Address).Authority}");
        await vault.StopAsync();
        Assert.Equal(version, (string?)JsonNode.Parse(status.Output)!["version"]);
        Assert.Equal($"custodian-vault {version} starts", FirstMessageOf(vault.Process));
    }

    private static string? FirstMessageOf(ChildProcess server) => (string?)JsonNode.Parse(server.Output.SoFar.Split('\n')[0])!["Message"];
}
