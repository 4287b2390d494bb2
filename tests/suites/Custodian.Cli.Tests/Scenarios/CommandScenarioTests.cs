using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Scenarios;

/// <summary>
/// <c>custody</c> shares the SDK's rules, but orders an account's steps itself. So it plays the scenarios of account-v1.json too.
/// </summary>
[Trait("Stage", "client")]
public sealed class CommandScenarioTests
{
    /// <summary>A scenario is not played if it has one of these words, as a step or as the name or value of a member.</summary>
    private static readonly string[] s_withoutCommand =
    [
        // The command cannot enrol a key at the service, or move a key to another level.
        "createWithService",
        "move",
        // The command has no store of sealed owner keys that could break.
        "breakOwnerKeyStore",
        // These steps are about an account object that lives longer than one call.
        "isSecondTry",
        "otherLogin",
        "unlockAndLock",
        "mostTokens",
        "openVault",
        "practice",
        // These steps destroy no key. The tests of each command have them.
        "askForReset",
        "claimSheet",
        "newUser",
    ];

    /// <summary>The command has no such steps. It answers the first three in its warnings, which other tests check.</summary>
    private static readonly string[] s_skipped = ["attention", "canChangeForgottenSecret", "wasLockedOut", "unlockWithService"];

    private static readonly Dictionary<string, JsonNode> s_scenarios = JsonNode.Parse(
        Repository.Read("docs/spec/vectors/account-v1.json")
    )!["scenarios"]!
        .AsArray()
        .OfType<JsonNode>()
        .Where(HasCommands)
        .ToDictionary(scenario => (string)scenario["name"]!);

    public static TheoryData<string> Names => [.. s_scenarios.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Custody_ScenarioOfTheAccounts_DiffersOnlyWhereThatIsIntended(string name)
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using TestVault vault = await TestVault.StartAsync();
        using CommandPlayer player = new(s_scenarios[name], custodians, vault);
        await player.NewDeviceAsync(step: null, "user");
        List<string> differences = [];
        StringBuilder printed = new();
        foreach ((int at, JsonNode step) in s_scenarios[name]["steps"]!.AsArray().OfType<JsonNode>().Index().Where(s => IsPlayed(s.Item)))
        {
            if (IsUncheckedKeyFile(s_scenarios[name], step))
            {
                player.NameKeyFile(step);
            }
            else if (await player.TakeAsync(step) is { } result)
            {
                differences.Add($"{at}: {result}");
                printed.Append('\n').Append(step.ToJsonString()).Append(" printed ").Append(player.LastResult);
            }
        }

        string found = string.Join(", ", differences);
        string intended = string.Join(", ", IntendedDifferences.All.Where(each => each.Scenario == name).Select(each => each.Results));
        Assert.True(found == intended, $"the differences are [{found}] instead of [{intended}]{printed}");
    }

    [Fact]
    public void IntendedDifferences_AllOfThem_AreOfPlayedScenarios() =>
        Assert.Empty(IntendedDifferences.All.Select(difference => difference.Scenario).Except(s_scenarios.Keys));

    private static bool HasCommands(JsonNode scenario) =>
        !s_withoutCommand.Any(word => scenario.ToJsonString().Contains($"\"{word}\"", StringComparison.Ordinal));

    /// <summary>This step is left out too. Without a vault, no command only takes a key file, and an account accepts any file.</summary>
    private static bool IsUncheckedKeyFile(JsonNode scenario, JsonNode step) =>
        (string?)step["do"] == "unlockWithKey"
        && step["fails"] is null
        && scenario["servers"]?.AsArray().Any(server => (string?)server == "vault") == false;

    /// <summary>An account refuses some steps until it has seen the secret. A command always asks for the secret itself.</summary>
    private static bool IsPlayed(JsonNode step) => !s_skipped.Contains((string?)step["do"]) && (string?)step["fails"] != "needsSecret";
}
