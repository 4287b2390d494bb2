using Custodian.Client;
using Custodian.Client.Access;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>
/// The SDK with a certified OpenID provider. The provider gives a new refresh token at each use. If an old one is used again, it ends the
/// login.
/// </summary>
[Collection(LoginServer.Collection)]
public sealed class OpenIdTokensTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("openid-tokens-").FullName;
    private readonly OidcProvider _provider;
    private readonly CustodianLogin _login;

    public OpenIdTokensTests(LoginServer server)
    {
        _provider = server.Provider;
        _login = LoginAt(_provider.Issuer);
    }

    private RefreshTokenFile Store => new(Path.Combine(_folder, "refresh-token"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [OidcProviderFact]
    public async Task GetAsync_ManyAtOnceFromTwoProcesses_GetsEachNodeItsOwnTokenAndKeepsTheLogin()
    {
        await using OpenIdTokens first = new(_login, Store);
        await using OpenIdTokens second = new(_login, Store);
        OpenIdUser user = await LogInAsync(first, "maria");
        using CancellationTokenSource impatient = new();

        // If the caller stops waiting, the refresh token that the provider sends must still be kept.
        Task<string> given = first.GetAsync(_login.Nodes.Keys.First(), impatient.Token).AsTask();
        await impatient.CancelAsync();
        await Task.WhenAny(given);
        NodeId[] nodes = [.. _login.Nodes.Keys, .. _login.Nodes.Keys];
        string[] tokens = await Task.WhenAll(nodes.Select((node, i) => (i % 2 == 0 ? first : second).GetAsync(node).AsTask()));

        Assert.Equal(new OpenIdUser(_provider.Issuer, "maria", "maria@acme.example"), user);
        Assert.Equal(nodes.Select(n => $"https://custody.acme.example/{n}"), tokens.Select(t => TokenClaims.Read(t)!.Audience));
        Assert.All(tokens, token => Assert.Equal("maria", TokenClaims.Read(token)!.Subject));
    }

    [OidcProviderFact]
    public async Task GetAsync_LoginEndedOrResourceRefused_SaysThatTheUserMustLogInAgain()
    {
        await using OpenIdTokens tokens = new(_login, Store);
        await LogInAsync(tokens, "maria");
        string old = (await Store.ReadAsync(default))!;
        await tokens.GetAsync(_login.Nodes.Keys.First());

        // An older copy of the file is restored from a backup. The provider sees the old refresh token and ends the login.
        await Store.WriteAsync(old, default);
        var reused = await Assert.ThrowsAsync<LoginException>(() => tokens.GetAsync(_login.Nodes.Keys.First()).AsTask());
        await LogInAsync(tokens, "maria");
        await using OpenIdTokens elsewhere = new(LoginAt(_provider.Issuer, "node-9"), Store);
        var refused = await Assert.ThrowsAsync<LoginException>(() => elsewhere.GetAsync(NodeId.Parse("node-9")).AsTask());

        Assert.True(reused.IsEnded);
        Assert.Contains("invalid_grant", reused.Message, StringComparison.Ordinal);
        Assert.True(refused.IsEnded);
        Assert.Contains("invalid_target", refused.Message, StringComparison.Ordinal);
    }

    [OidcProviderFact]
    public async Task LogOutAsync_ThenACopyOfTheTokenIsUsed_IsRefused()
    {
        await using OpenIdTokens tokens = new(_login, Store);
        await LogInAsync(tokens, "maria");
        string copy = (await Store.ReadAsync(default))!;

        await tokens.LogOutAsync();

        Assert.Null(await Store.ReadAsync(default));
        Assert.True((await Assert.ThrowsAsync<LoginException>(() => tokens.GetAsync(_login.Nodes.Keys.First()).AsTask())).IsEnded);
        await Store.WriteAsync(copy, default);
        Assert.True((await Assert.ThrowsAsync<LoginException>(() => tokens.GetAsync(_login.Nodes.Keys.First()).AsTask())).IsEnded);
    }

    [OidcProviderFact]
    public async Task LogInWithCodeAsync_CodeTypedOnAnotherDevice_LogsThisOneIn()
    {
        TestClock clock = new();
        await using OpenIdTokens tokens = new(_login, Store, clock);
        TaskCompletionSource<DeviceCode> shown = new();

        Task<OpenIdUser> login = tokens.LogInWithCodeAsync(shown.SetResult);
        DeviceCode code = await shown.Task.WaitAsync(Patience.Limit, TimeProvider.System);
        TimeSpan pause = (await clock.WaitsAsync(_ => true))[0];
        clock.Advance(pause);
        await clock.WaitsAsync(_ => true);
        using PersonAtBrowser person = new("maria", code.Code);
        await person.OpenAsync(code.Address);
        clock.Advance(pause);

        Assert.Equal("maria", (await login).Subject);
        Assert.NotEmpty(await tokens.GetAsync(_login.Nodes.Keys.Last()));
    }

    [OidcProviderFact]
    public async Task LogInAsync_AsThePageForAppsShows_GivesTheClientItsTokens()
    {
        string loginFile = Path.Combine(_folder, CustodianLogin.FileName);
        string tokenFile = Path.Combine(_folder, "refresh-token");
        CustodianSet custodians = SetOf("node-1");
        await File.WriteAllTextAsync(loginFile, OidcProvider.LoginFile(_provider.Issuer, ["node-1"]));
        using PersonAtBrowser person = new("maria");
        void OpenBrowser(Uri address) => _ = person.OpenAsync(address);

        // page: begin
        CustodianLogin login = CustodianLogin.Load(loginFile, custodians);
        await using OpenIdTokens tokens = new(login, new RefreshTokenFile(tokenFile));
        OpenIdUser user = await tokens.LogInAsync(OpenBrowser);
        // page: end

        CustodianClientOptions options = new() { Token = tokens.GetAsync };
        login.ApplyTo(options);
        Assert.Equal("maria@acme.example", user.Name);
        Assert.NotEmpty(await options.Token(NodeId.Parse("node-1"), default));
        string source = await File.ReadAllTextAsync(
            Path.Combine(Programs.Root, "tests/suites/Custodian.EndToEnd.Tests/Clients/OpenIdTokensTests.cs")
        );
        string shown = source
            .Split("// page: begin\n")[1]
            .Split("        // page: end")[0]
            .Replace("        ", "", StringComparison.Ordinal);
        string page = await File.ReadAllTextAsync(Path.Combine(Programs.Root, "docs/apps/tokens.md"));
        Assert.Contains($"```csharp\n{shown}```", page, StringComparison.Ordinal);
    }

    private static async Task<OpenIdUser> LogInAsync(OpenIdTokens tokens, string name)
    {
        using PersonAtBrowser person = new(name);
        Task<string> browser = Task.FromResult("");
        OpenIdUser user = await tokens.LogInAsync(address => browser = person.OpenAsync(address));
        Assert.Contains("You can close this page", await browser, StringComparison.Ordinal);
        return user;
    }

    private static CustodianLogin LoginAt(string issuer, params string[] more)
    {
        string[] nodes = ["node-1", "node-2", "node-3", .. more];
        return CustodianLogin.Parse(OidcProvider.LoginFile(issuer, nodes), SetOf(nodes));
    }

    private static CustodianSet SetOf(params string[] nodes) =>
        CustodianSet.Create(
            SetId.Parse("acme-prod"),
            (nodes.Length / 2) + 1,
            nodes.Select(name => new CustodianNode
            {
                Id = NodeId.Parse(name),
                Region = name,
                Operator = name,
                Address = new Uri($"https://{name}.example:8443"),
            })
        );
}
