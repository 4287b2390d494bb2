using System.Buffers.Text;
using System.Text.Json;

namespace Custodian.Protocol;

/// <summary>Reads the parts of a token strictly, so that every parser finds the same claims.</summary>
internal static class TokenJson
{
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false, MaxDepth = 8 };

    /// <summary>Whether the methods here have thrown this for a malformed token. A text that is not Unicode causes the second type.</summary>
    internal static bool IsMalformed(Exception thrown) => thrown is JsonException or InvalidOperationException;

    internal static JsonElement? ReadObject(string part) =>
        Decode(part) is { } json && JsonElement.Parse(json, Strict) is { ValueKind: JsonValueKind.Object } value ? value : null;

    internal static string? Text(JsonElement members, string name) =>
        members.TryGetProperty(name, out JsonElement value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    internal static long? Time(JsonElement members, string name) =>
        members.TryGetProperty(name, out JsonElement value) && value.ValueKind == JsonValueKind.Number && value.TryGetUInt32(out uint time)
            ? time
            : null;

    /// <summary>The runtime's decoder also takes blanks and padding. Then many texts would be the same token.</summary>
    internal static byte[]? Decode(string? text)
    {
        byte[] bytes = new byte[Base64Url.GetMaxDecodedLength(text?.Length ?? 0)];
        _ = Base64Url.DecodeFromChars(text, bytes, out _, out _);
        return Base64Url.EncodeToString(bytes) == text ? bytes : null;
    }
}
