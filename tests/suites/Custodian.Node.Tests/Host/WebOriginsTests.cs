namespace Custodian.Node.Tests.Host;

/// <summary>Tests the setting that names the web pages which may call a server.</summary>
public sealed class WebOriginsTests : IDisposable
{
    private readonly SettingsFolder _settings = new();

    public void Dispose() => _settings.Dispose();

    [Fact]
    public void Load_NothingSaid_ListsNoOrigin() => Assert.Empty(_settings.Load().Origins.Origins);

    [Theory]
    [InlineData("https://app.example", "https://app.example")]
    [InlineData(" HTTPS://App.Example:443/ ", "https://app.example")]
    [InlineData("https://app.example:8443", "https://app.example:8443")]
    [InlineData("https://bücher.example", "https://xn--bcher-kva.example")]
    [InlineData("http://localhost:5173", "http://localhost:5173")]
    [InlineData("http://[::1]:5173", "http://[::1]:5173")]
    [InlineData("capacitor://localhost", "capacitor://localhost")]
    [InlineData("Tauri://LocalHost/", "tauri://localhost")]
    [InlineData("http://tauri.localhost", "http://tauri.localhost")]
    public void Load_Origin_IsKeptAsABrowserSendsIt(string text, string origin)
    {
        Assert.Equal(origin, Assert.Single(_settings.Load($"web:origins:0={text}").Origins.Origins));
        Assert.Equal(origin, Assert.Single(_settings.Load($"web:origins={text}").Origins.Origins));
    }

    [Theory]
    [InlineData("*")]
    [InlineData("null")]
    [InlineData("https://*.example")]
    [InlineData("app.example")]
    [InlineData("http://app.example")]
    [InlineData("http://localhost.example")]
    [InlineData("https://app.example/vault")]
    [InlineData("https://anna@app.example")]
    [InlineData("https://app.example#top")]
    [InlineData("file://localhost")]
    [InlineData("data://localhost")]
    [InlineData("capacitor://")]
    [InlineData("capacitor://*.localhost")]
    [InlineData("capacitor://localhost/app")]
    [InlineData("htps://app.example")]
    [InlineData("http://notlocalhost")]
    [InlineData("localhost:5173")]
    public void Load_NoOriginOrAnUnsafeOne_IsAMistake(string text) =>
        Assert.Equal("web:origins:0", Assert.Single(_settings.Mistakes($"web:origins:0={text}")).Setting);
}
