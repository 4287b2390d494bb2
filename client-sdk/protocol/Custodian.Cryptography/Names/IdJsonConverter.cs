using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Protocol;

/// <summary>
/// Writes an id as the JSON string of its <c>ToString</c>, also as the key of a dictionary, and reads it back. Every id names this
/// converter itself, so an app registers nothing. It uses no reflection, and works with source generation.
/// </summary>
/// <typeparam name="T">The id.</typeparam>
public sealed class IdJsonConverter<T> : JsonConverter<T>
    where T : struct, IParsable<T>
{
    /// <inheritdoc/>
    public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType switch
        {
            JsonTokenType.String => Parse(reader.GetString()),
            JsonTokenType.StartObject => ReadObject(JsonElement.ParseValue(ref reader)),

            // Without a message, the serializer writes one with the type and the path.
            _ => throw new JsonException(),
        };

    /// <inheritdoc/>
    public override T ReadAsPropertyName(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Parse(reader.GetString());

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) => writer.WriteStringValue(value.ToString());

    /// <inheritdoc/>
    public override void WriteAsPropertyName(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        writer.WritePropertyName(value.ToString()!);

    /// <summary>The text of a <c>default</c> name is empty, and no parser takes it.</summary>
    private static T Parse(string? text) =>
        T.TryParse(text, provider: null, out T id) || text == default(T).ToString() ? id : throw new JsonException();

    /// <summary>An early SDK had no converter, so apps have stored a name as <c>{"Value": "…"}</c>, and other ids as <c>{}</c>.</summary>
    private static T ReadObject(JsonElement stored) =>
        stored.EnumerateObject().ToArray() switch
        {
            [] => default,
            [{ Name: "Value" or "value", Value.ValueKind: JsonValueKind.String } name] => Parse(name.Value.GetString()),
            _ => throw new JsonException(),
        };
}
