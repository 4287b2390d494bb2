using System.Globalization;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.Protocol.Sets;

/// <summary>
/// Whether a certificate is a node's: it names the host, is within its dates, leads to the node's authorities where the set gives some,
/// has a pinned key where the set gives pins, and leads to a root of the system where it gives neither.
/// </summary>
/// <param name="address">Where the node is reached.</param>
/// <param name="pins">The keys of its certificates, as the set gives them.</param>
/// <param name="authorities">The roots of its certificates.</param>
/// <param name="time">The clock.</param>
internal sealed class CertificateCheck(
    Uri address,
    ImmutableArray<string> pins,
    ImmutableArray<X509Certificate2> authorities,
    TimeProvider time
)
{
    /// <summary>Ends the reason for a certificate that came without that of its issuer.</summary>
    internal const string NoIntermediate = "; the server sent no intermediate certificate, which its operator may have left out";

    private readonly ImmutableArray<byte[]> _pins = [.. pins.Select(Convert.FromBase64String)];

    /// <summary>How the handshake builds its chain: to the node's own authorities where it has some.</summary>
    internal X509ChainPolicy? ChainPolicy()
    {
        if (authorities.IsEmpty)
        {
            return null;
        }

        X509ChainPolicy policy = new() { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.AddRange(authorities.ToArray());
        return policy;
    }

    /// <summary>Why the certificate is refused, or null.</summary>
    internal string? WhyNot(X509Certificate2? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (certificate is null || errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable))
        {
            return "it showed no certificate";
        }

        bool isAlone = chain?.ChainElements.Count == 1 && !IsSelfSigned(certificate);
        return WhyNotNow(certificate)
            ?? (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) ? $"its certificate is not for {address.Host}" : null)
            ?? (
                NeedsChain && errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors)
                    ? WhyNoChain(certificate) + (isAlone ? NoIntermediate : "")
                    : null
            )
            ?? (IsPinned(certificate) ? null : "the key of its certificate is not one of the pinned ones");
    }

    private bool NeedsChain => _pins.IsEmpty || !authorities.IsEmpty;

    private string WhyNoChain(X509Certificate2 certificate) =>
        (IsSelfSigned(certificate), authorities.IsEmpty) switch
        {
            (true, true) => "its certificate is self-signed, which this system does not trust",
            (true, false) => "its certificate is self-signed, and none of the authorities of the set",
            (false, true) => "its certificate leads to no root that this system trusts",
            (false, false) => "its certificate does not lead to the authorities of the set",
        };

    private static bool IsSelfSigned(X509Certificate2 certificate) =>
        certificate.IssuerName.RawData.AsSpan().SequenceEqual(certificate.SubjectName.RawData);

    private string? WhyNotNow(X509Certificate2 certificate)
    {
        DateTime now = time.GetUtcNow().UtcDateTime;
        return now > certificate.NotAfter.ToUniversalTime()
                ? $"its certificate expired on {Date(certificate.NotAfter)}; this device's clock shows {Date(now)}"
            : now < certificate.NotBefore.ToUniversalTime()
                ? $"its certificate is not valid before {Date(certificate.NotBefore)}; this device's clock shows {Date(now)}: is it right?"
            : null;
    }

    private bool IsPinned(X509Certificate2 certificate)
    {
        byte[] digest = SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo());
        return _pins.IsEmpty || _pins.Any(pin => pin.AsSpan().SequenceEqual(digest));
    }

    private static string Date(DateTime date) => date.ToUniversalTime().ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
