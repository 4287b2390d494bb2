using System.Buffers;
using System.Buffers.Text;
using System.Text;
using System.Text.Json;

namespace Custodian.Protocol;

/// <summary>
/// The key of one bound login (login.md). Its nonce goes to the provider. Then it signs a token for each server. Thread-safe.
/// </summary>
internal sealed class LoginKey : IDisposable
{
    /// <summary>The salt, in bytes.</summary>
    internal const int SaltSize = 32;

    private readonly SigningKey _key;
    private readonly string _salt;
    private readonly string _header;

    private LoginKey(SigningKey key, ReadOnlySpan<byte> salt)
    {
        Span<byte> point = stackalloc byte[P256.PointSize];
        _ = P256.TryDecompress(key.PublicKey, point);
        string header = $$"""{"alg":"{{LoginToken.Algorithm}}","typ":"{{LoginToken.Type}}","jwk":{{LoginBinding.Jwk(point)}}}""";
        _key = key;
        _salt = Base64Url.EncodeToString(salt);
        _header = Base64Url.EncodeToString(Encoding.ASCII.GetBytes(header));
        Nonce = LoginBinding.Nonce(point, salt);
    }

    /// <summary>The <c>nonce</c> of the authorisation request.</summary>
    internal string Nonce { get; }

    /// <summary>Takes a private scalar and a salt. Both must be random, and new for each login.</summary>
    /// <exception cref="ArgumentException">The scalar is not 32 bytes in 1..q-1, or the salt is not 32 bytes.</exception>
    internal static LoginKey Create(ReadOnlySpan<byte> scalar32, ReadOnlySpan<byte> salt32)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(salt32.Length, SaltSize, nameof(salt32));
        return new LoginKey(SigningKey.Create(scalar32), salt32);
    }

    /// <summary>The bearer token for one server.</summary>
    /// <exception cref="ArgumentException">The token would be longer than a server takes.</exception>
    /// <exception cref="ObjectDisposedException">The key was disposed.</exception>
    internal string Sign(LoginClaims claims)
    {
        string signed = $"{_header}.{Payload(claims)}";
        string token = $"{signed}.{Base64Url.EncodeToString(_key.Sign(Encoding.ASCII.GetBytes(signed)))}";
        return claims.IdToken.Length <= LoginToken.LongestIdToken && token.Length <= LoginToken.Longest
            ? token
            : throw new ArgumentException(
                $"The ID token has {claims.IdToken.Length} characters, which is too long for a server.",
                nameof(claims)
            );
    }

    /// <summary>Drops the private key, which the runtime overwrites.</summary>
    public void Dispose() => _key.Dispose();

    /// <summary>Never the key.</summary>
    public override string ToString() => "[login key]";

    private string Payload(LoginClaims claims)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteString("iss", claims.Issuer);
            json.WriteString(claims.SubjectClaim, claims.Subject);
            json.WriteString("aud", claims.Audience);
            json.WriteNumber("iat", claims.Issued);
            json.WriteNumber("exp", claims.Expires);
            json.WriteString("scope", claims.Scope);
            json.WriteString("salt", _salt);
            json.WriteString("id_token", claims.IdToken);
            json.WriteEndObject();
        }

        return Base64Url.EncodeToString(bytes.WrittenSpan);
    }
}
