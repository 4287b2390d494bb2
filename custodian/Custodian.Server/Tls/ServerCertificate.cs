using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.Server.Tls;

/// <summary>The node's certificate with its key, and the intermediates that are sent along.</summary>
internal sealed record ServerCertificate(X509Certificate2 Certificate, X509Certificate2Collection Intermediates)
{
    /// <summary>SHA-256 of the SubjectPublicKeyInfo, base64: what a client may pin.</summary>
    internal string Pin => Convert.ToBase64String(SHA256.HashData(Certificate.PublicKey.ExportSubjectPublicKeyInfo()));

    /// <summary>Until when it is valid.</summary>
    internal DateTimeOffset End => Certificate.NotAfter.ToUniversalTime();

    /// <exception cref="OperatorException">The files hold no usable certificate and key.</exception>
    internal static ServerCertificate Load(TlsSettings tls)
    {
        try
        {
            return Parse(tls, [.. tls.Files.Select(File.ReadAllBytes)]);
        }
        catch (Exception error) when (error is CryptographicException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new OperatorException($"the TLS certificate cannot be loaded from {tls.Files[0]}: {Why(error)}", inner: error);
        }
    }

    /// <summary>Until when it is valid. Null if its files cannot be used. A running server then keeps its last good certificate.</summary>
    internal static DateTime? FindEnd(TlsSettings tls) => TryLoad(tls)?.End.UtcDateTime;

    internal static ServerCertificate? TryLoad(TlsSettings tls)
    {
        try
        {
            return Load(tls);
        }
        catch (OperatorException)
        {
            return null;
        }
    }

    private static string Why(Exception error) =>
        error switch
        {
            FileNotFoundException { FileName: { } file } => $"there is no file {file}",
            ArgumentException => "certificate and key do not belong together",
            _ => error.Message.TrimEnd('.'),
        };

    /// <summary>Reads the contents of <see cref="TlsSettings.Files"/>.</summary>
    internal static ServerCertificate Parse(TlsSettings tls, byte[][] contents) =>
        tls.PfxFile is null
            ? FromPem(TextOf(contents[0]), TextOf(contents[1]))
            : FromPfx(tls.PfxFile, contents[0], contents.Length > 1 ? TextOf(contents[1]).TrimEnd('\r', '\n') : null);

    /// <summary>Whether clients are shown the same.</summary>
    internal bool IsSameAs(ServerCertificate other) => Thumbprints.SequenceEqual(other.Thumbprints);

    private IEnumerable<string> Thumbprints => Intermediates.Prepend(Certificate).Select(c => c.Thumbprint);

    private static ServerCertificate FromPem(string certificates, string key)
    {
        X509Certificate2 certificate = Join(certificates, key);
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(certificates);
        return new ServerCertificate(certificate, Others(chain, certificate));
    }

    /// <exception cref="CryptographicException">It says which of the two is wrong. The runtime's own exception does not.</exception>
    private static X509Certificate2 Join(string certificates, string key)
    {
        try
        {
            return X509Certificate2.CreateFromPem(certificates, key);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            X509Certificate2.CreateFromPem(certificates).Dispose();
            bool isKey = key.Contains("PRIVATE KEY-----", StringComparison.Ordinal) && !key.Contains("ENCRYPTED", StringComparison.Ordinal);
            throw new CryptographicException(
                isKey ? "certificate and key do not belong together" : "the key's file has no private key in PEM form without a password",
                error
            );
        }
    }

    private static ServerCertificate FromPfx(string file, byte[] content, string? password)
    {
        X509Certificate2Collection all = X509CertificateLoader.LoadPkcs12Collection(content, password);
        X509Certificate2 certificate = all.FirstOrDefault(c => c.HasPrivateKey)
            ?? throw new OperatorException($"{file} holds no private key");
        return new ServerCertificate(certificate, Others(all, certificate));
    }

    /// <summary>As <see cref="File.ReadAllText(string)"/> reads it, with or without a byte-order mark.</summary>
    private static string TextOf(byte[] content)
    {
        using var text = new StreamReader(new MemoryStream(content));
        return text.ReadToEnd();
    }

    private static X509Certificate2Collection Others(X509Certificate2Collection all, X509Certificate2 own) =>
        [.. all.Where(c => c.Thumbprint != own.Thumbprint)];
}
