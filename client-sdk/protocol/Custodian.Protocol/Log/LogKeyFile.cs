using System.Text;
using System.Text.Json;

namespace Custodian.Protocol.Log;

/// <summary>
/// Reads <c>log-keys.json</c>: for each node, the keys that sign its log and those that it signs as a witness, as <c>custodian log keys</c>
/// prints them. One object may have several nodes, and several objects may follow each other.
/// </summary>
internal static class LogKeyFile
{
    private const int MostKeys = 1000;

    /// <summary>Reads the text of such a file.</summary>
    /// <exception cref="FormatException">The text is wrong; the message names the field.</exception>
    internal static ImmutableDictionary<NodeId, ImmutableArray<NoteKey>> Parse(string json)
    {
        var keys = ImmutableDictionary.CreateBuilder<NodeId, ImmutableArray<NoteKey>>();
        try
        {
            var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(json), new JsonReaderOptions { AllowMultipleValues = true });
            while (reader.Read())
            {
                using var document = JsonDocument.ParseValue(ref reader);
                foreach (JsonProperty node in Members(document.RootElement))
                {
                    NodeId id = NodeId.TryParse(node.Name, out NodeId known)
                        ? known
                        : throw new FormatException($"'{node.Name}' should be a node_id: {DnsLikeName.Form}");
                    keys[id] = keys.GetValueOrDefault(id, []).AddRange(Keys(node.Value, id));
                }
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new FormatException($"the file should be JSON: {error.Message}", error);
        }

        return keys.Count > 0 ? keys.ToImmutable() : throw new FormatException("the file has no keys");
    }

    private static JsonElement.ObjectEnumerator Members(JsonElement root) =>
        root.ValueKind == JsonValueKind.Object ? root.EnumerateObject() : throw new FormatException("the file should be JSON objects");

    private static IEnumerable<NoteKey> Keys(JsonElement list, NodeId node)
    {
        if (list.ValueKind != JsonValueKind.Array || list.GetArrayLength() is 0 or > MostKeys)
        {
            throw new FormatException($"{node} should be a list of 1 to {MostKeys} keys");
        }

        foreach (JsonElement key in list.EnumerateArray())
        {
            yield return key.ValueKind == JsonValueKind.String && NoteKey.TryParse(key.GetString()!, out NoteKey? read) && IsOf(read, node)
                ? read
                : throw new FormatException(
                    $"{node} should have keys as 'custodian log keys' prints them, for {LogOrigin.KeyName(node)} or {LogOrigin.WitnessName(node)}"
                );
        }
    }

    private static bool IsOf(NoteKey key, NodeId node) =>
        key.Name == (key.Type == NoteKeyType.Cosignature ? LogOrigin.WitnessName(node) : LogOrigin.KeyName(node));
}
