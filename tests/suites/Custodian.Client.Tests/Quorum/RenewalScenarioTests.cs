using System.Text.Json.Nodes;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Retired, gone and unknown nodes. Both SDKs give exactly the results of renewal-v1.json.</summary>
public sealed class RenewalScenarioTests
{
    private static readonly DateTimeOffset s_now = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly JsonNode s_file = JsonNode.Parse(Repository.Read("docs/spec/vectors/renewal-v1.json"))!;

    public static TheoryData<string> Names => [.. s_file["scenarios"]!.AsArray().Select(scenario => (string)scenario!["name"]!)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Decide_PublishedRenewalScenario_GivesExactlyItsResult(string name)
    {
        JsonNode scenario = s_file["scenarios"]!.AsArray().Single(scenario => (string?)scenario!["name"] == name)!;

        Assert.Equal(scenario["expect"]!.ToJsonString(), Play(scenario).ToJsonString());
    }

    private static JsonObject Play(JsonNode scenario)
    {
        CustodianSet set = SetOf(scenario["set"]);
        JsonObject described = (scenario["records"] ?? s_file["usual_records"])!.AsObject();
        Dictionary<string, SampleRecord> records = described.ToDictionary(r => r.Key, r => Make(r.Value!));
        AccountView view = ViewOf(set, scenario["shown"]!.AsObject(), Report);
        if (view.Choice.Chosen is not { } chosen)
        {
            return new()
            {
                ["found"] = MissingRecordReason.Explain(set, view) switch
                {
                    RecordNotFoundException => "notFound",
                    RecordLostException => "lost",
                    TooFewNodesException => "tooFewNodes",
                    var other => other.Message,
                },
            };
        }

        var sameKey = (scenario["same_key"]?.AsArray() ?? []).Select(name => records[(string)name!].Header.RecordId);
        RetirementFacts now = new RetirementFacts(RetirementGoal.Recovery, view, chosen.Header)
        {
            Tries = [new(chosen.Header, TryResult.SameKey, [.. sameKey])],
        }.ActiveAsShown();
        var retired = RetirementRule.Decide(now).Calls;
        var renewal = RenewalRule.Decide(set, now.After(retired), s_now);
        return new()
        {
            ["found"] = NameOf(chosen.Header),
            ["evaluates"] = chosen.CanBeTried,
            ["retires"] = string.Concat(retired.Select(call => NameOf(call.Record)).Distinct().Order()),
            ["renewal"] = System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName($"{renewal.When}"),
            ["for"] = string.Concat(renewal.Nodes.Select(node => (char)('a' + int.Parse(node.Value.AsSpan(5), provider: null) - 10))),
            ["change"] = ChangeRule.Hindrance(set, view, Majority.ToRetire(set.Participants.Length, set.Threshold)) switch
            {
                OutdatedSetException => "outdatedSet",
                not null => "tooFewNodes",
                null => RetirementRule.Decide(now with { Goal = RetirementGoal.Change }).IsRefused ? "severalKeys" : "goesOn",
            },
        };

        string NameOf(Header header) => records.Single(r => r.Value.Header.IsSameAs(header)).Key;

        ReportedRecord Report(char node, string text)
        {
            (string name, string state) = text.Split(':') is [var first, var second] ? (first, second) : (text, "ACTIVE");
            SampleRecord? replaced = (string?)described[name]!["replaces"] is { } older ? records[older] : null;
            var wire = Enum.TryParse(state, ignoreCase: true, out Wire.RecordState named) ? named : Wire.RecordState.Active;
            return records[name].At(Number(node), wire, replaced, remaining: state == "exhausted" ? 0 : 10) with
            {
                IsUnavailable = state == "unavailable",
            };
        }
    }

    /// <summary>Two digits, so that the names sort as the letters do.</summary>
    private static int Number(char letter) => letter - 'a' + 10;

    private static NodeId Node(char letter) => SampleRecord.Node(Number(letter));

    private static SampleRecord Make(JsonNode record) =>
        SampleRecord.Create(
            (ulong)record["generation"]!,
            threshold: (int?)record["threshold"] ?? 3,
            participants: ((string)record["participants"]!).Select(Node),
            createdUnixMs: s_now.AddDays(-(int)record["age_days"]!).ToUnixTimeMilliseconds()
        );

    private static CustodianSet SetOf(JsonNode? changes)
    {
        (string present, string retired, string gone) = ((string)Member("present")!, (string)Member("retired")!, (string)Member("gone")!);
        var nodes = (present + retired + gone).Select(letter => new JsonObject
        {
            ["node_id"] = Node(letter).Value,
            ["region"] = $"region-{letter}",
            ["operator"] = $"operator-{letter}",
            ["address"] = $"https://{letter}.{(gone.Contains(letter, StringComparison.Ordinal) ? "invalid" : "example")}:443",
            ["retired"] = !present.Contains(letter, StringComparison.Ordinal),
        });
        JsonObject file = new()
        {
            ["set_id"] = SampleRecord.Set.Value,
            ["threshold"] = (int)Member("threshold"),
            ["min_threshold"] = (int)Member("min_threshold"),
            ["nodes"] = new JsonArray([.. nodes]),
        };
        return CustodianSet.Parse(file.ToJsonString());

        JsonNode Member(string name) => changes?[name] ?? s_file["usual_set"]![name]!;
    }

    private static AccountView ViewOf(CustodianSet set, JsonObject shown, Func<char, string, ReportedRecord> report)
    {
        Dictionary<NodeId, NodeView> views = [];
        OutcomeTable outcomes = new();
        foreach ((string letters, JsonNode? texts) in shown)
        {
            foreach (char letter in texts is null ? "" : letters)
            {
                string[] words = ((string)texts!).Split(' ', StringSplitOptions.RemoveEmptyEntries);
                views[Node(letter)] = new(Node(letter), [.. words.Select(word => report(letter, word))], 0);
                outcomes.Set(Node(letter), NodeOutcome.Answered);
            }
        }

        return AccountView.Of(set, views, outcomes).Judged();
    }
}
