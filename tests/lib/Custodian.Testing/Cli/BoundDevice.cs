using System.Text.Json;
using Custodian.Cli;
using Custodian.Cli.Commands;
using Custodian.Client.Access;
using Custodian.Client.Tests.Cli;

namespace Custodian.Client.Tests.Logins;

/// <summary>
/// A device after <c>custody setup</c>, with a browser. Five custodians and a vault take bound logins of a <see cref="StandInProvider"/>.
/// </summary>
internal sealed class BoundDevice : IAsyncDisposable
{
    /// <summary>A secret that a person may choose.</summary>
    internal const string Secret = "four words make sense";

    private readonly ShiftedClock _world;
    private readonly ShiftedClock _clock = new();

    private BoundDevice(ShiftedClock world, StandInProvider provider, CustodyAtNodes custodians, TestVault vault)
    {
        (_world, Provider, Custodians, Vault) = (world, provider, custodians, vault);
        foreach (ScriptedNode node in custodians.Set.Nodes)
        {
            node.Script.CheckToken = token => Check(token, LoginToken.NodeScope, NodeLife);
        }

        vault.Script.Accepts = token => Check(token, LoginToken.VaultScope, VaultLife);
    }

    internal StandInProvider Provider { get; }

    internal CustodyAtNodes Custodians { get; }

    internal TestVault Vault { get; }

    internal TemporaryFolder Folder { get; } = new();

    /// <summary>The nodes' setting <c>login_life_s</c>.</summary>
    internal TimeSpan NodeLife { get; set; } = TimeSpan.FromHours(1);

    /// <summary>The vault's setting <c>login_life_s</c>.</summary>
    internal TimeSpan VaultLife { get; set; } = TimeSpan.FromHours(12);

    /// <summary>Whether the servers refuse the browser's session, until the provider has checked the person again.</summary>
    internal bool IsSignedOut { get; set; }

    /// <summary>Without a display, there is no browser.</summary>
    internal bool HasDisplay { get; set; } = true;

    /// <summary>How often the person has logged in.</summary>
    internal int Logins => Provider.Requests.Count;

    /// <summary>The file with the login.</summary>
    internal string LoginPath => Folder["state/custody/refresh-token"];

    /// <summary>Sets the device up, which logs in.</summary>
    /// <param name="login">Further fields of <c>login.json</c>, as a JSON object.</param>
    internal static async Task<BoundDevice> StartAsync(string login = "{}")
    {
        ShiftedClock world = new();
        BoundDevice device = new(
            world,
            await StandInProvider.StartAsync(world),
            await CustodyAtNodes.StartAsync(),
            await TestVault.StartAsync(world)
        );
        using CustodyWithVault place = new(device.Vault.OptionsFor("maria"), "maria");
        File.Copy(place.Folder["vault.json"], device.Folder["vault.json"]);
        device.Custodians.Folder.Write(CustodianLogin.FileName, device.Provider.LoginFile(login));
        await device.SetUpAsync();
        return device;
    }

    /// <summary>Runs <c>custody setup</c> with the files as they are now.</summary>
    internal async Task SetUpAsync()
    {
        string set = Custodians.Folder["set.json"];
        using var shown = JsonDocument.Parse(await DoAsync("", "set", "fingerprint", set, "--json"));
        await DoAsync("", "setup", set, "--fingerprint", shown.RootElement.GetProperty("fingerprint").GetString()!);
    }

    /// <summary>Enrols a key under <see cref="Secret"/>, and names the vault without a root's file.</summary>
    /// <returns>The key's file.</returns>
    internal async Task<string> EnrolAsync()
    {
        string key = Folder.Write("private.pem", SampleKey.Of("private"));
        await DoAsync(Secret, "enroll", key);
        await DoAsync("", "vault", "setup", Folder["vault.json"]);
        return key;
    }

    /// <summary>Lets time pass for the device, the provider and the servers.</summary>
    internal void Pass(TimeSpan time) => (_world.Ahead, _clock.Ahead) = (_world.Ahead + time, _clock.Ahead + time);

