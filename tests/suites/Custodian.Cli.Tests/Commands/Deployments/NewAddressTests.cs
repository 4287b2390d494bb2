namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>Tests <c>custody deployment make</c> for an app that moves. The demo's <c>deployment.test.ts</c> tests the redirect.</summary>
public sealed class NewAddressTests : IDisposable
{
    private const string Lost = "https://app.acme.example no longer leads to the app";

    private readonly OperatorsDesk _desk = new();

    public void Dispose() => _desk.Dispose();

    [Fact]
    public async Task Make_NewAddress_ObjectsWheneverAFormerOneIsDropped()
    {
        await _desk.MustMakeAsync();
        await _desk.MustMakeAsync();
        Assert.DoesNotContain("app.acme.example", _desk.Messages, StringComparison.Ordinal);
        _desk.Set("app.address", "'https://vault.acme.example'");

        Assert.Matches(
            $"(?s)add their passkeys again.*redirect address https://vault.acme.example/ .*{Lost}.*app.former_addresses",
            await _desk.MustMakeAtARiskAsync()
        );

        _desk.Set("app.former_addresses", "['https://APP.acme.example:443/']");
        await _desk.MustMakeAsync();
        Assert.DoesNotContain("app.acme.example", Said, StringComparison.Ordinal);
        Assert.Equal(["https://vault.acme.example"], _desk.MadeJson("servers.json")["origins"]!.AsArray().GetValues<string>());

        _desk.Set("app", null);
        Assert.Matches($"(?s){Lost}.*https://vault.acme.example no longer leads", await _desk.MustMakeAtARiskAsync());
    }

    [Fact]
    public async Task Make_OnlyAnotherPort_KeepsPasskeysAndCertificate()
    {
        await _desk.MustMakeAsync();
        _desk.Set(
            "app",
            "{ 'address': 'https://app.acme.example:8443', 'name': 'Acme', 'tls_certificate': '/a.pem', 'tls_key': '/a.key' }"
        );
        _desk.Set("app.listen", "'127.0.0.1:9000'");
        _desk.Set("app.former_addresses", "['https://app.acme.example']");

        await _desk.MustMakeAsync();

        Assert.Contains("people must sign in and unlock again", Said, StringComparison.Ordinal);
        Assert.DoesNotMatch($"passkeys|{Lost}", Said);
        Assert.Contains(Block("127.0.0.1:443", "app.acme.example", "/a.pem"), _desk.Made("server.conf"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_FormerHosts_EachHasItsOwnCertificate()
    {
        _desk.Set("app.listen", "'127.0.0.1:9000'");
        _desk.Set(
            "app.former_addresses",
            "['https://a.example', { 'address': 'https://b.example', 'tls_certificate': '/b', 'tls_key': '/k' }]"
        );

        await _desk.MustMakeAsync();

        string made = _desk.Made("server.conf");
        Assert.Contains(
            Block("127.0.0.1:9000", "a.example", "/etc/letsencrypt/live/a.example/fullchain.pem"),
            made,
            StringComparison.Ordinal
        );
        Assert.Contains(Block("127.0.0.1:9000", "b.example", "/b"), made, StringComparison.Ordinal);
    }

    /// <summary>Released apps refuse a setting that they do not know.</summary>
    [Fact]
    public async Task Make_SetupAddress_IsASettingOnlyIfTheOperatorNamesIt()
    {
        await _desk.MustMakeAsync();
        Assert.Null(_desk.MadeJson("site/public/settings.json")["setup"]);
        _desk.Set("app.setup", "'https://acme.example/custodians.json'");

        await _desk.MustMakeAsync();

        Assert.Equal("https://acme.example/custodians.json", (string?)_desk.MadeJson("site/public/settings.json")["setup"]);
        Assert.Contains("custody setup https://acme.example/custodians.json", _desk.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'https://old.example'", "app.former_addresses should be a list")]
    [InlineData("[null]", "app.former_addresses[0].address should be a plain")]
    [InlineData("['http://old.example']", "[0].address should be a plain")]
    [InlineData("['https://old.example/#sheet=']", "[0].address should be a plain")]
    [InlineData("['https://app.acme.example/a;b']", "[0].address should be a plain")]
    [InlineData("['https://old.example/vault']", "[0].address should be without a path")]
    [InlineData("['https://app.acme.example/']", "distinct addresses")]
    [InlineData("['https://old.example', 'https://OLD.example/']", "distinct addresses")]
    [InlineData("[{ 'address': 'https://old.example', 'tls_key': '/k' }]", "[0].tls_certificate should be there")]
    [InlineData("[{ 'address': 'https://app.acme.example/a', 'tls_key': '/k' }]", "[0].tls_key should be left out")]
    public async Task Make_WrongFormerAddress_IsNamed(string json, string why)
    {
        _desk.Set("app.former_addresses", json);

        await _desk.MustRefuseAsync(why);
    }

    [Fact]
    public async Task Make_SecondMoveAfterAnAddressWithAPath_IsContentWithItsOrigin()
    {
        _desk.Set("app.former_addresses", "['https://app.acme.example/vault']");
        await _desk.MustMakeAsync();
        _desk.Set("app.address", "'https://vault.acme.example'");
        _desk.Set("app.former_addresses", "['https://app.acme.example']");

        await _desk.MustMakeAsync();

        Assert.DoesNotContain("no longer leads", Said, StringComparison.Ordinal);
    }

    private string Said => _desk.Messages;

    private static string Block(string listen, string host, string certificate) =>
        $"listen {listen} ssl;\n    server_name {host};\n    ssl_certificate \"{certificate}\";";
}
