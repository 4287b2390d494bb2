using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Client.Testing;

/// <summary>Tokens that scripted nodes take: the payload of a JWT, and no signature, which the client does not look at.</summary>
internal static class TestTokens
{
    internal const string Issuer = "https://login.test";

    private static readonly JsonSerializerOptions s_form = new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <param name="node">The audience: the name of a node or a vault.</param>
    /// <param name="subject">The user.</param>
    /// <param name="issuer">The name of the provider.</param>
    /// <param name="oid">Names the user in place of <c>sub</c>, as with Entra ID; null for a token without it.</param>
    /// <param name="issued">The <c>iat</c>, which EndLogins compares; null for a token without it, which counts as the oldest.</param>
    internal static string For(string node, string subject, string issuer = Issuer, string? oid = null, long? issued = null) =>
        string.Join(
            '.',
            Base64Url.EncodeToString("{}"u8),
            Base64Url.EncodeToString(
                Encoding.UTF8.GetBytes(
                    JsonSerializer.Serialize(
                        new
                        {
                            iss = issuer,
                            sub = subject,
                            aud = node,
                            oid,
                            iat = issued,
                        },
                        s_form
                    )
                )
            ),
            "none"
        );

    internal static Claims? Read(string token)
    {
        string[] parts = token.Split('.');
        if (parts.Length != 3)
        {
            return null;
        }

        using var payload = JsonDocument.Parse(Base64Url.DecodeFromChars(parts[1]));
        string subject = payload.RootElement.TryGetProperty("oid", out _) ? "oid" : "sub";
        return new Claims(Text(payload, "iss"), Text(payload, subject), Text(payload, "aud")) { Issued = IssuedOf(payload) };
    }

    private static long IssuedOf(JsonDocument payload)
    {
        if (payload.RootElement.TryGetProperty("id_token", out JsonElement idToken) && idToken.GetString()?.Split('.') is [_, var inner, _])
        {
            using var login = JsonDocument.Parse(Base64Url.DecodeFromChars(inner));
            return IssuedOf(login);
        }

        return payload.RootElement.TryGetProperty("iat", out JsonElement issued) ? (long)issued.GetDouble() : 0;
    }

    private static string Text(JsonDocument payload, string claim) => payload.RootElement.GetProperty(claim).GetString()!;

    internal sealed record Claims(string Issuer, string Subject, string Audience)
    {
        /// <summary>The provider's <c>iat</c>: that of the ID token in a bound login. 0 if there is none.</summary>
        internal long Issued { get; init; }
    }
}
