using System.Text.Json.Nodes;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>Plays account-v1.json, as the SDK for TypeScript does.</summary>
public sealed class AccountScenarioTests
{
    private static readonly JsonNode[] s_scenarios =
    [
        .. JsonNode.Parse(Repository.Read("docs/spec/vectors/account-v1.json"))!["scenarios"]!.AsArray().OfType<JsonNode>(),
    ];

    /// <summary>The gate leaves out the third that it plays in TypeScript.</summary>
    public static TheoryData<string> FurtherNames =>
        [.. s_scenarios.Skip(1).Except(Effort.IsLong ? [] : Effort.Turn(s_scenarios)).Select(scenario => (string)scenario["name"]!)];

    [Fact]
    public Task Account_FirstScenario_GivesWhatEachStepExpects() => PlayAsync(s_scenarios[0]);

    [Theory]
    [MemberData(nameof(FurtherNames))]
    [Trait("Stage", "client")]
    public Task Account_FurtherScenario_GivesWhatEachStepExpects(string name) =>
        PlayAsync(s_scenarios.Single(scenario => (string?)scenario["name"] == name));

    private static async Task PlayAsync(JsonNode scenario)
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using TestCustodians service = await TestCustodians.StartServiceAsync();
        await using TestVault vault = await TestVault.StartAsync();
        await using AccountPlayer player = new(scenario, custodians, service, vault);
        player.NewDevice();
        foreach ((int at, JsonNode? step) in scenario["steps"]!.AsArray().Index())
        {
            var given = await player.TakeAsync(step!);
            Assert.True(
                given == (step!["expect"]?.ToJsonString(), (string?)step["fails"]),
                $"step {at}, {step.ToJsonString()}, gave {given}"
            );
        }
    }
}
