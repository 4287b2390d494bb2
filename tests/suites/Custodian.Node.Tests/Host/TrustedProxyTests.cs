using System.Net;
using System.Net.Security;
using System.Net.Sockets;

namespace Custodian.Node.Tests.Host;

/// <summary>
/// A node behind a load balancer that passes TLS through. It must know the clients' addresses, and nobody else may forge them.
/// </summary>
public sealed class TrustedProxyTests
{
    private static readonly byte[] Header = "PROXY TCP4 192.0.2.1 192.0.2.9 56324 443\r\n"u8.ToArray();

    [Fact]
    public async Task Connect_TrustedProxyTellsTheClient_IsTheClientsConnection()
    {
        await using ServedNode node = await ServedNode.StartAsync("limits:trusted_proxies:0=127.0.0.0/30");

        Assert.Equal("192.0.2.1", await node.AskAsync(Header, from: "127.0.0.2"));
    }

    [Fact]
    public async Task Connect_ForwardingHeadersOfHttp_AreIgnored()
    {
        Environment.SetEnvironmentVariable("ASPNETCORE_FORWARDEDHEADERS_ENABLED", "true");
        try
        {
            await using ServedNode node = await ServedNode.StartAsync();

            Assert.Equal("127.0.0.5", await node.AskAsync(from: "127.0.0.5"));
        }
        finally
        {
            Environment.SetEnvironmentVariable("ASPNETCORE_FORWARDEDHEADERS_ENABLED", null);
        }
    }

    [Fact]
    public async Task Connect_HeaderOfAStranger_IsNotRead()
    {
        await using ServedNode node = await ServedNode.StartAsync("limits:trusted_proxies:0=127.0.0.2");

        await Assert.ThrowsAsync<HttpRequestException>(() => node.AskAsync(Header, from: "127.0.0.3"));
        Assert.Equal("127.0.0.3", await node.AskAsync(from: "127.0.0.3"));
    }

    [Fact]
    public async Task Connect_TrustedProxySendsNoHeader_IsClosedAndLogged()
    {
        await using ServedNode node = await ServedNode.StartAsync("limits:trusted_proxies=127.0.0.2");

        await Assert.ThrowsAsync<HttpRequestException>(() => node.AskAsync(from: "127.0.0.2"));

        string warning = Assert.Single(node.Log.TakeWarnings());
        Assert.Contains("127.0.0.2, which limits:trusted_proxies names, was closed: it does not begin", warning, StringComparison.Ordinal);
    }

    /// <summary>Many load balancers open a connection only to check the port. These checks must not fill the log.</summary>
    [Fact]
    public async Task Connect_TrustedProxyOnlyOpensTheConnection_IsNotLogged()
    {
        await using ServedNode node = await ServedNode.StartAsync("limits:trusted_proxies=127.0.0.1");
        using var probe = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await probe.ConnectAsync(node.Configuration.Listen);
        probe.Shutdown(SocketShutdown.Send);

        // The node resets the connection when it has processed it.
        await Assert.ThrowsAsync<SocketException>(() => probe.ReceiveAsync(new byte[1]));
        Assert.Empty(node.Log.TakeWarnings());
    }

    [Fact]
    public async Task Status_BalancerIsOnTheSameMachine_IsAnswered()
    {
        await using ServedNode node = await ServedNode.StartAsync("limits:trusted_proxies=127.0.0.1");

        Assert.True((await node.ProbeAsync()).IsReady);
    }

    [NginxFact]
    [Trait("Stage", "node")]
    public async Task Connect_ThroughNginxAsDocumented_EachClientHasItsOwnLimit()
    {
        await using ServedNode node = await ServedNode.StartAsync("limits:trusted_proxies=127.0.0.1", "limits:address_connections=1");
        await using Nginx nginx = await Nginx.StartAsync(node.Configuration.Listen);
        using var held = new TcpClient(new IPEndPoint(IPAddress.Parse("127.0.0.7"), 0));
        await held.ConnectAsync(nginx.Address);
        await using SslStream counted = await node.HoldAsync(held);
        Assert.Equal("127.0.0.8", await node.AskAsync(from: "127.0.0.8", to: nginx.Address));

        await Assert.ThrowsAsync<HttpRequestException>(() => node.AskAsync(from: "127.0.0.7", to: nginx.Address));
        Assert.Equal("127.0.0.9", await node.AskAsync(from: "127.0.0.9", to: nginx.Address));
    }
}
