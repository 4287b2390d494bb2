using System.Buffers.Text;
using System.Text;

namespace Custodian.Protocol;

/// <summary>Binds a device's key to an ID token through the token's nonce (login.md, "The nonce").</summary>
internal static class LoginBinding
{
    /// <summary>The JWK of an uncompressed point, in the form that RFC 7638 hashes: the required members, sorted, without blanks.</summary>
    internal static string Jwk(ReadOnlySpan<byte> point65)
    {
        string x = Base64Url.EncodeToString(point65.Slice(1, P256.WordSize));
        string y = Base64Url.EncodeToString(point65[(1 + P256.WordSize)..]);
        return $$"""{"crv":"P-256","kty":"EC","x":"{{x}}","y":"{{y}}"}""";
    }

    /// <summary><c>base64url(H("custodian/v1 login" || lp(thumbprint) || lp(salt)))</c>.</summary>
    internal static string Nonce(ReadOnlySpan<byte> point65, ReadOnlySpan<byte> salt)
    {
        byte[] thumbprint = SHA256.HashData(Encoding.ASCII.GetBytes(Jwk(point65)));
        return Base64Url.EncodeToString(new LengthPrefixed("custodian/v1 login").Lp(thumbprint).Lp(salt).Sha256());
    }
}
