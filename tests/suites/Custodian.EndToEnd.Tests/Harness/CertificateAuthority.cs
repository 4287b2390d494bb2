using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A test's own certificate authority, which issues the nodes' certificates.</summary>
internal sealed class CertificateAuthority : IDisposable
{
    private readonly X509Certificate2 _root;
    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();

    internal CertificateAuthority()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=custodian test", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        _root = request.CreateSelfSigned(_now.AddDays(-30), _now.AddDays(30));
    }

    internal string Pem => _root.ExportCertificatePem();

    /// <summary>Writes <c>tls.pem</c> and <c>tls.key</c> for a node on loopback.</summary>
    /// <param name="folder">The folder for the files.</param>
    /// <param name="host">A DNS name to issue it for instead of the loopback addresses.</param>
    /// <param name="expired">Whether the certificate has expired.</param>
    /// <param name="rsa">Whether it has an RSA key.</param>
    internal void Issue(string folder, string? host = null, bool expired = false, bool rsa = false)
    {
        using AsymmetricAlgorithm key = rsa ? RSA.Create(2048) : ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = key is RSA modulus
            ? new CertificateRequest("CN=node", modulus, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            : new CertificateRequest("CN=node", (ECDsa)key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        if (host is null)
        {
            names.AddIpAddress(IPAddress.Loopback);
            names.AddIpAddress(NodeProcess.Host);
            names.AddDnsName("localhost");
        }
        else
        {
            names.AddDnsName(host);
        }

        request.CertificateExtensions.Add(names.Build());
        using ECDsa issuer = _root.GetECDsaPrivateKey()!;
        using X509Certificate2 certificate = request.Create(
            _root.SubjectName,
            X509SignatureGenerator.CreateForECDsa(issuer),
            _now.AddDays(-10),
            expired ? _now.AddDays(-1) : _now.AddDays(25),
            RandomNumberGenerator.GetBytes(8)
        );
        File.WriteAllText(Path.Combine(folder, "tls.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(folder, "tls.key"), key.ExportPkcs8PrivateKeyPem());
    }

    public void Dispose() => _root.Dispose();
}
