using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Custodian.Platform.Connecting;
using Custodian.Protocol.Sets;

namespace Custodian.Client.Transport;

/// <summary>Makes encrypted connections to one node. A proxy sees no more than a router, since TLS goes through it. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="network">The name resolution and the proxy of the device.</param>
/// <param name="time">The clock.</param>
/// <param name="shown">Is told the certificate of each handshake, before it is checked.</param>
internal sealed class NodeDialer(CustodianNode node, DeviceNetwork network, TimeProvider time, Action<X509Certificate?>? shown = null)
{
    private const int LongestHandshake = 32 * 1024;

    private readonly CertificateCheck _check = new(node.Address, node.Pins, node.Authorities, time);

    /// <param name="timeout">How long the connection may be silent.</param>
    /// <param name="traffic">Is told what the connection does.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="UntrustedNodeException">The node's certificate or cipher suite is not one to trust.</exception>
    /// <exception cref="IOException">The node was not reached. The exception may have another type.</exception>
    internal async Task<Stream> ConnectAsync(TimeSpan timeout, Traffic traffic, CancellationToken cancellation)
    {
        using StallGuard guard = new(timeout, TimeProvider.System, cancellation);
        guard.Watch(traffic, LongestHandshake);
        string? proxy = null;
        try
        {
            (Stream plain, proxy) = await network.ConnectAsync(node.Address, traffic, guard.Token).ConfigureAwait(false);
            return await EncryptAsync(plain, isProxied: proxy is not null, guard.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (guard.HasStalled)
        {
            throw proxy is null
                ? new SocketException((int)SocketError.TimedOut, "did not connect in time")
                : new ProxyException(proxy, "connected, but the TLS handshake did not end in time");
        }
        catch (Exception failure) when (proxy is not null && failure is IOException or AuthenticationException)
        {
            Exception cause = failure.GetBaseException();
            string why = ProxyException.Blame(cause.Message, proxy);
            throw cause is UntrustedNodeException ? new UntrustedNodeException(why) : new IOException(why);
        }
    }

    private async Task<Stream> EncryptAsync(Stream plain, bool isProxied, CancellationToken cancellation)
    {
        SslStream encrypted = new(plain);
        try
        {
            await encrypted.AuthenticateAsClientAsync(Tls(isProxied), cancellation).ConfigureAwait(false);

            // The suites are not limited in the handshake, since Windows leaves no choice to a program. Nothing was sent yet.
            if (!TlsRules.Suites.Contains(encrypted.NegotiatedCipherSuite))
            {
                throw new UntrustedNodeException($"its encryption is too weak ({encrypted.NegotiatedCipherSuite})");
            }

            return encrypted.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2
                ? encrypted
                : throw new IOException(ProxyFailure.NoHttp2);
        }
        catch (IOException) when (!encrypted.IsAuthenticated)
        {
            await encrypted.DisposeAsync().ConfigureAwait(false);
            throw new IOException(ProxyFailure.ClosedEarly);
        }
        catch
        {
            await encrypted.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <exception cref="UntrustedNodeException">The certificate is not the node's; the message says why.</exception>
    private bool Validate(X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        using X509Certificate2? presented = certificate is null ? null : new X509Certificate2(certificate);
        return _check.WhyNot(presented, chain, errors) is { } why ? throw new UntrustedNodeException(why) : true;
    }

    private SslClientAuthenticationOptions Tls(bool isProxied) =>
        new()
        {
            TargetHost = node.Address.IdnHost,
            ApplicationProtocols = [SslApplicationProtocol.Http2],
            EnabledSslProtocols = TlsRules.Versions,
            AllowRenegotiation = false,
            CertificateChainPolicy = isProxied ? DeviceNetwork.WithoutDownloads(_check.ChainPolicy()) : _check.ChainPolicy(),
            RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
            {
                shown?.Invoke(certificate);
                return Validate(certificate, chain, errors);
            },
        };
}
