using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Custodian.Client.Access;
using Custodian.Client.Tests.Cli;

namespace Custodian.Client.Tests.Logins;

/// <summary>The SDK's bound login, at a provider that behaves as each test says.</summary>
public sealed class BoundTokensTests : IAsyncLifetime
{
    private static readonly CustodianSet Set = CustodianSet.Parse(CustodyAtHome.SetJson());
    private static readonly NodeId Node = Set.Nodes[0].Id;

    private readonly TemporaryFolder _folder = new();
    private readonly TestClock _clock = new();
    private StandInProvider _provider = null!;

    private RefreshTokenFile Store => new(_folder["login"]);

    public async ValueTask InitializeAsync() => _provider = await StandInProvider.StartAsync(_clock);

    public async ValueTask DisposeAsync()
    {
        await _provider.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task GetAsync_AfterOneLogin_SignsATokenForEachServerAloneAndAsksTheProviderNothing()
    {
        var vault = NodeId.Parse("vault.example");
        await LogInAsync();
        await using OpenIdTokens later = new(Login().With(vault, new NodeLogin("other", null, "custody")), Store, _clock);

        LoginToken[] tokens = [Read(await later.GetAsync(Node)), Read(await later.GetAsync(vault))];

        IReadOnlyDictionary<string, string> request = Assert.Single(_provider.Requests);
        Assert.Equal(
            ["client_id", "code_challenge", "code_challenge_method", "nonce", "prompt", "redirect_uri", "response_type", "scope", "state"],
            request.Keys.Order(StringComparer.Ordinal)
        );
        Assert.Equal("openid", request["scope"]);
        Assert.Single(_provider.TokenRequests);
        Assert.Equal(
            [(Node.Value, "custody"), (vault.Value, "vault")],
            tokens.Select(token => (token.Claims.Audience, token.Claims.Scope))
        );
        Assert.All(tokens, token =>
            Assert.Equal((true, request["nonce"], 600), (token.IsSigned(), token.Nonce, token.Claims.Expires - token.Claims.Issued))
        );
    }

    [Fact]
    public async Task LogInAsync_Twice_MakesANewKey()
    {
        await LogInAsync();
        await LogInAsync();

        Assert.Equal(2, _provider.Requests.Select(request => request["nonce"]).Distinct().Count());
    }

    [Theory]
    [InlineData("""{"nonce":null}""", "its nonce")]
    [InlineData("""{"nonce":"that of another key"}""", "its nonce")]
    [InlineData("""{"iss":"https://login.other.example"}""", "its iss")]
    [InlineData("""{"aud":"another-app"}""", "its aud")]
    [InlineData("""{"aud":["custodian","another-app"]}""", "its azp")]
    [InlineData("""{"azp":"another-app"}""", "its azp")]
    [InlineData("""{"sub":17}""", "iss and sub")]
    [InlineData("""{"iat":"today"}""", "an iat")]
    public async Task LogInAsync_IdTokenThatNoServerTakes_NamesTheClaimAndKeepsTheFormerLogin(string changes, string phrase)
    {
        await LogInAsync();
        string? former = await Store.ReadAsync(default);
        _provider.Claims = (claims, _) => claims.With(changes);

        var refused = await Assert.ThrowsAsync<LoginException>(() => LogInAsync());

        Assert.True(refused.IsMisconfigured);
        Assert.Contains(phrase, refused.Message, StringComparison.Ordinal);
        Assert.Equal(former, await Store.ReadAsync(default));
    }

    /// <summary>Google wants a secret from desktop apps, refuses offline_access, sets azp, and has two spellings of its issuer.</summary>
    [Fact]
    public async Task LogInAsync_AtAStandInForGoogle_NeedsTheSecretAndTakesOneSpellingOfTheIssuer()
    {
        const string Fields = """{"client_secret":"GOCSPX-public","scope":"openid email","prompt":"select_account"}""";
        _provider.ClientSecret = "GOCSPX-public";
        _provider.Refuse = request => request["scope"].Contains("offline_access", StringComparison.Ordinal) ? "invalid_scope" : null;
        _provider.Claims = (claims, _) => claims.With("""{"azp":"custodian","sub":"10769150350006150715","email":"maria@gmail.example"}""");

        var withoutSecret = await Assert.ThrowsAsync<LoginException>(() => LogInAsync());
        OpenIdUser user = await LogInAsync(Fields);

        // Without its scheme, the issuer would name another account.
        _provider.Claims = (claims, _) => claims["iss"] = new Uri(_provider.Issuer).Authority;
        var bare = await Assert.ThrowsAsync<LoginException>(() => LogInAsync(Fields));

        Assert.True(withoutSecret.IsMisconfigured);
        Assert.Equal(new OpenIdUser(_provider.Issuer, "10769150350006150715", "maria@gmail.example"), user);
        Assert.Equal("select_account", _provider.Requests.Last()["prompt"]);
        Assert.Contains("its iss should be exactly", bare.Message, StringComparison.Ordinal);
    }

    /// <summary>Entra ID gives each client another sub, gives oid only with the scope profile, and can list hundreds of groups.</summary>
    [Fact]
    public async Task LogInAsync_AtAStandInForEntraId_GivesTwoClientsOneUserOnlyWithOid()
    {
        _provider.Claims = (claims, request) =>
        {
            claims["sub"] = $"maria as {request["client_id"]} sees her";
            claims["oid"] = request["scope"].Split(' ').Contains("profile") ? "object-17" : null;
        };

        OpenIdUser[] bySub = [await LogInAsync(), await LogInAsync("""{"client_id":"web"}""")];
        OpenIdUser[] byOid =
        [
            await LogInAsync("""{"client_id":"web","subject_claim":"oid"}"""),
            await LogInAsync("""{"subject_claim":"oid"}"""),
        ];
        await using OpenIdTokens tokens = new(Login("""{"subject_claim":"oid"}"""), Store, _clock);
        LoginClaims signed = Read(await tokens.GetAsync(Node)).Claims;
        var noProfile = await Assert.ThrowsAsync<LoginException>(() => LogInAsync("""{"subject_claim":"oid","scope":"openid"}"""));
        _provider.Claims = (claims, _) => claims["groups"] = new string('g', LoginToken.LongestIdToken);
        var tooLong = await Assert.ThrowsAsync<LoginException>(() => LogInAsync());

        Assert.NotEqual(bySub[0].Subject, bySub[1].Subject);
        Assert.All(byOid, user => Assert.Equal("object-17", user.Subject));
        Assert.Equal(("oid", "object-17"), (signed.SubjectClaim, signed.Subject));
        Assert.Contains("needs the scope profile", noProfile.Message, StringComparison.Ordinal);
        Assert.Contains("groups", tooLong.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task LogInAsync_FixedPorts_TakesTheFirstFreeOneOrNamesThem()
    {
        using TcpListener taken = new(IPAddress.Loopback, 0);
        taken.Start();
        int busy = ((IPEndPoint)taken.LocalEndpoint).Port;
        using ReservedPort free = new();

        var none = await Assert.ThrowsAsync<LoginException>(() => LogInAsync($$"""{"ports":[{{busy}}]}"""));
        await LogInAsync($$"""{"ports":[{{busy}},{{free.Number}}]}""");

        Assert.Contains($"port {busy}", none.Message, StringComparison.Ordinal);
        Assert.Equal($"http://127.0.0.1:{free.Number}/", Assert.Single(_provider.Requests)["redirect_uri"]);
    }

    [Theory]
    [InlineData("{0}")]
    [InlineData("  \"{0}\"\r\n")]
    [InlineData("{0}#_=_")]
    public async Task LogInElsewhereAsync_AddressAsPeoplePasteIt_LogsIn(string form)
    {
        await using OpenIdTokens tokens = new(Login("""{"ports":[3000]}"""), Store, _clock);

        OpenIdUser user = await tokens.LogInElsewhereAsync(
            async (start, _) => form.Replace("{0}", await StandInProvider.BrowseElsewhereAsync(start), StringComparison.Ordinal)
        );

        Assert.Equal(("maria", "http://127.0.0.1:3000/"), (user.Subject, _provider.Requests.Single()["redirect_uri"]));
    }

    [Fact]
    public async Task LogInElsewhereAsync_AddressOfAnotherLoginOrARefusal_SendsNoCode()
    {
        await using OpenIdTokens tokens = new(Login(), Store, _clock);
        var other = await Assert.ThrowsAsync<LoginException>(() =>
            tokens.LogInElsewhereAsync((_, _) => Task.FromResult("http://127.0.0.1:3000/?code=theirs&state=theirs"))
        );
        _provider.Refuse = _ => "access_denied";
        var denied = await Assert.ThrowsAsync<LoginException>(() =>
            tokens.LogInElsewhereAsync((start, _) => StandInProvider.BrowseElsewhereAsync(start))
        );

        Assert.Contains("not the address at which this login ended", other.Message, StringComparison.Ordinal);
        Assert.Contains("access_denied", denied.Message, StringComparison.Ordinal);
        Assert.Empty(_provider.TokenRequests);
    }

    [Theory]
    [InlineData("{}", 3299, false)]
    [InlineData("{}", 3302, true)]
    [InlineData("{}", 3630, true)]
    [InlineData("{}", 3700, false)]
    [InlineData("""{"login_life_s":60}""", 0, false)]
    [InlineData("""{"login_life_s":60}""", 50, true)]
    [InlineData("""{"vault_login_life_s":60}""", 50, false)]
    public async Task IsAboutToEndAsync_AtAnAge_IsTrueAroundTheExpectedEnd(string fields, int seconds, bool expected)
    {
        await LogInAsync();
        await using OpenIdTokens tokens = new(Login(fields), Store, _clock);
        _clock.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Equal(expected, await tokens.IsAboutToEndAsync(Node));
    }

    /// <summary>Entra ID dates iat back by 300 s. A device's clock that is ahead looks the same.</summary>
    [Theory]
    [InlineData("{}", 300, 2999, false)]
    [InlineData("{}", 300, 3002, true)]
    [InlineData("{}", 300, 3630, true)]
    [InlineData("{}", 7200, 2999, false)]
    [InlineData("{}", -200, 3302, true)]
    [InlineData("""{"login_life_s":60}""", 200, 0, false)]
    public async Task IsAboutToEndAsync_IatLiesBack_KeepsTheReserveBeforeTheServersEnd(string fields, int back, int seconds, bool expected)
    {
        _provider.Claims = (claims, _) => claims["iat"] = (long)claims["iat"]! - back;
        await LogInAsync();
        await using OpenIdTokens tokens = new(Login(fields), Store, _clock);
        _clock.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Equal(expected, await tokens.IsAboutToEndAsync(Node));
    }

    [Fact]
    public async Task LogInAsync_DeviceHasNoLogin_HasTheProviderCheckThePerson()
    {
        await using OpenIdTokens tokens = new(Login(), Store, _clock);
        await LogInAsync();
        await LogInAsync();
        await tokens.LogOutAsync();
        await LogInAsync();

        Assert.Equal(["login", null, "login"], _provider.Requests.Select(request => request.GetValueOrDefault("prompt")));
    }

    [Theory]
    [InlineData("""{"issuer":"https://accounts.google.com"}""", "select_account")]
    [InlineData("""{"prompt":"consent"}""", "consent")]
    public void LoginPrompt_AtGoogleOrWithAPromptInTheFile_IsNotLogin(string fields, string expected) =>
        Assert.Equal(expected, LoginPrompt.For(Login(fields), hasLogin: false));

    [Theory]
    [InlineData("example.acme.app:/login")]
    [InlineData("msal17://Auth")]
    [InlineData("https://app.acme.example/login")]
    public async Task LogInWithRedirectAsync_AppsSchemeOrLink_ReachesTheProviderUnchangedAndLogsIn(string redirect)
    {
        await using OpenIdTokens tokens = new(Login(), Store, _clock);

        OpenIdUser user = await tokens.LogInWithRedirectAsync(new Uri(redirect), async (start, _) =>
            new Uri(await StandInProvider.BrowseElsewhereAsync(start))
        );

        Assert.Equal(("maria", redirect), (user.Subject, _provider.Requests.Single()["redirect_uri"]));
        Assert.True(Read(await tokens.GetAsync(Node)).IsSigned());
    }

    /// <summary>The stand-in gives no refresh token, so this login ends after the code's exchange.</summary>
    [Fact]
    public async Task LogInWithRedirectAsync_LoginWithAccessTokens_ExchangesTheCodeForTheAppsAddress()
    {
        const string Redirect = "example.acme.app:/login";
        await using OpenIdTokens tokens = new(LoginWithAccessTokens(), Store, _clock);

        await Assert.ThrowsAsync<LoginException>(() =>
            tokens.LogInWithRedirectAsync(new Uri(Redirect), async (start, _) => new Uri(await StandInProvider.BrowseElsewhereAsync(start)))
        );

        Assert.Equal(Redirect, Assert.Single(_provider.TokenRequests)["redirect_uri"]);
    }

    [Theory]
    [InlineData("login")]
    [InlineData("file:///login")]
    [InlineData("http://app.acme.example/login")]
    [InlineData("example.acme.app:/login#here")]
    public async Task LogInWithRedirectAsync_AddressOfNoApp_IsRefusedByName(string redirect)
    {
        await using OpenIdTokens tokens = new(Login(), Store, _clock);

        await Assert.ThrowsAsync<ArgumentException>(nameof(redirect), () =>
            tokens.LogInWithRedirectAsync(new Uri(redirect, UriKind.RelativeOrAbsolute), (start, _) => Task.FromResult(start))
        );
    }

    [Fact]
    public async Task GetAsync_StoreHoldsALoginForAnotherClientOrForm_SendsNothingOfIt()
    {
        await LogInAsync();
        await using OpenIdTokens refreshing = new(LoginWithAccessTokens(), Store, _clock);
        await using OpenIdTokens other = new(Login("""{"client_id":"web"}"""), Store, _clock);

        Assert.True((await Assert.ThrowsAsync<LoginException>(() => refreshing.GetAsync(Node).AsTask())).IsEnded);
        Assert.True((await Assert.ThrowsAsync<LoginException>(() => other.GetAsync(Node).AsTask())).IsEnded);
        Assert.False(await refreshing.LogOutAsync());
        Assert.Single(_provider.TokenRequests);
    }

    [Fact]
    public async Task GetAsync_StoreIsDamaged_GivesATokenOfTheSameKeyOrAsksForALogin()
    {
        await LogInAsync();
        await using OpenIdTokens tokens = new(Login(), Store, _clock);
        string stored = (await Store.ReadAsync(default))!;
        byte[] draws = Draws.Bytes("damaged login", stored.Length);
        for (int i = 0; i < stored.Length; i += 3)
        {
            await File.WriteAllTextAsync(_folder["login"], i % 2 == 0 ? stored[..i] : $"{stored[..i]}{(char)draws[i]}{stored[(i + 1)..]}");
            Exception? failure = await Record.ExceptionAsync(async () =>
                Assert.Equal(_provider.Requests.Single()["nonce"], Read(await tokens.GetAsync(Node)).Nonce)
            );

            Assert.True(failure is null or LoginException { IsEnded: true }, $"{i}: {failure}");
        }
    }

    [Theory]
    [InlineData("bound", """{"bound":"true"}""")]
    [InlineData("nodes", """{"nodes":[]}""")]
    [InlineData("scope", """{"scope":"email"}""")]
    [InlineData("ports", """{"ports":3000}""")]
    [InlineData("ports", """{"ports":[]}""")]
    [InlineData("ports", """{"ports":[3000,80]}""")]
    [InlineData("ports", """{"ports":["3000"]}""")]
    [InlineData("client_secret", """{"client_secret":""}""")]
    [InlineData("prompt", """{"prompt":true}""")]
    [InlineData("login_life_s", """{"login_life_s":59}""")]
    [InlineData("vault_login_life_s", """{"vault_login_life_s":1e9}""")]
    public void Parse_OneWrongField_IsNamed(string field, string changes) =>
        Assert.StartsWith($"{field} should be ", Assert.Throws<FormatException>(() => Login(changes)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("""{"client_id":"another-app"}""", true)]
    [InlineData("""{"scope":"openid email"}""", true)]
    [InlineData("""{"ports":[3000],"prompt":"login","client_secret":"x","login_life_s":600}""", false)]
    public void Fingerprint_FieldChanges_ChangesAndIsAskedForIfNodesSeeAnotherIdToken(string changes, bool expected)
    {
        Assert.Equal(expected, CustodianSet.Fingerprint(Set, Login()) != CustodianSet.Fingerprint(Set, Login(changes)));
        Assert.Equal(expected, CustodianSet.NeedsFingerprint(Set, Login(), Set, Login(changes)));
    }

    private static LoginToken Read(string token) => LoginToken.Read(token)!.Token!;

    private CustodianLogin Login(string changes = "{}") => CustodianLogin.Parse(_provider.LoginFile(changes), Set);

    private CustodianLogin LoginWithAccessTokens()
    {
        var nodes = Set.Nodes.Select(node => new JsonObject { ["node_id"] = node.Id.Value, ["audience"] = node.Id.Value });
        return Login($$"""{"bound":false,"scope":"custody","nodes":{{new JsonArray([.. nodes]).ToJsonString()}}}""");
    }

    private async Task<OpenIdUser> LogInAsync(string changes = "{}")
    {
        await using OpenIdTokens tokens = new(Login(changes), Store, _clock);
        return await tokens.LogInAsync(address => _ = StandInProvider.BrowseAsync(address)).WaitAsync(Patience.Limit);
    }
}
