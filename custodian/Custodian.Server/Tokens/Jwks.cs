using System.Text.Json;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Server.Tokens;

/// <summary>Reads a JSON Web Key Set (RFC 7517 section 5). Pure.</summary>
internal static class Jwks
{
    private static readonly JsonDocumentOptions Lenient = new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip };

    /// <summary>
    /// The keys for signatures. The set is the full list: a key that is not in it is withdrawn, even if the set has no key that
    /// can be used. Keys for encryption, of unknown types or with mistakes are skipped.
    /// </summary>
    /// <exception cref="InvalidDataException">The text is not the JSON of a key set.</exception>
    internal static IReadOnlyList<SecurityKey> Parse(string json) => [.. Read(json).GetSigningKeys()];

    private static JsonWebKeySet Read(string json)
    {
        using JsonDocument document = ParseJson(json);
        if (
            document.RootElement.ValueKind != JsonValueKind.Object
            || !document.RootElement.TryGetProperty("keys", out JsonElement keys)
            || keys.ValueKind != JsonValueKind.Array
            || keys.EnumerateArray().Any(key => key.ValueKind != JsonValueKind.Object)
        )
        {
            throw new InvalidDataException("it has no list 'keys' of objects; to withdraw all keys, write {\"keys\":[]}");
        }

        var set = new JsonWebKeySet();
        foreach (JsonWebKey key in keys.EnumerateArray().Select(ReadKey).OfType<JsonWebKey>())
        {
            set.Keys.Add(key);
        }

        return set;
    }

    private static JsonDocument ParseJson(string json)
    {
        try
        {
            return JsonDocument.Parse(json, Lenient);
        }
        catch (JsonException malformed)
        {
            throw new InvalidDataException($"it is not complete JSON: see line {malformed.LineNumber + 1}", malformed);
        }
    }

    /// <summary>Null for a key with a member of the wrong type.</summary>
    private static JsonWebKey? ReadKey(JsonElement key)
    {
        try
        {
            return new JsonWebKey(key.GetRawText());
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
