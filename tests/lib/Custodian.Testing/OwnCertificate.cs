using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.Testing;

/// <summary>Self-signed certificates for servers under test.</summary>
internal static class OwnCertificate
{
    /// <summary>Makes a certificate for 127.0.0.1 with a P-256 key. It has been valid for a day.</summary>
    /// <param name="name">The name of its subject.</param>
    /// <param name="lasts">How long it will be valid.</param>
    internal static X509Certificate2 Make(string name, TimeSpan lasts)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddDays(-1), now + lasts);
    }

    /// <summary>Writes <c>tls.pem</c> and <c>tls.key</c> into a folder.</summary>
    internal static void Write(X509Certificate2 certificate, string folder)
    {
        File.WriteAllText(Path.Combine(folder, "tls.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(folder, "tls.key"), KeyOf(certificate));
    }

    /// <summary>The private key as PEM.</summary>
    internal static string KeyOf(X509Certificate2 certificate)
    {
        using ECDsa key = certificate.GetECDsaPrivateKey()!;
        return key.ExportPkcs8PrivateKeyPem();
    }

    /// <summary>The SPKI pin.</summary>
    internal static string PinOf(X509Certificate2 certificate) =>
        Convert.ToBase64String(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));
}
