using System.Text.Json.Nodes;
using Custodian.Vault;
using Custodian.Vault.Unlocking;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>Plays practice-v1.json, as the SDK for TypeScript does.</summary>
public sealed class PracticeTests
{
    private static readonly JsonNode s_file = JsonNode.Parse(Repository.Read("docs/spec/vectors/practice-v1.json"))!;

    public static TheoryData<string> Names => [.. s_file["scenarios"]!.AsArray().Select(scenario => (string)scenario!["name"]!)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Decide_SharedScenario_GivesWhatItExpects(string name)
    {
        JsonNode scenario = s_file["scenarios"]!.AsArray().Single(each => (string?)each!["name"] == name)!;
        Dictionary<NodeId, NodeOutcome> nodes = NodesIn(Given("answered")).ToDictionary(node => node, _ => NodeOutcome.Answered);
        AccountDescription kept = new()
        {
            Record = new(default, 1, TimeOf(Given("created")), 3, 10, []),
            AttemptsLeft = (int)Given("left"),
            AttemptsLater = (int)Given("later"),
            OtherRecords = [],
            AtNodes = null!,
            Nodes = nodes,
            ForeignAttempts = null!,
        };
        AccountHistory history = new()
        {
            Events = [.. Given("events").AsArray().Select(EventOf!)],
            Nodes = nodes,
            SignedBy = [],
            Witnessed = [],
            CutOff = [],
            Complete = [],
            Evidence = null!,
        };
        PracticeRule rule = new(3, kept, history, TimeOf(scenario["now"])!.Value);

        Practice practice = rule.Decide(TimeOf(scenario["typed_here"]), TimeOf(scenario["put_off"]));

        JsonNode expected = scenario["expect"]!;
        Assert.Equal((string?)expected["status"], $"{practice.Status}", ignoreCase: true);
        Assert.Equal((TimeOf(expected["due_from"]), (bool)expected["spare"]!), (practice.DueFrom, practice.HasAttemptsToSpare));

        JsonNode Given(string member) => scenario[member] ?? s_file["usual"]![member]!;
    }

    [Fact]
    public async Task Practice_DoneOnAnotherDevice_IsKnownFromTheCustodiansLogs()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync(3, 2);
        await using CustodianAccount phone = custodians.NewAccount("anna");
        await using UnlockedAccount onPhone = await phone.CreateAsync("four words make sense");
        CustodianClientOptions options = TestCustodians.OptionsFor("anna");
        options.TimeProvider = new NextWeek();
        await using CustodianClient client = new(custodians.Set, options);
        await using CustodianAccount laptop = new(new UserServers { Custodians = client });
        await using UnlockedAccount onLaptop = await laptop.UnlockWithKeyAsync(onPhone.Key);
        custodians.LetTimePass(TimeSpan.FromDays(8));
        Assert.Equal(PracticeStatus.Due, (await onLaptop.PracticeAsync()).Status);

        await onPhone.ConfirmAsync("four words make sense");

        Assert.Equal(PracticeStatus.NotDue, (await onLaptop.PracticeAsync()).Status);
    }

    private static DateTimeOffset? TimeOf(JsonNode? day) => day is null ? null : DateTimeOffset.UnixEpoch.AddDays((int)day);

    private static IEnumerable<NodeId> NodesIn(JsonNode letters) => ((string)letters!).Select(letter => NodeId.Parse($"node-{letter}"));

    private static HistoryEvent EventOf(JsonNode row) =>
        new(default, Enum.Parse<HistoryEventKind>((string)row[0]!, ignoreCase: true), [])
        {
            Times = NodesIn(row[2]!).ToDictionary(node => node, _ => TimeOf(row[1])!.Value),
        };

    private sealed class NextWeek : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(8);
    }
}
