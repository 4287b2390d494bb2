using System.Security.Authentication;

namespace Custodian.Node.Tests.Host;

public sealed class ConnectionsTests
{
    [Fact]
    public async Task Handshake_NothingSaid_TakesBothVersionsOfTls()
    {
        await using ServedNode node = await ServedNode.StartAsync();

        Assert.Equal(SslProtocols.Tls12, await node.HandshakeAsync(SslProtocols.Tls12));
        Assert.Equal(SslProtocols.Tls13, await node.HandshakeAsync(SslProtocols.Tls12 | SslProtocols.Tls13));
    }

    [Fact]
    public async Task Handshake_MinimumIsTls13_RefusesTls12()
    {
        await using ServedNode node = await ServedNode.StartAsync("tls:minimum=1.3");

        await Assert.ThrowsAnyAsync<Exception>(() => node.HandshakeAsync(SslProtocols.Tls12));
        Assert.Equal(SslProtocols.Tls13, await node.HandshakeAsync(SslProtocols.Tls12 | SslProtocols.Tls13));
    }

    [Theory]
    [InlineData("[::1]:0")]
    [InlineData("[::]:0")]
    public async Task Handshake_NodeListensOverIPv6_IsServed(string listen)
    {
        await using ServedNode node = await ServedNode.StartAsync($"listen={listen}");

        Assert.True((await node.ProbeAsync()).IsReady);
    }
}
