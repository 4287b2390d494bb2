using System.Text;
using System.Text.Json;
using static Custodian.Protocol.TokenJson;

namespace Custodian.Protocol;

/// <summary>
/// Reads the token of a bound login (login.md, "The token"). It refuses unknown and repeated members, and base64url that is not exact, so
/// that every parser finds the same claims.
/// </summary>
internal static class LoginParser
{
    private const int Parts = 3;

    /// <inheritdoc cref="LoginToken.Read"/>
    internal static LoginReading? Read(string text)
    {
        if (text.Length > LoginToken.Longest || text.Split('.', Parts + 1) is not [var header, var payload, var signature])
        {
            return null;
        }

        try
        {
            return
                ReadObject(header) is { } head
                && Text(head, "typ") == LoginToken.Type
                && ReadObject(payload) is { } claims
                && Text(claims, "id_token") is { Length: <= LoginToken.LongestIdToken } idToken
                ? Read(head, claims, idToken, $"{header}.{payload}", signature)
                : null;
        }
        catch (Exception thrown) when (IsMalformed(thrown))
        {
            return null;
        }
    }

    private static LoginReading Read(JsonElement header, JsonElement payload, string idToken, string signed, string signature)
    {
        LoginReading Malformed(string field, string expected) => new(idToken, null, new FieldFault(field, expected));

        if (header.GetPropertyCount() != 3 || Text(header, "alg") != LoginToken.Algorithm)
        {
            return Malformed("header", $"alg {LoginToken.Algorithm}, typ and jwk, and nothing else");
        }

        if (!header.TryGetProperty("jwk", out JsonElement jwk) || ReadKey(jwk) is not var (compressed, point))
        {
            return Malformed("jwk", "a point of P-256 with kty, crv, x and y, and nothing else");
        }

        if (Decode(Text(payload, "salt")) is not { Length: LoginKey.SaltSize } salt)
        {
            return Malformed("salt", $"{LoginKey.SaltSize} bytes in base64url");
        }

        if (ReadClaims(payload, idToken) is not { } claims)
        {
            return Malformed(
                "payload",
                "the texts iss, sub or oid, aud, scope, salt and id_token, the times iat and exp, and nothing else"
            );
        }

        if (Decode(signature) is not { Length: OwnerSignature.Size } pair)
        {
            return Malformed("signature", $"r and s, {OwnerSignature.Size} bytes in base64url");
        }

        var token = new LoginToken(claims, LoginBinding.Nonce(point, salt), compressed, Encoding.ASCII.GetBytes(signed), pair);
        return new LoginReading(idToken, token, null);
    }

    private static (byte[] Compressed, byte[] Point)? ReadKey(JsonElement jwk)
    {
        if (
            jwk.ValueKind != JsonValueKind.Object
            || jwk.GetPropertyCount() != 4
            || Text(jwk, "kty") != "EC"
            || Text(jwk, "crv") != "P-256"
            || Decode(Text(jwk, "x")) is not { Length: P256.WordSize } x
            || Decode(Text(jwk, "y")) is not { Length: P256.WordSize } y
        )
        {
            return null;
        }

        byte[] compressed = [(byte)(2 + (y[^1] & 1)), .. x];
        byte[] point = new byte[P256.PointSize];
        return P256.TryDecompress(compressed, point) && point.AsSpan().EndsWith(y) ? (compressed, point) : null;
    }

    private static LoginClaims? ReadClaims(JsonElement payload, string idToken)
    {
        string subjectClaim = payload.TryGetProperty("oid", out _) ? "oid" : "sub";
        return
            payload.GetPropertyCount() == 8
            && Text(payload, "iss") is { } issuer
            && Text(payload, subjectClaim) is { } subject
            && Text(payload, "aud") is { } audience
            && Text(payload, "scope") is { } scope
            && Time(payload, "iat") is { } issued
            && Time(payload, "exp") is { } expires
            ? new LoginClaims(issuer, subjectClaim, subject, audience, scope, issued, expires, idToken)
            : null;
    }
}
