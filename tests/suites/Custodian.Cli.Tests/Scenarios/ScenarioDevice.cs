using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;
using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>One device of a scenario. It has its own state folder, and runs <c>custody</c> as a script would.</summary>
/// <param name="set">The custodians, as this device knows them.</param>
/// <param name="vault">Null if the scenario has no vault.</param>
/// <param name="user">Whose tokens the device has.</param>
internal sealed class ScenarioDevice(CustodianSet set, VaultOptions? vault, string user) : IDisposable
{
    private static readonly string[] s_questions = ["to go on: ", "secret: ", "once more: "];

    private readonly TemporaryFolder _folder = new();
    private int _files;

    internal CustodianSet Set => set;

    internal string User => user;

    internal bool HasVault => vault is not null;

    /// <summary>The file of the key that the user has unlocked last.</summary>
    internal string KeyFile { get; set; } = "";

    /// <summary>The secret that has worked last, which the user types whenever a command asks for the present one.</summary>
    internal string Secret { get; set; } = "";

    /// <summary>The option that chooses a fresh start, once the user has chosen one.</summary>
    internal string[] FreshStart { get; set; } = [];

    /// <summary>The JSON that the last command has printed.</summary>
    internal JsonNode Result { get; private set; } = new JsonObject();

    public void Dispose() => _folder.Dispose();

    /// <summary>A path that no file has yet.</summary>
    internal string NewPath() => _folder[$"file-{++_files}"];

    internal string Write(byte[] content)
    {
        string path = NewPath();
        File.WriteAllBytes(path, content);
        return path;
    }

    internal async Task SetUpAsync()
    {
        var nodes = set.Listed.Select(node => new
        {
            node_id = node.Id.Value,
            region = node.Region,
            @operator = node.Operator,
            address = $"https://{node.Address.Host}:{node.Address.Port}",
            retired = node.Retired,
            spki_sha256 = node.Pins,
        });
        var described = new
        {
            set_id = set.Id.Value,
            threshold = set.Threshold,
            min_threshold = set.MinThreshold,
            nodes,
        };
        string file = _folder.Write("set.json", JsonSerializer.Serialize(described));
        await MustRunAsync("setup", file, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(file), null));
        if (vault is not null)
        {
            var place = new
            {
                vault_id = vault.Vault.Value,
                address = vault.Address.GetLeftPart(UriPartial.Authority),
                spki_sha256 = vault.Pins,
            };
            await MustRunAsync("vault", "setup", Write(JsonSerializer.SerializeToUtf8Bytes(place)));
        }
    }

    /// <summary>Runs a command that reads these lines as its secrets, and returns its exit status.</summary>
    internal Task<int> TypeAsync(string secrets, params string[] command) =>
        RunAsync($"{secrets}\n", [.. command, "--secret-stdin", "--tokens-env", "TOKENS"]);

    /// <summary>Runs a command that needs tokens and no secret, and returns its exit status.</summary>
    internal Task<int> CallAsync(params string[] command) => RunAsync("", [.. command, "--tokens-env", "TOKENS"]);

    /// <summary>Runs a command of the vault with the key that the user has unlocked, and returns its exit status.</summary>
    internal Task<int> AtVaultAsync(params string[] command) => CallAsync(["vault", .. command, "--root", KeyFile]);

    /// <summary>Runs <c>change-secret --forgotten</c>, which works only at a terminal, and returns its exit status.</summary>
    internal async Task<int> ChangeForgottenSecretAsync(string secret, string[] options)
    {
        using PseudoTerminal terminal = new();
        using Console console = new();
        string[] command = ["change-secret", "--forgotten", "--key", KeyFile, .. options, "--tokens-env", "TOKENS"];
        Task<int> running = RunAsync(console, command, input: "", terminal.Path);
        while (true)
        {
            Task<string> asked = terminal.SeeAsync(
                screen => s_questions.Any(end => screen.EndsWith(end, StringComparison.Ordinal)),
                "question"
            );
            if (await Task.WhenAny(asked, running) == running)
            {
                Result = new JsonObject { ["message"] = console.Messages };
                return await running;
            }

            terminal.Type((await asked).EndsWith(s_questions[0], StringComparison.Ordinal) ? "forgotten\n" : $"{secret}\n");
        }
    }

    /// <summary>Makes a file the user's key, and the root with which this device opens the vault.</summary>
    internal Task<int> UseKeyAsync(string file, params string[] options)
    {
        KeyFile = file;
        return HasVault ? RunAsync("", ["vault", "setup", "--root", file, .. options]) : Task.FromResult(ExitCode.Done);
    }

    private async Task MustRunAsync(params string[] command) =>
        Assert.True(await RunAsync("", command) == ExitCode.Done, Result.ToJsonString());

    private async Task<int> RunAsync(string input, string[] command)
    {
        using Console console = new();
        int status = await RunAsync(console, [.. command, "--json"], input, terminal: "/nonexistent");
        Result = JsonNode.Parse(console.Output)!;
        return status;
    }

    private Task<int> RunAsync(Console console, string[] command, string input, string terminal)
    {
        IEnumerable<string> servers = set.Nodes.Select(node => node.Id.Value).Concat(vault is null ? [] : [vault.Vault.Value]);
        string tokens = JsonSerializer.Serialize(servers.ToDictionary(server => server, server => TestTokens.For(server, user)));
        (string, string)[] variables = [("TOKENS", tokens), ("XDG_STATE_HOME", _folder["state"])];
        return CustodyCommand.RunAsync(command, console.CommandEnvironment(input, terminal, PatientProfile.Clock, variables: variables));
    }
}
