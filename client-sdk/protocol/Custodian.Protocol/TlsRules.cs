using System.Net.Security;
using System.Security.Authentication;

namespace Custodian.Protocol;

/// <summary>
/// How client and node encrypt (protocol.md section 12). TLS 1.2 is there for systems whose .NET has no TLS 1.3, such as Windows 10 and
/// Apple's. It is limited to the cipher suites that have what every suite of TLS 1.3 has: an ephemeral key exchange, so that a stolen key
/// opens no recorded traffic, and encryption that authenticates.
/// </summary>
internal static class TlsRules
{
    internal const SslProtocols Versions = SslProtocols.Tls12 | SslProtocols.Tls13;

    /// <summary>The cipher suites that both sides take, the preferred ones first.</summary>
    internal static readonly ImmutableArray<TlsCipherSuite> Suites =
    [
        TlsCipherSuite.TLS_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
    ];
}
