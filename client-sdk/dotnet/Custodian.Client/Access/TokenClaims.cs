using System.Buffers;
using System.Buffers.Text;
using System.Text.Json;

namespace Custodian.Client.Access;

/// <summary>
/// The claims that the client reads from a token: its user, its node, and its time. The client does not verify the token, the node does.
/// With a forged one, the client only names an account that no node serves.
/// </summary>
/// <param name="Issuer">The <c>iss</c>.</param>
/// <param name="Subject">The <c>sub</c>, or the claim that stands for it.</param>
/// <param name="Audience">The <c>aud</c> when it is exactly one value; null when it is none or several.</param>
/// <param name="Issued">The <c>iat</c>; null when there is none to read.</param>
/// <param name="Expires">The <c>exp</c>; null when there is none to read.</param>
internal sealed record TokenClaims(string Issuer, string Subject, string? Audience, DateTimeOffset? Issued, DateTimeOffset? Expires)
{
    // Padding is against RFC 7515, but nodes accept it.
    private static readonly SearchValues<char> PartCharacters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_="
    );

    /// <summary>
    /// Reads a JWT's payload. Null when the text is not a JWT with issuer and subject. Every part is looked at: a token endpoint's whole
    /// answer has the payload between two dots as well, and must not be taken for a token.
    /// </summary>
    /// <param name="token">The token.</param>
    /// <param name="subject">The claim that names the user.</param>
    internal static TokenClaims? Read(string token, string subject = "sub")
    {
        string[] parts = token.Split('.');
        if (parts.Length != 3 || !parts.All(IsPart) || !Base64Url.IsValid(parts[1]))
        {
            return null;
        }

        try
        {
            using var payload = JsonDocument.Parse(Base64Url.DecodeFromChars(parts[1]));
            return Read(payload.RootElement, subject);
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            // The second is what a text that is not Unicode brings.
            return null;
        }
    }

    private static bool IsPart(string part) => part.Length > 0 && !part.AsSpan().ContainsAnyExcept(PartCharacters);

    private static TokenClaims? Read(JsonElement payload, string subject) =>
        payload.ValueKind == JsonValueKind.Object && Text(payload, "iss") is { } issuer && Text(payload, subject) is { } user
            ? new TokenClaims(issuer, user, SoleAudience(payload), Time(payload, "iat"), Time(payload, "exp"))
            : null;

    private static string? Text(JsonElement payload, string claim) =>
        payload.TryGetProperty(claim, out JsonElement value) ? Text(value) : null;

    private static string? Text(JsonElement value) =>
        value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text ? text : null;

    private static string? SoleAudience(JsonElement payload) =>
        !payload.TryGetProperty("aud", out JsonElement value) ? null
        : value.ValueKind != JsonValueKind.Array ? Text(value)
        : value.GetArrayLength() == 1 ? Text(value[0])
        : null;

    private static DateTimeOffset? Time(JsonElement payload, string claim) =>
        payload.TryGetProperty(claim, out JsonElement value)
        && value.ValueKind == JsonValueKind.Number
        && value.TryGetInt64(out long seconds)
        && seconds is > 0 and < 253_402_300_800
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
