using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Custodian.Protocol.Sets;

namespace Custodian.Client.Transport;

/// <summary>
/// Makes encrypted connections to one node: directly, and through the system's proxy if no direct one stands soon. Begins with the way
/// that worked last. The proxy sees only what any router sees, since TLS goes through it. Thread-safe.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="network">The name resolution and the proxy of the device.</param>
/// <param name="time">The clock and the timers.</param>
/// <param name="shown">Is told the certificate of each handshake, before it is checked.</param>
internal sealed class NodeDialer(CustodianNode node, DeviceNetwork network, TimeProvider time, Action<X509Certificate?>? shown = null)
{
    /// <summary>How long the preferred way has for itself.</summary>
    internal static readonly TimeSpan HeadStart = TimeSpan.FromSeconds(2);

    private readonly CertificateCheck _check = new(node.Address, node.Pins, node.Authorities, time);
    private volatile bool _proxyWorked;

    /// <exception cref="UntrustedNodeException">The node's certificate or cipher suite is not one to trust.</exception>
    /// <exception cref="IOException">No way led to the node. The exception may have another type.</exception>
    internal Task<Stream> ConnectAsync(CancellationToken cancellation)
    {
        ConnectionRace.Attempt[] ways =
            node.Address.IsLoopback ? [DirectlyAsync]
            : _proxyWorked ? [ThroughProxyAsync, DirectlyAsync]
            : [DirectlyAsync, ThroughProxyAsync];
        return ConnectionRace.RunAsync(ways, HeadStart, time, cancellation);
    }

    private async Task<Stream?> DirectlyAsync(CancellationToken cancellation)
    {
        Stream plain = await DirectConnection.OpenAsync(node.Address, network, time, cancellation).ConfigureAwait(false);
        Stream encrypted = await EncryptAsync(plain, cancellation).ConfigureAwait(false);
        _proxyWorked = false;
        return encrypted;
    }

    private async Task<Stream?> ThroughProxyAsync(CancellationToken cancellation)
    {
        if (await ProxyTunnel.OpenAsync(node.Address, network.Proxy, cancellation).ConfigureAwait(false) is not { } plain)
        {
            return null;
        }

        Stream encrypted = await EncryptAsync(plain, cancellation).ConfigureAwait(false);
        _proxyWorked = true;
        return encrypted;
    }

    private async Task<Stream> EncryptAsync(Stream plain, CancellationToken cancellation)
    {
        SslStream encrypted = new(plain);
        try
        {
            await encrypted.AuthenticateAsClientAsync(Tls(), cancellation).ConfigureAwait(false);

            // The suites are not limited in the handshake, since Windows leaves no choice to a program. Nothing was sent yet.
            if (!TlsRules.Suites.Contains(encrypted.NegotiatedCipherSuite))
            {
                throw new UntrustedNodeException($"its encryption is too weak ({encrypted.NegotiatedCipherSuite})");
            }

            return encrypted.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2
                ? encrypted
                : throw new IOException(ProxyFailure.NoHttp2);
        }
        catch
        {
            await encrypted.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <exception cref="UntrustedNodeException">The certificate is not the node's; the message says why.</exception>
    private bool Validate(X509Certificate? certificate, SslPolicyErrors errors)
    {
        using X509Certificate2? presented = certificate is null ? null : new X509Certificate2(certificate);
        return _check.WhyNot(presented, errors) is { } why ? throw new UntrustedNodeException(why) : true;
    }

    private SslClientAuthenticationOptions Tls() =>
        new()
        {
            TargetHost = node.Address.IdnHost,
            ApplicationProtocols = [SslApplicationProtocol.Http2],
            EnabledSslProtocols = TlsRules.Versions,
            AllowRenegotiation = false,
            CertificateChainPolicy = _check.ChainPolicy(),
            RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
            {
                shown?.Invoke(certificate);
                return Validate(certificate, errors);
            },
        };
}
