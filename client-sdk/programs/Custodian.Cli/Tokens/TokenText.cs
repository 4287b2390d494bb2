using System.Buffers.Text;
using System.Text.Json;

namespace Custodian.Cli.Tokens;

/// <summary>
/// Finds the access token in a text that a person has saved or a command has printed: the token alone, also in quotation marks, or a token
/// endpoint's whole answer (RFC 6749 section 5.1). Such an answer may hold a refresh token, which no node may ever see.
/// </summary>
internal static class TokenText
{
    private const string ByteOrderMark = "\uFEFF";

    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    /// <summary>Finds the token. The client checks that it is one before it is sent.</summary>
    /// <param name="source">Where it comes from, for messages. They never quote the text.</param>
    /// <exception cref="IOException">The text holds no access token, or more than the token.</exception>
    internal static string Read(string text, string source)
    {
        string trimmed = Trim(text);
        string token = trimmed is ['{' or '"', ..] ? ReadJson(trimmed, source) : trimmed;
        return FindMistake(token) is { } mistake ? throw new IOException($"{source} {mistake}") : token;
    }

    /// <summary>Issuer and subject of a token; null if the text is no token. The client checks more before it sends one.</summary>
    /// <param name="claim">The claim that names the user.</param>
    internal static (string Issuer, string Subject)? User(string token, string claim)
    {
        try
        {
            using var claims = JsonDocument.Parse(Base64Url.DecodeFromChars(token.Split('.').ElementAtOrDefault(1)));
            return
                claims.RootElement.GetProperty("iss").GetString() is { } issuer
                && claims.RootElement.GetProperty(claim).GetString() is { } subject
                ? (issuer, subject)
                : null;
        }
        catch (Exception error) when (error is FormatException or JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Removes what editors add: byte-order marks, blanks and line breaks.</summary>
    internal static string Trim(string text) => text.Replace(ByteOrderMark, "", StringComparison.Ordinal).Trim();

    private static string? FindMistake(string token) =>
        token.Length == 0 ? "is empty"
        : token.StartsWith("Bearer ", StringComparison.OrdinalIgnoreCase) ? "begins with \"Bearer\", but should hold only the token"
        : token.AsSpan().ContainsAny('\r', '\n') ? "has several lines, but a token is one line"
        : null;

    private static string ReadJson(string json, string source)
    {
        try
        {
            using var document = JsonDocument.Parse(json, Strict);
            JsonElement token = document.RootElement;
            if (token.ValueKind == JsonValueKind.Object && !token.TryGetProperty("access_token", out token))
            {
                throw new IOException($"{source} holds no access_token");
            }

            return Trim(token.GetString() ?? "");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new IOException($"{source} holds neither a token nor the JSON answer of a token endpoint");
        }
    }
}
