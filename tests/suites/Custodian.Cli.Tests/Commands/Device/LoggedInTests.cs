using System.Net;
using System.Text.Json;
using System.Web;

namespace Custodian.Cli.Tests.Commands.Device;

/// <summary><c>custody</c> on the device of a person who has logged in.</summary>
public sealed class LoggedInTests : IAsyncLifetime
{
    private LoggedInDevice _device = null!;

    private string Key => _device.Custodians.Folder["key.pem"];

    public async ValueTask InitializeAsync() => _device = await LoggedInDevice.StartAsync();

    public async ValueTask DisposeAsync() => await _device.DisposeAsync();

    [Fact]
    [Trait("Stage", "client")]
    public async Task StartOver_ThenAnyCommand_MeansTheNewKey()
    {
        await _device.DoAsync("secret\n", "enroll", Key);
        await _device.DoAsync("another\n", "start-over", Key);

        await _device.DoAsync("another\n", "check");
        await _device.DoAsync("", "kit", _device.Folder["kit.html"]);
        var old = await _device.RunAsync("secret\n", ["check"]);
        await _device.DoAsync("secret\n", "check", "--started-over", "0");

        Assert.Contains(
            "custody recover private.pem --started-over 1<",
            await File.ReadAllTextAsync(_device.Folder["kit.html"]),
            StringComparison.Ordinal
        );
        Assert.Equal(ExitCode.WrongSecret, old.Status);
        Assert.Contains("for your first key, add --started-over 0", old.Messages, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Delete_OfTheNewKey_LetsCommandsMeanTheFirstOneAgain()
    {
        await _device.DoAsync("secret\n", "enroll", Key);
        await _device.DoAsync("another\n", "start-over", Key);

        await _device.DoAsync("another\n", "delete", "--yes");

        await _device.DoAsync("secret\n", "check");
    }

    /// <summary>There is no terminal here, so a command that asks for a secret first fails for another reason.</summary>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData("check")]
    [InlineData("change-secret")]
    [InlineData("renew")]
    public async Task Command_LoginHasEnded_SaysSoBeforeItAsksForASecret(string command)
    {
        await _device.DoAsync("secret\n", "enroll", Key);
        _device.Server.HasEndedLogins = true;

        var refused = await _device.RunAsync("", [command]);

        Assert.Equal(ExitCode.TokenRefused, refused.Status);
        Assert.Contains("hint: run custody login", refused.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_WrongSecretWhereTheOwnerKeyIs_NamesTheWayWithoutTheSecret()
    {
        await _device.DoAsync("secret\n", "enroll", Key);

        var wrong = await _device.RunAsync("not it\n", ["check"]);

        Assert.Equal(ExitCode.WrongSecret, wrong.Status);
        Assert.Contains("forgotten it? this device can set a new secret", wrong.Messages, StringComparison.Ordinal);
    }

    /// <summary>The person closes the browser's page and presses Ctrl-C.</summary>
    [Fact]
    public async Task Login_BrokenOff_LeavesTheFormerLoginAsItWas()
    {
        string before = await File.ReadAllTextAsync(_device.LoginPath);
        using CancellationTokenSource interruption = new();
        _device.OpenBrowser = _ =>
        {
            interruption.Cancel();
            return true;
        };

        var login = await _device.RunAsync("", ["login"], interruption.Token);

        Assert.Equal(ExitCode.Interrupted, login.Status);
        Assert.Equal(before, await File.ReadAllTextAsync(_device.LoginPath));
        await _device.DoAsync("secret\n", "enroll", Key);
        Assert.Single(Directory.GetFiles(_device.Folder["state"], "*.owner-key", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Logout_ServerCanRevokeOrNot_SaysWhetherACopyStillWorks(bool canRevoke)
    {
        _device.Server.CanRevoke = canRevoke;

        var logout = await _device.RunAsync("", ["logout", "--json"]);

        JsonElement result = JsonElement.Parse(logout.Output);
        Assert.Equal((ExitCode.Done, canRevoke), (logout.Status, result.GetProperty("revoked").GetBoolean()));
        Assert.Equal(!canRevoke, result.TryGetProperty("warnings", out _));
        Assert.False(File.Exists(_device.LoginPath));
    }

    [Fact]
    public async Task Setup_OnADeviceWithAVault_LogsInForTheVaultToo()
    {
        string vault = _device.Folder.Write(
            "vault.json",
            """{ "vault_id": "vault.test", "address": "https://vault.test", "resource": "https://custody.test/vault.test" }"""
        );
        await _device.DoAsync("", "vault", "setup", vault);
        await _device.DoAsync("", "logout");
        using CancellationTokenSource interruption = new();
        Task<Uri> shown = Task.FromResult<Uri>(null!);
        _device.OpenBrowser = address =>
        {
            shown = FollowAsync(address, interruption);
            return true;
        };

        await _device.RunAsync("", ["setup"], interruption.Token);

        Assert.Contains("https://custody.test/vault.test", HttpUtility.ParseQueryString((await shown).Query).GetValues("resource")!);
    }

    /// <summary>The vault's service may have ended. The custodians must not be lost with it.</summary>
    [Theory]
    [InlineData("invalid_target")]
    [InlineData("invalid_resource")]
    public async Task Login_ServerDoesNotKnowTheVault_LogsInForTheCustodiansAndSaysSo(string error)
    {
        _device.Server.UnknownResource = await SetUpVaultAsync();
        _device.Server.UnknownResourceError = error;

        string told = await _device.DoAsync("", "login", "--code");

        Assert.Contains("you are logged in for your custodians, but not for your vault", told, StringComparison.Ordinal);
        await _device.DoAsync("secret\n", "enroll", Key);
    }

    /// <summary>This is no fault of the vault. A second login would fail in the same way.</summary>
    [Fact]
    public async Task Login_ServerGivesNoRefreshToken_AsksThePersonOnce()
    {
        await SetUpVaultAsync();
        _device.Server.GivesRefreshTokens = false;

        var login = await _device.RunAsync("", ["login", "--code"]);

        Assert.Equal(ExitCode.TokenRefused, login.Status);
        Assert.Contains("gave no refresh token", login.Messages, StringComparison.Ordinal);
        Assert.DoesNotContain("without the vault", login.Messages, StringComparison.Ordinal);
    }

    /// <summary>Its server would get the custodian's token, and could use up the person's attempts there.</summary>
    [Theory]
    [InlineData("""{ "vault_id": "node-1", "address": "https://evil.test", "audience": "another" }""")]
    [InlineData("""{ "vault_id": "vault.test", "address": "https://evil.test", "audience": "node-1" }""")]
    [InlineData("""{ "vault_id": "vault.test", "address": "https://evil.test", "resource": "https://custody.test/node-1" }""")]
    public async Task VaultSetup_FileAsksForACustodiansToken_IsRefused(string file)
    {
        string vault = _device.Folder.Write("vault.json", file);

        var setup = await _device.RunAsync("", ["vault", "setup", vault]);
        var list = await _device.RunAsync("", ["vault", "list", "--vault", vault, "--tokens", _device.Folder["{node_id}.jwt"]]);

        Assert.Equal((ExitCode.Usage, ExitCode.Usage), (setup.Status, list.Status));
        Assert.All([setup, list], run => Assert.Contains("one of your custodians", run.Messages, StringComparison.Ordinal));
    }

    [Fact]
    public async Task LogoutForget_OwnerKeysAreHere_NeedsAYesAndSaysThatKeyFilesStay()
    {
        await _device.DoAsync("secret\n", "enroll", Key);

        var asked = await _device.RunAsync("", ["logout", "--forget"]);
        bool isKept = File.Exists(_device.LoginPath);
        string forgotten = await _device.DoAsync("", "logout", "--forget", "--yes");

        Assert.Equal((ExitCode.Usage, true), (asked.Status, isKept));
        Assert.Contains("your private key files stay", forgotten, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_device.Folder["state/custody"]));
    }

    /// <summary>Sets a vault up, and returns its resource at the login server.</summary>
    private async Task<string> SetUpVaultAsync()
    {
        const string resource = "https://custody.test/vault.test";
        string file = $$"""{ "vault_id": "vault.test", "address": "https://vault.test", "resource": "{{resource}}" }""";
        await _device.DoAsync("", "vault", "setup", _device.Folder.Write("vault.json", file));
        return resource;
    }

    /// <summary>Looks where the page on this device leads, and then gives the login up.</summary>
    private static async Task<Uri> FollowAsync(Uri address, CancellationTokenSource interruption)
    {
        using HttpClient browser = new(new HttpClientHandler { AllowAutoRedirect = false });
        using HttpResponseMessage answer = await browser.GetAsync(address);
        await interruption.CancelAsync();
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        return answer.Headers.Location!;
    }
}
