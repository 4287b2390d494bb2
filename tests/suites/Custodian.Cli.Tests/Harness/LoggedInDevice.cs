using Custodian.Cli.Commands;
using Custodian.Cli.State.Logins;

namespace Custodian.Cli.Tests.Harness;

/// <summary>The device of a person who ran <c>custody setup</c> and logged in, with five custodians.</summary>
internal sealed class LoggedInDevice : IAsyncDisposable
{
    private LoggedInDevice(CustodyAtNodes custodians, TestLoginServer server) => (Custodians, Server) = (custodians, server);

    internal CustodyAtNodes Custodians { get; }

    internal TestLoginServer Server { get; }

    internal TemporaryFolder Folder { get; } = new();

    /// <summary>Gets the address that would be opened in a browser.</summary>
    internal Func<Uri, bool> OpenBrowser { get; set; } = _ => false;

    /// <summary>The file with the login.</summary>
    internal string LoginPath => Folder["state/custody/refresh-token"];

    internal static async Task<LoggedInDevice> StartAsync()
    {
        CustodyAtNodes custodians = await CustodyAtNodes.StartAsync();
        TestLoginServer server = await TestLoginServer.StartAsync(custodians.Set.Subject);
        LoggedInDevice device = new(custodians, server);
        custodians.Folder.Write(CustodianLogin.FileName, server.LoginFile(custodians.Set.Nodes.Select(node => node.Id.Value)));
        var set = CustodianSet.Load(custodians.Folder["set.json"]);
        var login = CustodianLogin.Load(custodians.Folder[CustodianLogin.FileName], set);
        await device.DoAsync("", "setup", custodians.Folder["set.json"], "--quiet", "--fingerprint", CustodianSet.Fingerprint(set, login));
        KeptLogin kept = new(server.Issuer, "custody", "refresh-0", new OpenIdUser(TestTokens.Issuer, custodians.Set.Subject, "maria"));
        await File.WriteAllTextAsync(device.LoginPath, kept.ToJson());
        return device;
    }

    /// <summary>Runs a command that must succeed, and returns all that it says.</summary>
    internal async Task<string> DoAsync(string input, params string[] arguments)
    {
        var (status, output, messages) = await RunAsync(input, arguments);
        Assert.True(status == ExitCode.Done, $"{string.Join(' ', arguments)}: {messages}");
        return output + messages;
    }

    /// <summary>Runs a command as a person does; the input is the secret.</summary>
    internal async Task<(int Status, string Output, string Messages)> RunAsync(
        string input,
        string[] arguments,
        CancellationToken interruption = default
    )
    {
        using Console console = new();
        CommandEnvironment environment = console.CommandEnvironment(
            input,
            variables: [("XDG_STATE_HOME", Folder["state"]), ("DISPLAY", "a display")]
        ) with
        {
            OpenBrowser = OpenBrowser,
        };
        string[] secret = input.Length > 0 ? ["--secret-stdin"] : [];
        int status = await CustodyCommand.RunAsync(ShortSecrets.Allowed([.. arguments, .. secret]), environment, interruption);
        return (status, console.Output, console.Messages);
    }

    public async ValueTask DisposeAsync()
    {
        Folder.Dispose();
        await Server.DisposeAsync();
        await Custodians.DisposeAsync();
    }
}
