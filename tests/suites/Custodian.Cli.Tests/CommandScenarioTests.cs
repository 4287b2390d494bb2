using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Client.Tests.Unlocking;

namespace Custodian.Client.Tests.Cli;

/// <summary>
/// <c>custody</c> takes an account's steps in code of its own. So it plays the scenarios of account-v1.json whose steps it has, as a script
/// with <c>--allow-missing</c> that renews when <c>recover</c> says so. Other tests have its vault and its warnings.
/// </summary>
[Trait("Stage", "client")]
public sealed class CommandScenarioTests
{
    private const string MissedNode = "it warns of a missed node at each recovery on every device, and leaves the renewal to the person";

    private static readonly string[] s_skipped = ["look", "attention", "put", "read", "saveKey"];
    private static readonly string[] s_arranging = ["silence", "loseAnswers", "cannotEvaluate", "hideOnce", "mend"];
    private static readonly string[] s_looking = ["keptAt", "records", "generation"];
    private static readonly string[] s_played = ["newDevice", "create", "unlock", "confirm", "renew", "changeSecret", "isSavedKey"];

    /// <summary>The intended differences: the step at which a scenario gives something else, and why.</summary>
    private static readonly Dictionary<string, (int Step, string Why)> s_differences = new()
    {
        ["the next unlock renews for the node that missed the sign-up"] = (8, MissedNode),
        ["a node that missed only the Deposit gets the record at the next unlock"] = (4, MissedNode),
        ["a renewal that is no longer due sends no Deposit"] = (3, "each renewal is a request, so the rule is not asked again"),
    };

    private static readonly Dictionary<string, JsonNode[]> s_scenarios = JsonNode.Parse(
        Repository.Read("docs/spec/vectors/account-v1.json")
    )!["scenarios"]!
        .AsArray()
        .Where(scenario => scenario!["maxAttempts"] is null && scenario["steps"]!.AsArray().All(HasCommand))
        .ToDictionary(scenario => (string)scenario!["name"]!, scenario => scenario!["steps"]!.AsArray().OfType<JsonNode>().ToArray());

    public static TheoryData<string> Names => [.. s_scenarios.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Custody_ScenarioOfTheAccounts_DiffersOnlyWhereThatIsIntended(string name)
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using TestVault vault = await TestVault.StartAsync();
        using TemporaryFolder folder = new();
        Player player = new(new(custodians, vault), folder);
        foreach ((int at, JsonNode step) in s_scenarios[name].Index())
        {
            bool isAsExpected = await player.TakeAsync(step);
            if (s_differences.TryGetValue(name, out var difference) && difference.Step == at)
            {
                Assert.False(isAsExpected, $"it no longer differs in that {difference.Why}");
                return;
            }

            Assert.True(isAsExpected, $"step {at}, {step.ToJsonString()}, after {player.Result.ToJsonString()}");
        }
    }

    private static bool HasCommand(JsonNode? step) =>
        step!["key"] is null
        && step["vault"] is null
        && ((string[])[.. s_skipped, .. s_arranging, .. s_looking, .. s_played]).Contains((string?)step["do"]);

    private sealed class Player(ScenarioServers servers, TemporaryFolder folder)
    {
        private CustodianSet _set = servers.SetOf(null);
        private string _secret = "";

        internal JsonNode Result { get; private set; } = new JsonObject();

        /// <summary>Returns whether the step gives what it expects.</summary>
        internal async Task<bool> TakeAsync(JsonNode step)
        {
            switch ((string)step["do"]!)
            {
                case "newDevice":
                    _set = servers.SetOf(step);
                    return true;
                case "isSavedKey":
                    return await File.ReadAllTextAsync(folder["back"]) == SampleKey.Of("private");
                case var name when s_arranging.Contains(name):
                    servers.Arrange(step);
                    return true;
                case var name when s_looking.Contains(name):
                    await using (CustodianClient client = new(_set, TestCustodians.OptionsFor("user")))
                    {
                        return JsonSerializer.Serialize(ScenarioServers.Read(step, await client.DescribeAsync()))
                            == step["expect"]!.ToJsonString();
                    }
                case var name:
                    return s_skipped.Contains(name) || await PlayAsync(name, (string)step["secret"]!) == StatusOf((string?)step["fails"]);
            }
        }

        private static int StatusOf(string? failure) =>
            failure switch
            {
                null => ExitCode.Done,
                "WrongSecret" => ExitCode.WrongSecret,
                "TooFewNodes" or "EnrollmentRefused" or "OutdatedSet" or "RecordLost" => ExitCode.TooFewNodes,
                _ => ExitCode.Conflict,
            };

        private async Task<int> PlayAsync(string step, string secret)
        {
            int status = step switch
            {
                "create" => await RunAsync(secret, "enroll", folder.Write("key", SampleKey.Of("private")), "--allow-missing"),
                "changeSecret" => await RunAsync($"{_secret}\n{secret}", "change-secret", "--allow-missing"),
                "renew" => await RunAsync(secret, "renew", "--allow-missing"),
                _ => await RecoverAsync(secret),
            };
            _secret = status == ExitCode.Done ? secret : _secret;
            return status;
        }

        private async Task<int> RecoverAsync(string secret)
        {
            File.Delete(folder["back"]);
            int status = await RunAsync(secret, "recover", folder["back"]);
            if ((bool?)Result["renewal_due"] == true)
            {
                await RunAsync(secret, "renew");
            }

            return status;
        }

        private async Task<int> RunAsync(string secrets, params string[] command)
        {
            var nodes = _set.Listed.Select(node => new
            {
                node_id = node.Id.Value,
                region = node.Region,
                @operator = node.Operator,
                address = $"https://{node.Address.Host}:{node.Address.Port}",
                retired = node.Retired,
                spki_sha256 = node.Pins,
            });
            var set = new
            {
                set_id = _set.Id.Value,
                threshold = _set.Threshold,
                min_threshold = _set.MinThreshold,
                nodes,
            };
            var tokens = _set.Nodes.ToDictionary(node => node.Id.Value, node => TestTokens.For(node.Id.Value, "user"));
            using Console console = new();
            int status = await Custodian.Cli.Commands.CustodyCommand.RunAsync(
                [
                    .. command,
                    "--set",
                    folder.Write("set.json", JsonSerializer.Serialize(set)),
                    "--tokens-env",
                    "TOKENS",
                    "--secret-stdin",
                    "--json",
                ],
                console.CommandEnvironment(
                    $"{secrets}\n",
                    "/nonexistent",
                    PatientProfile.Clock,
                    variables: [("TOKENS", JsonSerializer.Serialize(tokens))]
                )
            );
            Result = JsonNode.Parse(console.Output)!;
            return status;
        }
    }
}
