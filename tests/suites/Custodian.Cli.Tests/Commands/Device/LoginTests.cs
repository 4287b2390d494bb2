using System.Text.Json;
using Custodian.Cli.State;
using Custodian.Cli.State.Logins;

namespace Custodian.Cli.Tests.Commands.Device;

/// <summary>Tests <c>custody login</c> and <c>logout</c> when no login server answers.</summary>
public sealed class LoginTests : IDisposable
{
    private readonly CustodyAtHome _home = new();
    private readonly Console _console = new();

    private string Token => _home.Folder["state/custody/refresh-token"];

    public void Dispose()
    {
        _home.Dispose();
        _console.Dispose();
    }

    [Fact]
    public async Task Command_BeforeSetupOrLogin_SaysWhatComesFirst()
    {
        var fresh = await _home.RunAsync(["login"]);
        await _home.RunAsync(["setup", _home.SetFile, "--json", "--fingerprint", _home.Fingerprint()]);
        var noServer = await _home.RunAsync(["login"]);
        _home.WriteLogin("https://login.acme.example");
        await _home.RunAsync(["setup", "--json", "--fingerprint", _home.Fingerprint()]);
        var status = await _home.RunAsync(["status"]);

        Assert.Equal(ExitCode.Usage, fresh.Status);
        Assert.Contains("hint: custody setup ADDRESS", fresh.Messages, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, noServer.Status);
        Assert.Contains("hint: name token files with --tokens", noServer.Messages, StringComparison.Ordinal);
        Assert.Equal(ExitCode.TokenRefused, status.Status);
        Assert.Contains("you are not logged in\nhint: run custody login\n", status.Messages, StringComparison.Ordinal);
    }

    /// <summary>The new server must not get the former server's refresh token. With it, it could log in as the user.</summary>
    [Fact]
    public async Task Setup_AnotherLoginServer_ForgetsTheFormerLogin()
    {
        await LogInAsync("https://login.acme.example");
        await _home.RunAsync(["setup", "--json"]);
        bool isKept = File.Exists(Token);
        _home.WriteLogin("https://login.other.example");
        await _home.RunAsync(["setup", "--json", "--fingerprint", _home.Fingerprint()]);

        Assert.True(isKept);
        Assert.False(File.Exists(Token));
    }

    [Fact]
    public async Task Setup_SameServerNowWithABoundLogin_ForgetsTheFormerLogin()
    {
        await LogInAsync("https://login.acme.example");
        _home.Folder.Write(CustodianLogin.FileName, """{"issuer":"https://login.acme.example","client_id":"custody","bound":true}""");

        var withoutFingerprint = await _home.RunAsync(["setup", "--json"]);
        await _home.RunAsync(["setup", "--json", "--fingerprint", _home.Fingerprint()]);

        Assert.Equal(ExitCode.Usage, withoutFingerprint.Status);
        Assert.False(File.Exists(Token));
    }

    [Fact]
    public async Task Logout_ServerDoesNotAnswer_KeepsTheLoginUnlessAllIsForgotten()
    {
        await using TestWebServer untrusted = await TestWebServer.StartAsync();
        await LogInAsync(untrusted.Address.GetLeftPart(UriPartial.Authority));

        var logout = await _home.RunAsync(["logout"]);
        bool isKept = File.Exists(Token);
        var forgotten = await _home.RunAsync(["logout", "--forget", "--json"]);

        Assert.Equal(ExitCode.TokenRefused, logout.Status);
        Assert.True(isKept);
        Assert.Equal(ExitCode.Partial, forgotten.Status);
        JsonElement result = JsonElement.Parse(forgotten.Output);
        Assert.False(result.GetProperty("revoked").GetBoolean());
        Assert.Contains("sign out everywhere", result.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);
        Assert.False(Directory.Exists(_home.Folder["state/custody"]));
        Assert.Equal(ExitCode.Done, (await _home.RunAsync(["logout", "--forget"])).Status);
    }

    [Fact]
    public async Task Logout_SetupIsGone_DeletesTheLoginAndSaysThatItsServerWasNotTold()
    {
        await LogInAsync("https://login.example");
        File.Delete(_home.Folder["state/custody/setup.json"]);

        var logout = await _home.RunAsync(["logout", "--json"]);

        Assert.False(File.Exists(Token));
        Assert.False(JsonElement.Parse(logout.Output).GetProperty("revoked").GetBoolean());
    }

    /// <summary>A command that exchanged the token while custody setup took another login server.</summary>
    [Fact]
    public async Task Write_AfterTheLoginWasForgotten_BringsNothingBackAndAnotherServerSeesNothing()
    {
        await LogInAsync("https://login.acme.example");
        string json = await File.ReadAllTextAsync(Token);
        StateFolder folder = StateFolder.Of(_console.CommandEnvironment(variables: ("XDG_STATE_HOME", _home.Folder["state"])))!;
        LoginStore former = new(folder, Login("https://login.acme.example"), TimeProvider.System);
        LoginStore next = new(folder, Login("https://login.other.example"), TimeProvider.System);

        Assert.Equal("a refresh token", await former.ReadAsync(default));
        Assert.Null(await next.ReadAsync(default));
        SavedLogin.Forget(folder);
        await former.WriteAsync("the next token", default);

        Assert.False(File.Exists(Token));
        Assert.Contains("login.acme.example", json, StringComparison.Ordinal);
    }

    private CustodianLogin Login(string issuer)
    {
        _home.WriteLogin(issuer);
        return CustodianLogin.Load(_home.Folder[CustodianLogin.FileName], CustodianSet.Load(_home.SetFile));
    }

    private async Task LogInAsync(string issuer)
    {
        _home.WriteLogin(issuer);
        var setup = await _home.RunAsync(["setup", _home.SetFile, "--json", "--fingerprint", _home.Fingerprint()]);
        Assert.True(setup.Status == ExitCode.Done, setup.Output);
        await File.WriteAllTextAsync(Token, new KeptLogin(issuer, "custody", "a refresh token", new(issuer, "maria", "maria")).ToJson());
    }
}
