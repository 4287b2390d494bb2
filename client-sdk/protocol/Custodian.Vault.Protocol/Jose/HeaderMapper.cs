using System.Text;
using Jose;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Reads and writes headers for jose-jwt. Its own mapper uses reflection, which does not work in a native program. The vault's headers
/// contain only texts, and objects of texts.
/// </summary>
internal sealed class HeaderMapper : IJsonMapper
{
    /// <summary>Settings for every call of jose-jwt.</summary>
    internal static JwtSettings Settings { get; } = new JwtSettings().RegisterMapper(new HeaderMapper());

    /// <summary>
    /// Makes this the mapper of the whole process: jose-jwt does not use the settings of a call to read the header of a JWE. Call it only
    /// in Custodian's own programs: an app may use jose-jwt for other objects.
    /// </summary>
    internal static void UseEverywhere() => JWT.DefaultSettings.RegisterMapper(new HeaderMapper());

    public string Serialize(object obj) => Encoding.UTF8.GetString(JsonText.Write(json => Write(json, (IDictionary<string, object>)obj)));

    public T Parse<T>(string json)
    {
        using var document = JsonDocument.Parse(json);
        return (T)(object)Read(document.RootElement);
    }

    private static void Write(Utf8JsonWriter json, IDictionary<string, object> fields)
    {
        foreach ((string name, object value) in fields)
        {
            if (value is IDictionary<string, object> inner)
            {
                json.WriteObject(name, writer => Write(writer, inner));
            }
            else
            {
                json.WriteString(name, (string)value);
            }
        }
    }

    private static Dictionary<string, object> Read(JsonElement element) =>
        element
            .EnumerateObject()
            .ToDictionary(
                field => field.Name,
                field => field.Value.ValueKind == JsonValueKind.Object ? (object)Read(field.Value) : field.Value.GetString()!,
                StringComparer.Ordinal
            );
}