    /// <summary>Sets the device's clock ahead of all others.</summary>
    internal void SetClock(TimeSpan ahead) => _clock.Ahead = _world.Ahead + ahead;

    /// <summary>Runs a script's command that must succeed, and returns its output.</summary>
    internal async Task<string> DoAsync(string secrets, params string[] arguments)
    {
        var (status, output, messages) = await ScriptAsync(secrets, arguments);
        Assert.True(status == ExitCode.Done, $"{string.Join(' ', arguments)}: {output}{messages}");
        return output;
    }

    /// <summary>Runs a command without a terminal.</summary>
    internal Task<(int Status, string Output, string Messages)> ScriptAsync(string secrets, params string[] arguments) =>
        RunAsync(secrets.Length == 0 ? arguments : ShortSecrets.Allowed([.. arguments, "--secret-stdin"]), "/nonexistent", secrets);

    /// <summary>Runs a command at a terminal.</summary>
    /// <param name="answers">The end of each question, and what the person types after seeing the screen.</param>
    internal async Task<(int Status, string Output, string Messages)> PersonAsync(
        string[] arguments,
        params (string Question, Func<string, Task<string>> Answer)[] answers
    )
    {
        using PseudoTerminal terminal = new();
        var running = RunAsync(arguments, terminal.Path, "");
        string screen = "";
        foreach ((string question, Func<string, Task<string>> answer) in answers)
        {
            Task<string> asked = terminal.SeeAsync(question);
            Assert.True(await Task.WhenAny(asked, running) == asked, running.IsCompleted ? (await running).Messages : "");
            screen += await asked;
            terminal.Type($"{await answer(screen)}\n");
        }

        return await running.WaitAsync(Patience.Limit);
    }

    /// <summary>An answer for <see cref="PersonAsync"/>.</summary>
    /// <param name="before">Runs while the question is on the screen.</param>
    internal static Func<string, Task<string>> Types(string text, Action? before = null) =>
        _ =>
        {
            before?.Invoke();
            return Task.FromResult(text);
        };

    public async ValueTask DisposeAsync()
    {
        Folder.Dispose();
        await Provider.DisposeAsync();
        await Custodians.DisposeAsync();
        await Vault.DisposeAsync();
    }

    private async Task<(int Status, string Output, string Messages)> RunAsync(string[] arguments, string terminal, string input)
    {
        using Cli.Console console = new();
        (string, string)[] variables = [("XDG_STATE_HOME", Folder["state"]), ("DISPLAY", HasDisplay ? "a display" : "")];
        CommandEnvironment environment = console.CommandEnvironment(input, terminal, _clock, variables: variables) with
        {
            OpenBrowser = address => StandInProvider.BrowseAsync(address) is not null,
        };
        int status = await CustodyCommand.RunAsync(arguments, environment);
        return (status, console.Output, console.Messages);
    }

    /// <summary>Refuses a token as a server does, if the login has ended or the device's clock is wrong.</summary>
    private bool Check(string text, string scope, TimeSpan life)
    {
        DateTimeOffset now = _world.GetUtcNow();
        if (LoginToken.Read(text)?.Token is not { } token || !token.IsSigned() || token.Claims.Scope != scope)
        {
            throw RefusedCall.Because(RefusalReason.TokenRejected);
        }

        bool isOldSession = IsSignedOut && !Provider.Requests.Skip(1).Any(request => request.GetValueOrDefault("prompt") == "login");
        return isOldSession || now - TokenClaims.Read(token.Claims.IdToken)!.Issued > life
                ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: LoginFaults.Ended, expected: "a newer one")
            : now.ToUnixTimeSeconds() < token.Claims.Issued || now.ToUnixTimeSeconds() > token.Claims.Expires
                ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: "iat", expected: "another time", serverTime: now)
            : true;
    }

    /// <summary>Its date can be set. Its timers are the system's, and it has no stopwatch, as <see cref="PatientProfile.Clock"/>.</summary>
    private sealed class ShiftedClock : TimeProvider
    {
        internal TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => System.GetUtcNow() + Ahead;

        public override long GetTimestamp() => PatientProfile.Clock.GetTimestamp();
    }
}
