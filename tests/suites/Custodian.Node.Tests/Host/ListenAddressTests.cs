using Custodian.Node.Host;
using Custodian.Server.Settings;

namespace Custodian.Node.Tests.Host;

/// <summary>Tests the listen address. It must name a port, and the message about a wrong address shows the right form.</summary>
public sealed class ListenAddressTests : IDisposable
{
    private readonly SettingsFolder _settings = new();

    [Theory]
    [InlineData("0.0.0.0:8443")]
    [InlineData("[::]:8443")]
    [InlineData("[::1]:8443")]
    [InlineData("[2001:db8::1]:443")]
    [InlineData("127.0.0.1:0")]
    public void Load_AddressAndPort_IsTaken(string address)
    {
        Assert.Equal(address, _settings.Load($"listen={address}").Listen.ToString());
        Assert.Equal(address, _settings.Load($"metrics:listen={address}").Metrics.Listen?.ToString());
    }

    [Theory]
    [InlineData("::1", "[::1]:8443")]
    [InlineData("[::1]", "[::1]:8443")]
    [InlineData("::", "[::]:8443")]
    [InlineData("fe80::1", "[fe80::1]:8443")]
    [InlineData("127.0.0.1", "127.0.0.1:8443")]
    [InlineData("2001:db8::1:443", "[2001:db8::1]:443")]
    [InlineData("8443", "0.0.0.0:8443")]
    [InlineData(":8443", "0.0.0.0:8443")]
    [InlineData("localhost:8443", "0.0.0.0:8443")]
    [InlineData("https://0.0.0.0:8443", "0.0.0.0:8443")]
    [InlineData("0.0.0.0:65536", "0.0.0.0:8443")]
    [InlineData("0.0.0.0:", "0.0.0.0:8443")]
    [InlineData("[127.0.0.1]:8443", "0.0.0.0:8443")]
    public void Load_AnotherForm_IsAMistakeThatSaysTheRightOne(string address, string right)
    {
        LoadedConfiguration<NodeConfiguration> loaded = ConfigurationLoader.Load(
            Path.Combine(_settings.Path, "node.json"),
            [$"listen={address}"],
            NodeConfiguration.Read
        );

        Assert.Equal($"listen: is '{address}'; an IP address and port, such as {right}", Assert.Single(loaded.Mistakes).ToString());
    }

    public void Dispose() => _settings.Dispose();
}
