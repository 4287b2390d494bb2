namespace Custodian.Protocol;

/// <summary>
/// The token of a bound login for one server (login.md, "The token"). It has the right form; nothing in it is verified yet.
/// </summary>
/// <param name="claims">The claims that the device has signed.</param>
/// <param name="nonce">The hash of the token's key and salt.</param>
/// <param name="publicKey">The token's <c>jwk</c>, SEC1 compressed.</param>
/// <param name="message">The bytes that the signature covers.</param>
/// <param name="signature">r || s.</param>
internal sealed class LoginToken(LoginClaims claims, string nonce, byte[] publicKey, byte[] message, byte[] signature)
{
    /// <summary>The <c>typ</c> in the header.</summary>
    internal const string Type = "custodian-login+jwt";

    /// <summary>The <c>alg</c> in the header.</summary>
    internal const string Algorithm = "ES256";

    /// <summary>The <c>scope</c> for a node.</summary>
    internal const string NodeScope = "custody";

    /// <summary>The <c>scope</c> for a vault.</summary>
    internal const string VaultScope = "vault";

    /// <summary>The most that <c>exp - iat</c> may be.</summary>
    internal const int LongestLifeSeconds = 600;

    /// <summary>The longest ID token, in characters. One of Entra ID with 200 groups has about 12,500.</summary>
    internal const int LongestIdToken = 16 * 1024;

    /// <summary>The longest token, in characters. The ID token grows by a third in it, because it is encoded once more.</summary>
    internal const int Longest = 24 * 1024;

    internal LoginClaims Claims => claims;

    /// <summary>The <c>nonce</c> that the ID token must have.</summary>
    internal string Nonce => nonce;

    /// <summary>Reads any text. Null if it is no JWS of this <see cref="Type"/> with an ID token in it. Never throws.</summary>
    internal static LoginReading? Read(string text) => LoginParser.Read(text);

    /// <summary>Whether the token's own key has signed it. That means something only if the ID token has <see cref="Nonce"/>.</summary>
    internal bool IsSigned() => OwnerSignature.Verify(publicKey, message, signature);
}

/// <summary>
/// A text that claims to be the token of a bound login. The ID token is there even if the rest is malformed: a server checks the
/// provider's signature first, and only then names a fault.
/// </summary>
/// <param name="IdToken">The ID token, which is not verified.</param>
/// <param name="Token">The token; null if it is malformed.</param>
/// <param name="Fault">The first malformed part; null if there is none.</param>
internal sealed record LoginReading(string IdToken, LoginToken? Token, FieldFault? Fault)
{
    /// <summary>Never the ID token.</summary>
    public override string ToString() => Fault?.ToString() ?? "[login token]";
}
