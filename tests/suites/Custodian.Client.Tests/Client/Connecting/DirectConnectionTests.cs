using System.Net;
using System.Net.Sockets;
using Custodian.Platform.Connecting;

namespace Custodian.Client.Tests.Connecting;

/// <summary>Tests the order in which a host's addresses are tried, and the connection to the first that answers.</summary>
public sealed class DirectConnectionTests
{
    [Theory]
    [InlineData("::1 ::2 ::3 10.0.0.1 10.0.0.2", "::1 10.0.0.1 ::2 10.0.0.2 ::3")]
    [InlineData("10.0.0.1 10.0.0.2 ::1", "10.0.0.1 ::1 10.0.0.2")]
    [InlineData("10.0.0.2 10.0.0.1", "10.0.0.2 10.0.0.1")]
    [InlineData("", "")]
    public void Interleave_AddressesOfTheSystem_AlternatesFromTheFirstFamily(string addresses, string expected) =>
        Assert.Equal(Parse(expected), DirectConnection.Interleave(Parse(addresses)));

    [Fact]
    public async Task Open_NothingAnswersOverIPv6_ConnectsOverIPv4()
    {
        using TcpListener node = new(IPAddress.Loopback, 0);
        node.Start();
        int port = ((IPEndPoint)node.LocalEndpoint).Port;
        DeviceNetwork network = new((_, _) => Task.FromResult(Parse("::1 127.0.0.1")), new WebProxy());

        await using Stream connection = await DirectConnection.OpenAsync(
            "node-1.test",
            port,
            network,
            new Traffic(),
            CancellationToken.None
        );

        using Socket accepted = await node.AcceptSocketAsync();
        Assert.True(accepted.Connected);
    }

    private static IPAddress[] Parse(string addresses) =>
        [.. addresses.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(IPAddress.Parse)];
}
