using System.Text.Json.Nodes;
using Custodian.Node.Host;
using Custodian.Server;

namespace Custodian.Node.Tests.Host;

/// <summary>What <c>status</c> counts for retired and gone nodes. Each record needs two of the nodes a, b and c.</summary>
[Trait("Database", "Both")]
public sealed class DepartureStatusTests : IDisposable
{
    private readonly NodeOnDisk _node = new();

    [Fact]
    public async Task Status_AsNodesRetireAndGo_CountsWhatNamesThemAndWhatHasNoNodeToSpare()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        await StoreARecordAndTwoSheetsAsync();

        Assert.Contains(
            """
            retired   node-b.example of acme-prod: named by 1 record (0 can lose no further node, 0 have too few nodes)
                      and by 2 sheets (0 can lose no further node, 0 have too few nodes)
            audit
            """,
            await StatusAsync(["node-b.example"], gone: ["node-z.example"]),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "gone      node-c.example of acme-prod: named by 1 record (1 can lose no further node, 0 have too few nodes)",
            await StatusAsync(["node-b.example"], gone: ["node-c.example"]),
            StringComparison.Ordinal
        );
        string json = await StatusAsync([], gone: ["node-b.example", "node-c.example"], "--json");
        Assert.Contains(
            """departures":[{"set":"acme-prod","node":"node-b.example","state":"gone","records":{"naming":1,"""
                + "\"at_threshold\":0,\"below_threshold\":1},\"sheets\":{\"naming\":2,\"at_threshold\":0,\"below_threshold\":2}},",
            json,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Status_AtTheRetiredNode_SaysWhetherItMayCloseAndWhatThatWouldLeave()
    {
        string[] own = ["--override", "node_id=node-a.example"];
        await _node.RunAsync(["init", .. own]);
        Assert.Contains("this node may close", await StatusAsync(["node-a.example"], gone: [], own), StringComparison.Ordinal);

        await StoreARecordAndTwoSheetsAsync(own[1]);

        Assert.Contains(
            """
            retired   do not close this node yet: it still serves 1 record and 2 sheets of acme-prod
                      closing today would lose 0 records and 0 sheets
                      and would leave 1 record and 2 sheets with no node to spare
            """,
            await StatusAsync(["node-a.example"], gone: [], own),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "would lose 1 record and 2 sheets",
            await StatusAsync(["node-a.example"], ["node-c.example"], own),
            StringComparison.Ordinal
        );
        Assert.Contains("\"may_close\":false", await StatusAsync(["node-a.example"], [], [.. own, "--json"]), StringComparison.Ordinal);
    }

    public void Dispose() => _node.Dispose();

    private static JsonObject Entry(string name, string host, bool isRetired) =>
        new()
        {
            ["node_id"] = name,
            ["region"] = name,
            ["operator"] = name,
            ["address"] = $"https://{host}:443",
            ["retired"] = isRetired,
        };

    private async Task StoreARecordAndTwoSheetsAsync(params string[] overrides)
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(overrides), CancellationToken.None);
        foreach (ClientSheet sheet in (ClientSheet[])[new(), new(number: 4)])
        {
            await runtime.Store.DecideAsync(sheet.Name, account => sheet.Store(account, nowMs: 1), CancellationToken.None);
        }

        var record = new ClientRecord(1);
        await runtime.Store.DecideAsync(
            record.Account,
            account => DepositRule.Decide(account, record.Deposit(), new byte[300], record.Account, ClientRecord.Node, nowMs: 1),
            CancellationToken.None
        );
        await runtime.Store.DecideAsync(
            record.Account,
            account => ActivateRule.Decide(account, record.Activate(), record.Account, ClientRecord.Node),
            CancellationToken.None
        );
    }

    private async Task<string> StatusAsync(string[] retired, string[] gone, params string[] flags)
    {
        JsonArray nodes =
        [
            Entry("node-1", "node-1", isRetired: false),
            .. retired.Select(name => Entry(name, name, isRetired: true)),
            .. gone.Select(name => Entry(name, $"{name}.invalid", isRetired: true)),
        ];
        await File.WriteAllTextAsync(
            _node["set.json"],
            $$"""{"set_id":"{{ClientRecord.Set}}","threshold":1,"allow_dominant_operator":true,"nodes":{{nodes.ToJsonString()}}}"""
        );
        await File.WriteAllTextAsync(_node["keys.json"], "{}");
        string[] settings = [$"sets:0={ClientRecord.Set}", $"witness:set_files={_node["set.json"]}", $"witness:keys={_node["keys.json"]}"];
        return (await _node.RunAsync(["status", .. flags, .. settings.SelectMany(setting => (string[])["--override", setting])])).Said;
    }
}
