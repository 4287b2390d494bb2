using System.Security.Cryptography.X509Certificates;
using Custodian.Server;

namespace Custodian.Node.Tests.Host;

public sealed class CardCommandTests : IDisposable
{
    private readonly SettingsFolder _settings = new();

    /// <summary>Tools such as certbot make a new key at each renewal, and a node without <c>tls:pins</c> would take it.</summary>
    [Fact]
    public async Task Card_PinsAKeyThatTheNodeDoesNot_SaysWhatToAddToTheSettings()
    {
        using X509Certificate2 certificate = OwnCertificate.Make("node-1", TimeSpan.FromDays(30));
        OwnCertificate.Write(certificate, _settings.Path);
        string pin = OwnCertificate.PinOf(certificate);
        string advice = $"add \"pins\": [\"{pin}\"] to 'tls'";

        Assert.Contains(advice, await CardAsync(), StringComparison.Ordinal);
        Assert.DoesNotContain("pins", await CardAsync("--override", $"tls:pins:0={pin}"), StringComparison.Ordinal);
        Assert.DoesNotContain("pins", await CardAsync("--no-pin"), StringComparison.Ordinal);
    }

    public void Dispose() => _settings.Dispose();

    private async Task<string> CardAsync(params string[] options)
    {
        string[] card = ["card", "--region", "here", "--operator", "me", "--address", "https://127.0.0.1:8443"];
        (int status, string said) = await CommandRun.RunAsync([.. card, "--config", Path.Combine(_settings.Path, "node.json"), .. options]);
        Assert.True(status == ExitCode.Done, said);
        return said;
    }
}
