using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Custodian.Client.Tests.Logins;
using static Custodian.Client.Tests.Logins.BoundDevice;

namespace Custodian.Cli.Tests.Commands.Device;

/// <summary><c>custody</c> with a bound login.</summary>
[Trait("Stage", "client")]
public sealed partial class BoundLoginCommandTests : IAsyncLifetime
{
    private const string Paste = "paste it here: ";

    private BoundDevice _device = null!;

    private int Evaluations => _device.Custodians.Set.Nodes.Sum(node => node.Script.Calls.Count(call => call == "Evaluate"));

    public async ValueTask InitializeAsync() => _device = await StartAsync();

    public async ValueTask DisposeAsync() => await _device.DisposeAsync();

    [Fact]
    public async Task Login_Once_ServesNodesAndAVaultThatIsNamedLater()
    {
        string key = await _device.EnrolAsync();
        string place = await File.ReadAllTextAsync(_device.Folder["vault.json"]);

        // These fields are for access tokens. With the scope custody, a vault could use its token at a node of its name.
        string fields = """{"audience":"https://vault.example","scope":"custody","subject_claim":"oid"}""";
        await _device.DoAsync("", "vault", "setup", _device.Folder.Write("vault.json", JsonNode.Parse(place)!.With(fields)));
        await _device.DoAsync(Secret, "vault", "put", key);

        Assert.Contains("private.pem", await _device.DoAsync("", "vault", "list", "--root", key), StringComparison.Ordinal);
        Assert.Equal(1, _device.Logins);
        Assert.True(
            OperatingSystem.IsWindows() || File.GetUnixFileMode(_device.LoginPath) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
    }

    [Theory]
    [InlineData(60, 57, "is about to end")]
    [InlineData(60, 90, "has ended")]
    [InlineData(10, 11, "has ended")]
    public async Task Check_LoginEndedOrAboutTo_StopsAScriptAndLogsAPersonInBeforeTheSecret(int life, int age, string why)
    {
        await _device.EnrolAsync();
        _device.NodeLife = TimeSpan.FromMinutes(life);
        _device.Pass(TimeSpan.FromMinutes(age));
        int before = Evaluations;

        var script = await _device.ScriptAsync(Secret, "check");
        Assert.Equal((ExitCode.TokenRefused, 1, before), (script.Status, _device.Logins, Evaluations));
        var person = await _device.PersonAsync(["check"], ("secret: ", Types(Secret, () => Assert.Equal(2, _device.Logins))));

        Assert.Contains($"your login {why}\nhint: run custody login", script.Messages, StringComparison.Ordinal);
        Assert.Equal((ExitCode.Done, 2), (person.Status, _device.Logins));
    }

    [Fact]
    public async Task Stolen_OnADeviceWithALogin_HasTheProviderCheckThePerson()
    {
        var ran = await _device.PersonAsync(["stolen", "--logins-only"], ("press Enter: ", Types("", () => { })));

        Assert.Equal(ExitCode.Done, ran.Status);
        Assert.Equal(["login", "login"], _device.Provider.Requests.Select(request => request.GetValueOrDefault("prompt")));
    }

    [Fact]
    public async Task Login_AfterSetupAndAfterALogout_HasTheProviderCheckThePersonOnlyWithoutALogin()
    {
        await _device.DoAsync("", "login");
        await _device.DoAsync("", "logout");
        await _device.DoAsync("", "login");

        Assert.Equal(["login", null, "login"], _device.Provider.Requests.Select(request => request.GetValueOrDefault("prompt")));
    }

    [Fact]
    public async Task Status_NodesTakeLoginsLongerThanExpected_NeedsNoNewLogin()
    {
        await _device.EnrolAsync();
        _device.NodeLife = TimeSpan.FromHours(8);
        _device.Pass(TimeSpan.FromHours(2));

        Assert.Equal((ExitCode.Done, 1), ((await _device.PersonAsync(["status"])).Status, _device.Logins));
    }

    [Fact]
    public async Task ChangeSecret_LoginEndsWhileThePersonTypes_LogsInAgainAndFinishes()
    {
        const string Next = "five words make more sense";
        await _device.EnrolAsync();

        var changed = await _device.PersonAsync(
            ["change-secret"],
            ("old secret: ", Types(Secret)),
            ("new secret: ", Types(Next)),
            ("once more: ", Types(Next, () => _device.Pass(TimeSpan.FromHours(2))))
        );

        Assert.Equal((ExitCode.Done, 2), (changed.Status, _device.Logins));
        await _device.DoAsync(Next, "check");
    }

    [Fact]
    public async Task Recover_LoginEndsWhileThePersonTypes_LogsInAgainAndWritesTheKey()
    {
        await _device.EnrolAsync();

        var recovered = await _device.PersonAsync(
            ["recover", _device.Folder["back.pem"]],
            ("secret: ", Types(Secret, () => _device.Pass(TimeSpan.FromHours(2))))
        );

        Assert.Equal((ExitCode.Done, 2), (recovered.Status, _device.Logins));
    }

    [Fact]
    public async Task Stolen_LoginEndsAtNodesAndVaultWhileThePersonTypes_LogsInAgainAndFinishes()
    {
        const string Next = "five words make more sense";
        await _device.DoAsync(Secret, "vault", "put", await _device.EnrolAsync());

        var stolen = await _device.PersonAsync(
            ["stolen", "--new-key", _device.Folder["new.pem"]],
            ("press Enter: ", Types("")),
            ("secret: ", Types(Secret, () => Assert.Equal(2, _device.Logins))),
            ("new secret: ", Types(Next)),
            ("once more: ", Types(Next, () => _device.Pass(TimeSpan.FromHours(13))))
        );

        Assert.True(stolen.Status == ExitCode.Done, stolen.Messages);
        Assert.Equal(3, _device.Logins);
        Assert.Contains("private.pem", await _device.DoAsync(Next, "vault", "list"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_NewLoginIsAnotherUser_AsksNoSecretAndKeepsTheFormerLogin()
    {
        string former = await File.ReadAllTextAsync(_device.LoginPath);
        _device.Pass(TimeSpan.FromHours(2));
        _device.Provider.User = "otto";

        var check = await _device.PersonAsync(["check"]);

        Assert.Equal(ExitCode.TokenRefused, check.Status);
        Assert.Contains("you logged in as otto", check.Messages, StringComparison.Ordinal);
        Assert.Equal(former, await File.ReadAllTextAsync(_device.LoginPath));
        Assert.Contains("logged in as otto", await _device.DoAsync("", "login"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_OneNodeAlwaysSaysThatTheLoginEnded_StopsNobody()
    {
        await _device.EnrolAsync();
        _device.Custodians.Set[0].Script.CheckToken = _ =>
            throw RefusedCall.Because(RefusalReason.TokenRejected, field: LoginFaults.Ended, expected: "a newer one");

        await _device.DoAsync(Secret, "check");
        var person = await _device.PersonAsync(["check"], ("secret: ", Types(Secret, () => _device.Pass(TimeSpan.FromMinutes(1)))));

        Assert.Equal((ExitCode.Done, 2), (person.Status, _device.Logins));
    }

    [Fact]
    public async Task VaultCommand_AsTheLoginAges_OutlivesTheNodesAndThenLogsInAgain()
    {
        string[] list = ["vault", "contact", "--root", await _device.EnrolAsync()];
        _device.Pass(TimeSpan.FromHours(2));
        await _device.DoAsync("", list);
        File.Move(list[^1], _device.Folder["moved.pem"]);
        list[^1] = _device.Folder["moved.pem"];
        var withoutRoot = await _device.PersonAsync(list[..2], ("your key: ", Types(Secret, () => Assert.Equal(2, _device.Logins))));
        _device.Pass(TimeSpan.FromHours(12) - TimeSpan.FromMinutes(3));
        var ending = await _device.ScriptAsync("", list);
        _device.Pass(TimeSpan.FromHours(1));
        var ended = await _device.ScriptAsync("", list);
        var person = await _device.PersonAsync(list);

        Assert.Equal((ExitCode.Done, ExitCode.TokenRefused, ExitCode.TokenRefused), (withoutRoot.Status, ending.Status, ended.Status));
        Assert.Equal((ExitCode.Done, 3), (person.Status, _device.Logins));
    }

    [Theory]
    [InlineData(20, "20 minutes ahead of")]
    [InlineData(-300, "5 hours behind")]
    public async Task Command_ClockIsWrong_NamesTheClockAndTheDifference(int minutes, string words)
    {
        string key = await _device.EnrolAsync();
        _device.SetClock(TimeSpan.FromMinutes(Math.Sign(minutes) * 3));
        await _device.DoAsync("", "status");
        _device.SetClock(TimeSpan.FromMinutes(minutes));

        var nodes = await _device.PersonAsync(["check"]);
        var vault = await _device.PersonAsync(["vault", "contact", "--root", key]);

        Assert.Equal((ExitCode.TokenRefused, ExitCode.TokenRefused, 1), (nodes.Status, vault.Status, _device.Logins));
        Assert.Contains("hint: set this device's date", nodes.Messages, StringComparison.Ordinal);
        Assert.All([nodes.Messages, vault.Messages], said =>
            Assert.Contains($"this device's clock is {words}", said, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Login_WithoutABrowser_TakesThePastedAddressAndAsksAgainAfterAnother()
    {
        await _device.EnrolAsync();
        await _device.DoAsync("", "logout");
        _device.HasDisplay = false;

        var login = await _device.PersonAsync(
            ["login"],
            (Paste, screen => Task.FromResult(Start().Match(screen).Value)),
            (Paste, screen => StandInProvider.BrowseElsewhereAsync(new Uri(Start().Match(screen).Value)))
        );

        Assert.Equal((ExitCode.Done, "you are logged in as maria\n"), (login.Status, login.Output));
        await _device.DoAsync("", "status");
    }

    [Fact]
    public async Task Logout_BoundLogin_DeletesTheKeyAndClaimsNoRevocation()
    {
        using var result = JsonDocument.Parse(await _device.DoAsync("", "logout", "--json"));

        Assert.False(result.RootElement.GetProperty("revoked").GetBoolean());
        Assert.False(File.Exists(_device.LoginPath));
        Assert.Equal(ExitCode.TokenRefused, (await _device.PersonAsync(["status"])).Status);
    }

    [Fact]
    public async Task Stolen_LoginFileHasAnotherPrompt_StillHasTheProviderCheckThePerson()
    {
        await using BoundDevice device = await StartAsync("""{"prompt":"consent"}""");

        await device.PersonAsync(["stolen", "--logins-only"], ("press Enter: ", Types("")));

        Assert.Equal(["consent", "login"], device.Provider.Requests.Select(request => request.GetValueOrDefault("prompt")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Command_AfterAnotherDeviceSignedThisOneOut_HasTheProviderCheckThePerson(bool isAtVault)
    {
        string key = await _device.EnrolAsync();
        _device.IsSignedOut = true;

        var ran = await _device.PersonAsync(isAtVault ? ["vault", "contact", "--root", key] : ["status"]);

        Assert.Equal(ExitCode.Done, ran.Status);
        Assert.Equal(["login", null, "login"], _device.Provider.Requests.Select(request => request.GetValueOrDefault("prompt")));
    }

    [GeneratedRegex(@"http://\S+/authorize\S+")]
    private static partial Regex Start();
}
