using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Custodian.Client;
using Custodian.Client.Testing;
using Custodian.Vault.Sheets;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>The scenarios for passes that both SDKs share.</summary>
public sealed class PassRuleTests
{
    [Fact]
    public async Task Decide_InEachSharedScenario_AddsAndRemovesAsExpected()
    {
        JsonNode file = JsonNode.Parse(Repository.Read("docs/spec/vectors/sheet-passes-v1.json"))!;
        await using TestCustodians nodes = await TestCustodians.StartAsync((int)file["nodes"]!, (int)file["threshold"]!);
        await using CustodianClient client = nodes.NewClient("anna");
        CustodianClientOptions options = TestCustodians.OptionsFor("anna");
        Assert.Equal((int)file["min_threshold"]!, nodes.Set.MinThreshold);
        byte[] key = RandomNumberGenerator.GetBytes(32);
        await using SheetDraft draft = await client.BeginSheetAsync(key, new SheetOptions { Kind = SheetKind.Drawer, KeyIsRandom = true });
        SheetSummary sheet = await draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);
        Wire.RecordHeader header = null!;
        nodes.Nodes[0].Scripted.Script.Sheets = answer => header = Wire.RecordHeader.Parser.ParseFrom(answer.Accounts[0].Records[0].Header);
        await client.SheetsAsync();
        SheetPass own = new(
            new Person("anna").Account,
            default,
            SetId.Parse(header.SetId),
            sheet.Record,
            header.Sheet.PassPublicKey.Memory,
            0
        );

        foreach (JsonNode scenario in file["scenarios"]!.AsArray().OfType<JsonNode>())
        {
            foreach ((TestNode node, char shown) in nodes.Nodes.Zip((string)scenario["shown"]!))
            {
                node.Scripted.Script.Sheets = answer => Show(answer, shown);
            }

            var listed = nodes.Set.Nodes.Zip((string)scenario["shown"]!, InSetFile).OfType<CustodianNode>();
            await using CustodianClient device = new(CustodianSet.Create(nodes.Set.Id, nodes.Set.Threshold, listed), options);
            SheetOverview seen = await device.SheetsAsync((bool)scenario["holds_key"]! ? key : new byte[32]);
            PassPlan plan = PassRule.Decide(Listed(own, (string)scenario["pass"]!), seen);

            (string name, JsonNode expect) = ((string)scenario["name"]!, scenario["expect"]!);
            Assert.Equal((name, (bool)expect["add"]!, (bool)expect["remove"]!), (name, !plan.Add.IsEmpty, !plan.Remove.IsEmpty));
        }
    }

    private static CustodianNode? InSetFile(CustodianNode node, char shown) =>
        shown switch
        {
            'g' => node with { Retired = true, Address = new Uri($"https://{node.Id}.invalid") },
            'u' => null,
            _ => node,
        };

    private static void Show(Wire.SheetsResponse answer, char shown)
    {
        answer.Accounts[0].Records[0].Sheet = shown switch
        {
            'w' => new()
            {
                State = Wire.SheetState.Waiting,
                ClaimedUnixMs = 1_700_000_000_000,
                UntilUnixMs = 1_700_604_800_000,
            },
            's' => new() { State = Wire.SheetState.Stopped },
            '?' => throw RefusedCall.Because(RefusalReason.InvalidRequest),
            _ => new() { State = Wire.SheetState.Idle },
        };
        if (shown == 'd')
        {
            Wire.RecordStatus record = answer.Accounts[0].Records[0];
            var header = Wire.RecordHeader.Parser.ParseFrom(record.Header);
            answer.Accounts[0].Records[0] = new()
            {
                State = Wire.RecordState.Destroyed,
                RecordId = header.RecordId,
                Sheet = new() { Commitment = header.Commitment },
            };
        }
        else if (shown == '.')
        {
            answer.Accounts.Clear();
        }
    }

    private static ImmutableArray<ListedPass> Listed(SheetPass own, string which) =>
        which switch
        {
            "none" => [],
            "other_key" => [new(default, own with { Key = new byte[33] })],
            "other_set" => [new(default, own with { Set = SetId.Parse("other.sheet-1") })],
            _ => [new(default, own)],
        };
}
