using System.Buffers.Text;
using System.Security.Cryptography;
using Custodian.Server.Tokens;

namespace Custodian.Trial;

/// <summary>Turns a public key into a JWKS, which is the form that a real node reads.</summary>
internal static class PublicKeys
{
    /// <exception cref="OperatorException">The file has no key that a node could use.</exception>
    internal static string JwksOfFile(string file)
    {
        string text = File.Exists(file) ? File.ReadAllText(file) : throw Wrong("it does not exist");
        try
        {
            string jwks = PemEncoding.TryFind(text, out _) ? JwksOfPem(text) : text;
            return Jwks.Parse(jwks).Count > 0 ? jwks : throw Wrong("it lists no such key");
        }
        catch (Exception unusable) when (unusable is InvalidDataException or CryptographicException or ArgumentException)
        {
            throw Wrong(unusable is InvalidDataException ? unusable.Message : "it has something else");
        }

        OperatorException Wrong(string why) =>
            new($"--key {file} should be a public key of P-256 or RSA, as PEM or JWKS; {why}", ExitCode.Usage);
    }

    /// <exception cref="ArgumentException">The key is of another curve.</exception>
    internal static string JwksOf(ECDsa key)
    {
        ECParameters parts = key.ExportParameters(includePrivateParameters: false);
        return parts.Curve.Oid?.Value == ECCurve.NamedCurves.nistP256.Oid.Value
            ? $$"""{ "keys": [{ "kty": "EC", "crv": "P-256", "x": "{{Text(parts.Q.X)}}", "y": "{{Text(parts.Q.Y)}}" }] }"""
            : throw new ArgumentException("the curve should be P-256", nameof(key));
    }

    private static string JwksOfPem(string pem)
    {
        try
        {
            using var key = ECDsa.Create();
            key.ImportFromPem(pem);
            return JwksOf(key);
        }
        catch (Exception otherKind) when (otherKind is CryptographicException or ArgumentException)
        {
            using var key = RSA.Create();
            key.ImportFromPem(pem);
            RSAParameters parts = key.ExportParameters(includePrivateParameters: false);
            return $$"""{ "keys": [{ "kty": "RSA", "n": "{{Text(parts.Modulus)}}", "e": "{{Text(parts.Exponent)}}" }] }""";
        }
    }

    private static string Text(byte[]? number) => Base64Url.EncodeToString(number);
}
