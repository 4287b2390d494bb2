using System.Collections.Immutable;
using System.Text.Json;
using Custodian.Client.Accounts;
using Custodian.Client.Retirement;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>The published scenarios of when a client may destroy a record. vectors/README.md describes their format.</summary>
public sealed class RetirementScenarioTests
{
    private static readonly JsonSerializerOptions Format = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        RespectRequiredConstructorParameters = true,
    };

    private static readonly JsonElement Published = JsonElement.Parse(
        File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "vectors", "retirement-v1.json"))
    );

    private static readonly Dictionary<string, Scenario> Scenarios = Published
        .GetProperty("scenarios")
        .Deserialize<Scenario[]>(Format)!
        .ToDictionary(s => s.Name);

    public static TheoryData<string> Names => [.. Scenarios.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Decide_PublishedScenario_GivesExactlyItsVerdict(string name)
    {
        Scenario scenario = Scenarios[name];
        Dictionary<string, SampleRecord> records = scenario.Records.ToDictionary(r => r.Key, r => Make(r.Value));
        RetirementFacts now = SituationOf(scenario, records);

        Verdict verdict = RetirementRule.Decide(now);

        Assert.Equal(scenario.Expect.Chosen, NameOf(now.View.Choice.Chosen!.Header));
        Assert.Equal(scenario.Expect.Kept, verdict.Kept.Select(r => NameOf(r.Header)).Order(StringComparer.Ordinal));
        Assert.Equal(scenario.Expect.Refused, verdict.IsRefused);
        Assert.Equal(scenario.Expect.Calls, verdict.Calls.OrderBy(c => c.Node).Select(Words));

        string NameOf(Header header) => records.Single(r => r.Value.Header.IsSameAs(header)).Key;

        string Words(DestructiveCall call) =>
            call.DeletesAs is { } state
                ? $"{call.Node} delete {NameOf(call.Record)} {state.ToString().ToUpperInvariant()}"
                : $"{call.Node} retire {NameOf(call.Record)}";
    }

    [Fact]
    public void Decide_UnderAnUnconfirmedSet_DestroysNothingButInADeletion_AndRefusesNothingMore() =>
        Assert.All(Scenarios.Values, scenario =>
        {
            RetirementFacts now = SituationOf(scenario, scenario.Records.ToDictionary(r => r.Key, r => Make(r.Value)));

            Verdict verdict = RetirementRule.Decide(now with { View = now.View with { IsSetUnconfirmed = true } });

            Assert.Equal(scenario.Expect.Refused, verdict.IsRefused);
            Assert.Equal(now.Goal == RetirementGoal.Deletion ? scenario.Expect.Calls.Length : 0, verdict.Calls.Length);
        });

    [Fact]
    public void HasAttemptsToSpare_PublishedCases_AreDecidedAsPublished() =>
        Assert.All(Published.GetProperty("attempts").EnumerateArray(), published =>
        {
            var record = SampleRecord.Create(1, nodes: 1, threshold: 1, published.GetProperty("max_attempts").GetInt32());
            ReportedRecord report = record.At(1, Wire.RecordState.Superseded, remaining: published.GetProperty("left").GetInt32());
            Assert.Equal(published.GetProperty("tried").GetBoolean(), RetirementRule.HasAttemptsToSpare(new(record.Header, [report])));
        });

    private static SampleRecord Make(ScenarioRecord record)
    {
        var made = SampleRecord.Create(record.Generation, record.Participants.Length, record.Threshold);
        Assert.Equal(record.Participants, made.Header.Participants.Select(p => p.Node.Value));
        return made;
    }

    private static RetirementFacts SituationOf(Scenario scenario, Dictionary<string, SampleRecord> records)
    {
        RetirementFacts now = new(Parse<RetirementGoal>(scenario.Goal), ViewOf(scenario, records), records[scenario.Present].Header)
        {
            Tries = [.. scenario.Tries.Select(t => new RecordTry(records[t.Record].Header, Parse<TryResult>(t.Result), Ids(t.Names)))],
            GivenUp = Ids(scenario.GivenUp),
            Owns = header => Ids(scenario.Owned).Contains(header.RecordId),
            Active = [.. scenario.Active.Select(n => NodeId.Parse(n))],
            Stored = [.. scenario.Stored.Select(n => NodeId.Parse(n))],
        };
        return scenario.NewRecord is { } size ? now with { Size = (size.Nodes, size.Threshold) } : now;

        ImmutableArray<RecordId> Ids(string[] names) => [.. names.Select(name => records[name].Header.RecordId)];
    }

    private static AccountView ViewOf(Scenario scenario, Dictionary<string, SampleRecord> records)
    {
        ImmutableArray<NodeView> nodes =
        [
            .. from node in scenario.Shown.Index()
            where node.Item.Value is not null
            select new NodeView(NodeId.Parse(node.Item.Key), [.. node.Item.Value.Select(s => Report(node.Index + 1, s.Key, s.Value))], 0),
        ];
        RecordChoice choice = RecordChoice.Choose(nodes, scenario.Threshold);
        return new AccountView
        {
            Nodes = nodes,
            Choice = choice,
            ToTry = [.. choice.All],
            Generation = new GenerationChoice(0, []),
            Threshold = scenario.Threshold,
            MinThreshold = scenario.MinThreshold,
            Outcomes = scenario.Shown.ToImmutableDictionary(
                n => NodeId.Parse(n.Key),
                n => n.Value is null ? NodeOutcome.Unanswered : NodeOutcome.Answered
            ),
        };

        ReportedRecord Report(int node, string name, string state) =>
            records[name].At(node, Parse<Wire.RecordState>(state), scenario.Records[name].Replaces is { } older ? records[older] : null);
    }

    private static T Parse<T>(string word)
        where T : struct => Enum.Parse<T>(word.Replace("_", "", StringComparison.Ordinal), ignoreCase: true);

    private sealed record Scenario(
        string Name,
        int Threshold,
        int MinThreshold,
        Dictionary<string, ScenarioRecord> Records,
        OrderedDictionary<string, OrderedDictionary<string, string>?> Shown,
        string Goal,
        string Present,
        ScenarioTry[] Tries,
        string[] GivenUp,
        string[] Owned,
        RecordSize? NewRecord,
        string[] Active,
        string[] Stored,
        Expectation Expect
    );

    private sealed record ScenarioRecord(ulong Generation, int Threshold, string[] Participants, string? Replaces);

    private sealed record ScenarioTry(string Record, string Result, string[] Names);

    private sealed record RecordSize(int Nodes, int Threshold);

    private sealed record Expectation(string Chosen, string[] Kept, bool Refused, string[] Calls);
}
