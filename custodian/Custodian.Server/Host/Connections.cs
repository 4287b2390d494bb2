using System.Net.Security;
using Custodian.Server.Limits;
using Custodian.Server.Tls;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Custodian.Server.Host;

/// <summary>Sets what a client can do with a connection: TLS, sizes and deadlines.</summary>
internal static class Connections
{
    /// <summary>
    /// With a policy, .NET resumes no sessions either. That is welcome: in TLS 1.2 the key that seals session tickets would open recorded
    /// traffic later.
    /// </summary>
    private static readonly CipherSuitesPolicy Ciphers = new(TlsRules.Suites);

    internal static void Configure(KestrelServerOptions kestrel, ServerSettings settings, ServerCertificate certificate)
    {
        kestrel.AddServerHeader = false;
        ConfigureLimits(kestrel.Limits, settings);
        var watch = kestrel.ApplicationServices.GetRequiredService<CertificateWatch>();
        kestrel.Listen(settings.Listen, endpoint =>
        {
            endpoint.Protocols = HttpProtocols.Http1AndHttp2;
            ConnectionGate.Guard(endpoint, settings.Limits, settings.Deadlines.Handshake, handshake: () => endpoint.UseHttps(https =>
                {
                    https.SslProtocols = settings.Tls.Versions;
                    https.OnAuthenticate = (_, tls) => Protect(tls, watch);
                    https.HandshakeTimeout = settings.Deadlines.Handshake;
                    https.ServerCertificate = certificate.Certificate;
                    https.ServerCertificateChain = certificate.Intermediates;
                }));
            LargeBlocks.EndAt(endpoint);
        });
    }

    private static void Protect(SslServerAuthenticationOptions tls, CertificateWatch watch)
    {
        (tls.CipherSuitesPolicy, tls.AllowRenegotiation) = (Ciphers, false);
        tls.ServerCertificateContext = watch.Renewed ?? tls.ServerCertificateContext;
    }

    /// <summary>
    /// Sets the limits of one connection. A client on a bad mobile network keeps within all of them. The data that a connection has sent
    /// and the server has not read yet is at most its window, so the sum over all connections is bounded too.
    /// </summary>
    private static void ConfigureLimits(KestrelServerLimits limits, ServerSettings settings)
    {
        DeadlineSettings deadlines = settings.Deadlines;
        limits.MaxConcurrentUpgradedConnections = 0;
        limits.RequestHeadersTimeout = deadlines.Headers;
        limits.KeepAliveTimeout = deadlines.KeepAlive;
        limits.MaxRequestBodySize = settings.LongestRequest;
        limits.MaxRequestHeadersTotalSize = 32 * 1024;
        limits.MaxRequestHeaderCount = 50;
        limits.MaxRequestLineSize = 4 * 1024;
        limits.MinRequestBodyDataRate = new MinDataRate(deadlines.LowestRate, gracePeriod: TimeSpan.FromSeconds(5));
        limits.MinResponseDataRate = new MinDataRate(deadlines.LowestRate, gracePeriod: TimeSpan.FromSeconds(5));
        limits.Http2.MaxStreamsPerConnection = 100;
        limits.Http2.InitialStreamWindowSize = settings.Window;
        limits.Http2.InitialConnectionWindowSize = 2 * settings.Window;

        // The longest header is that of a token.
        limits.Http2.MaxRequestHeaderFieldSize = LoginToken.Longest + (4 * 1024);

        // A client that vanished without a word, such as a phone without a network, does not keep its connection.
        limits.Http2.KeepAlivePingDelay = deadlines.Ping;
        limits.Http2.KeepAlivePingTimeout = deadlines.PingAnswer;
    }
}
