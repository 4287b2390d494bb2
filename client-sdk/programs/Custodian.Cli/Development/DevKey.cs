using System.Buffers.Text;
using System.Security.Cryptography;

namespace Custodian.Cli.Development;

/// <summary>The P-256 key of a development issuer: its PEM form, its public form as a JWK (RFC 7517), and ES256 signatures.</summary>
internal sealed class DevKey : IDisposable
{
    private readonly ECDsa _key;
    private readonly string _x;
    private readonly string _y;

    private DevKey(ECDsa key)
    {
        _key = key;
        ECParameters parameters = key.ExportParameters(includePrivateParameters: false);
        (_x, _y) = (Base64Url.EncodeToString(parameters.Q.X), Base64Url.EncodeToString(parameters.Q.Y));
        Id = Base64Url.EncodeToString(
            SHA256.HashData(Encoding.UTF8.GetBytes($$"""{"crv":"P-256","kty":"EC","x":"{{_x}}","y":"{{_y}}"}"""))
        );
    }

    /// <summary>The key's name, <c>kid</c>: its thumbprint (RFC 7638).</summary>
    internal string Id { get; }

    /// <summary>The public key in a JSON Web Key Set, as a node's <c>jwks_file</c> wants it.</summary>
    internal string KeySet =>
        $$"""
            { "keys": [ { "kty": "EC", "crv": "P-256", "alg": "ES256", "use": "sig", "kid": "{{Id}}", "x": "{{_x}}", "y": "{{_y}}" } ] }

            """;

    /// <summary>A new key.</summary>
    internal static DevKey Generate() => new(ECDsa.Create(ECCurve.NamedCurves.nistP256));

    /// <summary>Reads a key from PEM.</summary>
    /// <exception cref="CryptographicException">It is no P-256 key.</exception>
    internal static DevKey Import(ReadOnlySpan<byte> pem) => new(PemKey.Read(pem));

    /// <summary>Hands the private key in PEM to <paramref name="write"/>, and zeroes it afterwards.</summary>
    internal void Export(Action<byte[]> write) => PemKey.Write(_key, write);

    /// <summary>Signs with ES256: 64 bytes r || s (RFC 7518 section 3.4).</summary>
    internal byte[] Sign(ReadOnlySpan<byte> message) =>
        _key.SignData(message, HashAlgorithmName.SHA256, DSASignatureFormat.IeeeP1363FixedFieldConcatenation);

    /// <summary>Drops the key.</summary>
    public void Dispose() => _key.Dispose();
}
