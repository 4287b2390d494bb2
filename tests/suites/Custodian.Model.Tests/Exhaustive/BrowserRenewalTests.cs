using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Custodian.Client;
using Custodian.Client.Accounts;
using Custodian.Client.Retirement;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Keeps <see cref="BrowserView"/> and <see cref="BrowserRules"/> in step with the TypeScript where nodes are retired, gone or unknown.
/// Both must give the results that one file lists. The README.md beside the file describes it.
/// </summary>
public sealed class BrowserRenewalTests
{
    private static readonly JsonNode s_file = JsonNode.Parse(Repository.Read("docs/spec/vectors/renewal-v1.json"))!;
    private static readonly DateTimeOffset s_now = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static TheoryData<string> Names => [.. s_file["scenarios"]!.AsArray().Select(s => (string)s!["name"]!)];

    [Theory]
    [MemberData(nameof(Names))]
    public void BrowserRules_SharedScenarioOfRenewal_GivesItsResult(string name)
    {
        JsonNode scenario = s_file["scenarios"]!.AsArray().Single(s => (string)s!["name"]! == name)!;
        JsonNode expect = scenario["expect"]!;
        CustodianSet set = SetOf(scenario);
        JsonObject plans = (scenario["records"] ?? s_file["usual_records"])!.AsObject();
        Dictionary<string, ModelRecord> records = plans.ToDictionary(p => p.Key, p => RecordOf(p.Key, p.Value!, set));
        BrowserView view = new(set, [.. Answers(scenario["shown"]!.AsObject(), plans, records)]);
        string NameOf(Header header) => records.Single(r => r.Value.Id == header.RecordId).Key;
        bool HasSameKey(Header header) => scenario["same_key"]?.AsArray().Any(n => (string?)n == NameOf(header)) == true;

        if (view.Chosen() is not { Header: var present } chosen)
        {
            Assert.DoesNotContain((string)expect["found"]!, records.Keys);
            return;
        }

        DestructiveCall[] calls = [.. BrowserRules.AfterRecovery(view, present, HasSameKey, view.Showing(present, RecordState.Active))];
        ImmutableArray<NodeView> left =
        [
            .. Answers(scenario["shown"]!.AsObject(), plans, records)
                .Select(n => n with { Live = n.Live.RemoveAll(s => calls.Any(c => c.Destroys(s))) }),
        ];
        (RenewalTime when, NodeId[] nodes) = BrowserRules.RenewalOf(new BrowserView(set, left), present, HasSameKey, s_now);
        bool hasObstacle = BrowserRules.Obstacles(view, present, HasSameKey, allowPartial: true).Any();

        Assert.Equal((string?)expect["found"], NameOf(present));
        Assert.Equal((bool)expect["evaluates"]!, chosen.CanBeTried);
        Assert.Equal((string?)expect["retires"], string.Concat(calls.Select(c => NameOf(c.Record)).Distinct().Order()));
        Assert.Equal((string?)expect["renewal"], when.ToString(), ignoreCase: true);
        Assert.Equal((string?)expect["for"], string.Concat(nodes));
        Assert.Equal(
            (string?)expect["change"],
            BrowserRules.HindranceToChange(view, BrowserRules.QuorumOf(set)) ?? (hasObstacle ? "severalKeys" : "goesOn")
        );
    }

    private static IEnumerable<NodeId> NodesIn(string letters) => letters.Select(letter => NodeId.Parse($"{letter}"));

    private static CustodianSet SetOf(JsonNode scenario)
    {
        JsonNode Member(string name) => scenario["set"]?[name] ?? s_file["usual_set"]![name]!;
        IEnumerable<CustodianNode> Entries(string name, Standing standing) =>
            NodesIn((string)Member(name)!).Select(id => SetHistory.Entry(id, standing));
        return CustodianSet.Create(
            SetId.Parse("set"),
            (int)Member("threshold"),
            [.. Entries("present", Standing.Present), .. Entries("retired", Standing.Retired), .. Entries("gone", Standing.Gone)],
            new CustodianSetOptions { MinThreshold = (int)Member("min_threshold") }
        );
    }

    private static ModelRecord RecordOf(string name, JsonNode plan, CustodianSet set) =>
        new(
            name,
            ModelRecord.Plan(set, set.AccountOf("issuer", "subject"), (ulong)plan["generation"]!) with
            {
                Threshold = (int?)plan["threshold"] ?? 3,
                Participants = [.. NodesIn((string)plan["participants"]!).Select((id, i) => new HeaderParticipant(id, (byte)(i + 1)))],
                CreatedUnixMs = s_now.AddDays(-(int)plan["age_days"]!).ToUnixTimeMilliseconds(),
            }
        );

    private static IEnumerable<NodeView> Answers(JsonObject shown, JsonObject plans, Dictionary<string, ModelRecord> records)
    {
        ReportedRecord Report(NodeId node, string name, string state) =>
            new()
            {
                Node = node,
                Header = records[name].Header,
                State = Enum.TryParse(state, ignoreCase: true, out RecordState known) ? known : RecordState.Active,
                AttemptsRemaining = state == "exhausted" ? 0 : 10,
                Wait = TimeSpan.FromMinutes(state == "unavailable" ? 1 : 0),
                ReplaceSignature = (string?)plans[name]!["replaces"] is { } old ? records[old].SignReplacement(records[name], node) : [],
            };

        return from entry in shown
            where entry.Value is not null
            let texts = ((string)entry.Value!).Split(' ', StringSplitOptions.RemoveEmptyEntries)
            from node in NodesIn(entry.Key)
            select new NodeView(
                node,
                [.. texts.Select(t => t.Split(':')).Select(t => Report(node, t[0], t.ElementAtOrDefault(1) ?? ""))],
                0
            );
    }
}
