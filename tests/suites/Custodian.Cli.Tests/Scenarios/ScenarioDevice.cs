using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Scenarios;

/// <summary>One device of a scenario. It has its own state folder, and runs <c>custody</c> as a script or a person would.</summary>
/// <param name="set">The custodians, as this device knows them.</param>
/// <param name="vault">Null if the scenario has no vault.</param>
/// <param name="user">Whose tokens the device has.</param>
internal sealed class ScenarioDevice(CustodianSet set, VaultOptions? vault, string user) : IDisposable
{
    private static readonly string[] s_questions = ["to go on: ", "secret: ", "once more: ", "type no: "];

    /// <summary>At a terminal, a command prints no JSON. These phrases stand for its error codes there.</summary>
    private static readonly (string Phrase, string Code)[] s_errors =
    [
        ("does not open with this key", "not_the_vaults_key"),
        ("this key, and your custodians may have its only copy", "vault_needs_key"),
        ("at your custodians holds another key", "not_the_kept_key"),
        ("cannot check whether", "key_unchecked"),
        ("would also destroy", "other_records"),
        ("does not have the owner key", "no_owner_key"),
        ("is not the key that your custodians keep", "another_key"),
        ("has only zeros", "usage"),
        ("no key is enrolled", "no_record"),
        ("may still give the key back", "too_few_nodes"),
        ("too many of its custodians have closed", "key_lost"),
        ("cannot store your key", "too_few_nodes"),
        ("which is guessed first", "unsupported_secret"),
        ("nothing was deleted\n", "not_confirmed"),
        ("nothing was changed\n", "not_confirmed"),
    ];

    private readonly TemporaryFolder _folder = new();
    private int _files;
    private bool _hasRootFile;

    internal CustodianSet Set => set;

    internal string User => user;

    internal bool HasVault => vault is not null;

    /// <summary>The file of the key that the user has unlocked last.</summary>
    internal string KeyFile { get; set; } = "";

    /// <summary>The secret that has worked last, which the user types whenever a command asks for the present one.</summary>
    internal string Secret { get; set; } = "";

    /// <summary>The option that chooses a fresh start, once the user has chosen one.</summary>
    internal string[] FreshStart { get; set; } = [];

    /// <summary>Whether <c>custody</c> has written or enrolled <see cref="KeyFile"/>, and so needs no <c>--root</c>.</summary>
    internal bool RemembersKeyFile { get; private set; }

    /// <summary>The JSON that the last command has printed, with all its other output as the member "said".</summary>
    internal JsonNode Result { get; private set; } = new JsonObject();

    internal string Said => (string)Result["said"]!;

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
    internal Task<int> AtVaultAsync(params string[] command) =>
        CallAsync(RemembersKeyFile ? ["vault", .. command] : ["vault", .. command, "--root", KeyFile]);

    /// <summary>Runs a command at a terminal, and returns its exit status. The person declines the recovery kit and the reminder.</summary>
    /// <param name="confirm">What the person types when the screen asks whether to go on.</param>
    internal async Task<int> AskAsync(string secret, Func<string, string> confirm, params string[] command)
    {
        using PseudoTerminal terminal = new();
        using Console console = new();
        Task<int> running = RunAsync(console, [.. command, "--tokens-env", "TOKENS"], input: "", terminal.Path);
        StringBuilder screens = new();
        while (true)
        {
            Task<string> asked = terminal.SeeAsync(screen => s_questions.Any(end => Ends(screen, end)), "question");
            if (await Task.WhenAny(asked, running) == running)
            {
                string failure = await running == ExitCode.Done ? "" : console.Messages.Split("custody: ")[^1].Split("hint: ")[0];
                string? code = s_errors.FirstOrDefault(error => failure.Contains(error.Phrase, StringComparison.Ordinal)).Code;
                Result = new JsonObject { ["error"] = code, ["said"] = $"{screens}{console.Messages}{console.Output}" };
                return await running;
            }

            string screen = await asked;
            screens.Append(screen);
            terminal.Type($"{(Ends(screen, "to go on: ") ? confirm(screen) : Ends(screen, "type no: ") ? "no" : secret)}\n");
        }

        static bool Ends(string screen, string end) => screen.EndsWith(end, StringComparison.Ordinal);
    }

    /// <summary>Makes a file the root with which this device opens the vault.</summary>
    internal Task<int> UseKeyAsync(string file, params string[] options)
    {
        KeyFile = file;
        RemembersKeyFile = false;
        _hasRootFile = true;
        return RunAsync("", ["vault", "setup", "--root", file, .. options]);
    }

    /// <summary>Notes that a command has left the user's key in a file.</summary>
    internal void Enter(string file)
    {
        KeyFile = file;
        RemembersKeyFile = !_hasRootFile;
    }

    private async Task MustRunAsync(params string[] command) =>
        Assert.True(await RunAsync("", command) == ExitCode.Done, Result.ToJsonString());

    private async Task<int> RunAsync(string input, string[] command)
    {
        using Console console = new();
        int status = await RunAsync(console, [.. command, "--json"], input, terminal: "/nonexistent");
        Result = JsonNode.Parse(console.Output)!;
        Result["said"] = console.Messages;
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
