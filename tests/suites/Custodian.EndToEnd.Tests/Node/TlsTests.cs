using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Custodian.EndToEnd.Tests.Tls;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>A node accepts TLS 1.3, and TLS 1.2 with equally strong cipher suites.</summary>
[Collection(SingleNode.Collection)]
public sealed class TlsTests(SingleNode one)
{
    private static readonly TlsCipherSuite[] WithEcdsa =
    [
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,
    ];

    private static readonly TlsCipherSuite[] WithRsa =
    [
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
    ];

    [Theory]
    [InlineData(SslProtocols.Tls12)]
    [InlineData(SslProtocols.Tls13)]
    public async Task Connection_OfThisVersion_IsTaken(SslProtocols version) => Assert.Equal(version, await HandshakeAsync(version));

    [Fact]
    public async Task Hello_Tls12_IsTakenWithStrongSuitesOnly() => await TakesOnlyAsync(WithEcdsa, one.Node);

    /// <summary>
    /// With an RSA certificate, a client could ask for RSA key transport. A key that is stolen later would decrypt such recordings.
    /// The node takes a renewed certificate without a restart.
    /// </summary>
    [Fact]
    [Trait("Stage", "endtoend-node")]
    public async Task Hello_Tls12BeforeAndAfterTheCertificateIsRenewed_IsTakenWithStrongSuitesOnly()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        NodeProcess node = realm.Nodes[0];
        realm.Surroundings.Authority.Issue(node.Folder, rsa: true);
        await node.StartAsync();
        await TakesOnlyAsync(WithRsa, node);

        // The node may look at the files between the writes of certificate and key.
        realm.Expected.Add("the renewed TLS certificate cannot be loaded");
        realm.Surroundings.Authority.Issue(node.Folder);
        await node.LoggedAsync("new connections get the renewed certificate");
        await TakesOnlyAsync(WithEcdsa, node);
    }

    [Fact]
    public async Task Hello_Tls11_IsRefused() =>
        Assert.Null(await ClientHello.OfferAsync(one.Node.Address, ClientHello.Tls11, Enum.GetValues<TlsCipherSuite>()));

    /// <summary>Checks that the node accepts each of these suites alone, and refuses an offer of all others.</summary>
    private static async Task TakesOnlyAsync(TlsCipherSuite[] strong, NodeProcess node)
    {
        foreach (TlsCipherSuite suite in strong)
        {
            Assert.Equal(suite, await ClientHello.OfferAsync(node.Address, ClientHello.Tls12, suite));
        }

        Assert.Null(await ClientHello.OfferAsync(node.Address, ClientHello.Tls12, Enum.GetValues<TlsCipherSuite>().Except(strong)));
    }

    private async Task<SslProtocols> HandshakeAsync(SslProtocols protocol)
    {
        var address = new Uri(one.Node.Address);
        using var socket = new TcpClient(address.Host, address.Port);
        await using var tls = new SslStream(socket.GetStream());
        SslClientAuthenticationOptions options = RawCaller.Trust(one.Realm.CaFile);
        options.EnabledSslProtocols = protocol;
        options.TargetHost = address.Host;
        await tls.AuthenticateAsClientAsync(options);
        return tls.SslProtocol;
    }
}
