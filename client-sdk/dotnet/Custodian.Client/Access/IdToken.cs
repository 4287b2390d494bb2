using System.Buffers.Text;
using System.Text.Json;

namespace Custodian.Client.Access;

/// <summary>
/// Checks the ID token of a bound login on the device (OpenID Connect Core 1.0 section 3.1.3.7). The token came from the provider over TLS,
/// so its signature and its times are left to the servers. Pure.
/// </summary>
internal static class IdToken
{
    /// <summary>The user whom the token names. After a move of the login, they keep the former issuer and subject.</summary>
    /// <param name="text">The token.</param>
    /// <param name="login">The provider and the client that it must be from and for.</param>
    /// <param name="nonce">The nonce that the device has sent.</param>
    /// <exception cref="FormatException">No server would take the token; the message says why.</exception>
    internal static OpenIdUser Check(string text, CustodianLogin login, string nonce)
    {
        if (text.Length > LoginToken.LongestIdToken)
        {
            throw new FormatException($"it should have at most {LoginToken.LongestIdToken} characters; leave out claims such as groups");
        }

        string claim = login.Continues?.SubjectClaim ?? login.SubjectClaim;
        TokenClaims claims = TokenClaims.Read(text, claim)
            ?? throw new FormatException(
                $"it should be a signed JWT with iss and {claim}"
                    + (login.Continues is null ? "" : ", which 'continues' names")
                    + (claim == "oid" ? "; oid needs the scope profile" : "")
            );
        using var document = JsonDocument.Parse(Base64Url.DecodeFromChars(text.Split('.')[1]));
        try
        {
            JsonElement payload = document.RootElement;
            return Fault(payload, claims, login, nonce) is { } fault
                ? throw new FormatException(fault)
                : new OpenIdUser(login.Continues?.Issuer ?? claims.Issuer, claims.Subject, Name(payload) ?? claims.Subject);
        }
        catch (InvalidOperationException error)
        {
            throw new FormatException("its claims should be Unicode text", error);
        }
    }

    private static string? Fault(JsonElement payload, TokenClaims claims, CustodianLogin login, string nonce)
    {
        string[] audiences = Texts(payload, "aud");
        bool needsParty = audiences.Length > 1 || payload.TryGetProperty("azp", out _);
        return claims.Issuer != login.Issuer ? $"its iss should be exactly {login.Issuer}"
            : !audiences.Contains(login.ClientId) ? $"its aud should have {login.ClientId}"
            : needsParty && Text(payload, "azp") != login.ClientId ? $"its azp should be {login.ClientId}"
            : Text(payload, "nonce") != nonce ? "its nonce should be the one that this device sent"
            : claims.Issued is null ? "it should have an iat"
            : null;
    }

    private static string? Name(JsonElement payload) =>
        Text(payload, "email") ?? Text(payload, "preferred_username") ?? Text(payload, "name");

    private static string? Text(JsonElement payload, string claim) =>
        payload.TryGetProperty(claim, out JsonElement value)
        && value.ValueKind == JsonValueKind.String
        && value.GetString() is { Length: > 0 } text
            ? text
            : null;

    private static string[] Texts(JsonElement payload, string claim) =>
        payload.TryGetProperty(claim, out JsonElement value) && value.ValueKind == JsonValueKind.Array
            ? [.. value.EnumerateArray().Select(item => item.ToString())]
            : [Text(payload, claim) ?? ""];
}
