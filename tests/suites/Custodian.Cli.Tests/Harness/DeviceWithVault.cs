using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Harness;

/// <summary>A device after <c>custody setup</c>, with five custodians and a vault. A script or a person runs the commands.</summary>
internal sealed class DeviceWithVault : IAsyncDisposable
{
    /// <summary>A secret that a person may choose.</summary>
    internal const string GoodSecret = "four words make sense";

    private readonly CustodyAtHome _home = new();
    private readonly bool _ownsServers;

    private DeviceWithVault(CustodyAtNodes custodians, TestVault vault, bool ownsServers) =>
        (Custodians, Vault, _ownsServers) = (custodians, vault, ownsServers);

    internal CustodyAtNodes Custodians { get; }

    internal TestVault Vault { get; }

    internal bool HasVaultToken { get; set; } = true;

    /// <summary>Makes the way to web servers. By default it is the system's.</summary>
    internal Func<HttpMessageHandler>? Web { get; set; }

    internal TemporaryFolder Folder => _home.Folder;

    /// <summary>The file that names the vault.</summary>
    internal string VaultFile => Folder["vault.json"];

    internal static async Task<DeviceWithVault> StartAsync(TimeProvider? vaultTime = null) =>
        await new DeviceWithVault(await CustodyAtNodes.StartAsync(), await TestVault.StartAsync(vaultTime), ownsServers: true).SetUpAsync();

    /// <summary>A new device of the same person.</summary>
    internal Task<DeviceWithVault> AnotherAsync() => new DeviceWithVault(Custodians, Vault, ownsServers: false).SetUpAsync();

    /// <summary>Writes the <see cref="SampleKey"/> of a name into a file of that name.</summary>
    internal string Key(string name) => Folder.Write($"{name}.pem", SampleKey.Of(name));

    /// <summary>The files of the state folder that match.</summary>
    internal string[] State(string pattern) => Directory.GetFiles(Folder["state"], pattern, SearchOption.AllDirectories);

    /// <summary>Writes a set file in which the first node has a further pin, and returns its path.</summary>
    internal string PublishSetWithNewPin()
    {
        JsonNode set = JsonNode.Parse(File.ReadAllText(Custodians.Folder["set.json"]))!;
        set["nodes"]![0]!["spki_sha256"]!.AsArray().Add(Convert.ToBase64String(new byte[32]));
        return Custodians.Folder.Write("next.json", set.ToJsonString());
    }

    /// <summary>Puts the vault's file beside the set file, as an app publishes it.</summary>
    internal void PublishVaultFile() => File.Copy(VaultFile, Custodians.Folder["vault.json"]);

    /// <summary>From now on, a script's commands get no waiver for a weak secret.</summary>
    internal void RefuseShortSecrets() => _home.AllowsShortSecrets = false;

    /// <summary>Leaves what a version before the MACs of keys has written.</summary>
    internal void ForgetMarks() => Array.ForEach([.. State("*.key-mark"), .. State("vault-roots.json")], File.Delete);

    /// <summary>Enrols a key under the secret "secret", and begins a vault under it.</summary>
    /// <returns>The key's file.</returns>
    internal async Task<string> BeginVaultAsync()
    {
        string key = Key("private");
        await DoAsync("secret\n", "enroll", key);
        await DoAsync("", "vault", "setup", VaultFile, "--root", key);
        await DoAsync("", "vault", "contact");
        return key;
    }

    /// <summary>Runs a script's command that must succeed, and returns its messages.</summary>
    internal async Task<string> DoAsync(string secrets, params string[] arguments)
    {
        var (status, output, messages) = await ScriptAsync(secrets, arguments);
        Assert.True(status == ExitCode.Done, $"{string.Join(' ', arguments)}: {output}{messages}");
        return messages;
    }

    /// <summary>Runs a command without a terminal.</summary>
    internal Task<(int Status, string Output, string Messages)> ScriptAsync(string secrets, params string[] arguments) =>
        RunAsync(secrets.Length == 0 ? arguments : [.. arguments, "--secret-stdin"], "/nonexistent", secrets);

    /// <summary>Runs a command at a terminal. Its output begins with the screen.</summary>
    /// <param name="answers">The end of each question, and what the person types.</param>
    internal async Task<(int Status, string Output, string Messages)> PersonAsync(
        string[] arguments,
        params (string Question, string Answer)[] answers
    )
    {
        using PseudoTerminal terminal = new();
        var running = RunAsync(arguments, terminal.Path, "");
        string screen = "";
        foreach ((string question, string answer) in answers)
        {
            Task<string> asked = terminal.SeeAsync(question);
            Assert.True(await Task.WhenAny(asked, running) == asked, running.IsCompleted ? (await running).Messages : "");
            screen += await asked;
            terminal.Type($"{answer}\n");
        }

        var (status, output, messages) = await running.WaitAsync(Patience.Limit);
        return (status, screen + output, messages);
    }

    public async ValueTask DisposeAsync()
    {
        _home.Dispose();
        if (_ownsServers)
        {
            await Custodians.DisposeAsync();
            await Vault.DisposeAsync();
        }
    }

    private async Task<DeviceWithVault> SetUpAsync()
    {
        using CustodyWithVault place = new(Vault.OptionsFor("anna"), "anna");
        File.Copy(place.Folder["vault.json"], VaultFile);
        string set = Custodians.Folder["set.json"];
        await DoAsync("", "setup", set, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(set), null));
        return this;
    }

    /// <summary>Runs a command with the person's tokens.</summary>
    internal Task<(int Status, string Output, string Messages)> RunAsync(string[] arguments, string terminal, string input)
    {
        var tokens = JsonNode.Parse(Custodians.Tokens())!.AsObject();
        if (HasVaultToken)
        {
            tokens["test-vault"] = TestTokens.For("test-vault", "anna");
        }

        string[] options = arguments is ["setup" or "set" or "deployment", ..] or ["kit", "--out", _] or ["vault", "setup", ..]
            ? []
            : ["--tokens-env", "TOKENS"];
        return _home.RunAsync([.. arguments, .. options], terminal, input, Web, variables: ("TOKENS", tokens.ToJsonString()));
    }
}
