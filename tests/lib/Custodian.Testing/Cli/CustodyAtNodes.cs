using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Cli;
using Custodian.Cli.Commands;

namespace Custodian.Client.Tests.Cli;

/// <summary>Runs <c>custody</c> with five scripted nodes and a folder that has their set file and a key.</summary>
internal sealed class CustodyAtNodes : IAsyncDisposable
{
    private CustodyAtNodes(ScriptedSet set) => Set = set;

    internal ScriptedSet Set { get; }

    internal TemporaryFolder Folder { get; } = new();

    /// <summary>The terminal at which a person can be asked. By default there is none.</summary>
    internal string TerminalPath { get; set; } = "/nonexistent";

    /// <summary>The person's home folder. Without it, nothing is remembered between commands.</summary>
    internal string Home { get; set; } = "";

    /// <summary>Whether commands work as hard as for a person.</summary>
    internal bool IsAtFullCost { get; set; }

    /// <summary>Is told each line of standard error when it is written.</summary>
    internal Action<string>? OnMessage { get; set; }

    internal static async Task<CustodyAtNodes> StartAsync()
    {
        CustodyAtNodes custody = new(await ScriptedSet.StartAsync());
        custody.Folder.Write("key.pem", "the private key\n");
        var nodes = custody.Set.Nodes.Select(
            (node, i) =>
                new
                {
                    node_id = node.Id.Value,
                    region = $"region-{i}",
                    @operator = $"operator-{i}",
                    address = node.Address.GetLeftPart(UriPartial.Authority),
                    spki_sha256 = new[] { TestCertificate.Pin(node.Certificate) },
                }
        );
        var set = new
        {
            set_id = ScriptedSet.Id.Value,
            threshold = custody.Set.Threshold,
            nodes,
        };
        custody.Folder.Write("set.json", JsonSerializer.Serialize(set));
        return custody;
    }

    /// <summary>Tokens for all nodes in the form that <c>--tokens-env</c> accepts.</summary>
    internal string Tokens() =>
        new JsonObject(
            Set.Nodes.Select(n => KeyValuePair.Create(n.Id.Value, (JsonNode?)TestTokens.For(n.Id.Value, Set.Subject)))
        ).ToJsonString();

    /// <summary>Runs a command with <c>--json</c>. The input is the secret.</summary>
    internal async Task<(int Status, JsonElement Result)> RunAsync(string input, string command, params string[] arguments)
    {
        (int status, string output, string messages) = await SayAsync(input, command, [.. arguments, "--json"]);
        Assert.Equal("", messages);
        return (status, JsonElement.Parse(output));
    }

    /// <summary>Runs a command without <c>--json</c>, as a person does. The input is the secret.</summary>
    internal async Task<(int Status, string Output, string Messages)> SayAsync(
        string input,
        string command,
        string[] arguments,
        CancellationToken interruption = default
    )
    {
        using Console console = new() { OnMessage = OnMessage, IsAtFullCost = IsAtFullCost };
        CommandEnvironment environment = console.CommandEnvironment(
            input,
            TerminalPath,
            PatientProfile.Clock,
            variables: [("TOKENS", Tokens()), ("HOME", Home)]
        );
        string[] secret = command == "status" ? [] : ["--secret-stdin"];
        int status = await CustodyCommand.RunAsync(
            ShortSecrets.Allowed([command, "--set", Folder["set.json"], "--tokens-env", "TOKENS", .. secret, .. arguments]),
            environment,
            interruption
        );
        return (status, console.Output, console.Messages);
    }

    public async ValueTask DisposeAsync()
    {
        Folder.Dispose();
        await Set.DisposeAsync();
    }
}
