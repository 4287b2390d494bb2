namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>Tests the field <c>origins</c> of <c>deployment.json</c>.</summary>
public sealed class AppOriginsTests : IDisposable
{
    private readonly OperatorsDesk _desk = new();

    public void Dispose() => _desk.Dispose();

    [Fact]
    public async Task Make_OriginsOfApps_FollowThatOfTheWebApp()
    {
        _desk.Set("origins", "['Capacitor://localhost/', 'http://tauri.localhost', 'https://app.acme.example']");

        await _desk.MustMakeAsync();
        await _desk.MustMakeAsync();

        Assert.Equal(["https://app.acme.example", "capacitor://localhost", "http://tauri.localhost"], Origins());
    }

    [Fact]
    public async Task Make_OriginsWithoutAWebApp_NoneCountsAsItsAddress()
    {
        _desk.Set("app", null);
        _desk.Set("origins", "['https://localhost', 'tauri://localhost']");

        await _desk.MustMakeAsync();
        await _desk.MustMakeAsync();

        Assert.Equal(["https://localhost", "tauri://localhost"], Origins());
        Assert.DoesNotContain("localhost", _desk.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_OriginNull_IsRefused()
    {
        _desk.Set("origins", "['tauri://localhost', 'null']");

        await _desk.MustRefuseAsync("origins[1]");
    }

    private IEnumerable<string> Origins() => _desk.MadeJson("servers.json")["origins"]!.AsArray().GetValues<string>();
}
