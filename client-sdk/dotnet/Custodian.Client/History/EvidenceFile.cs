using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Protocol.Log;

namespace Custodian.Client.History;

/// <summary>The JSON of a <see cref="HistoryEvidence"/>. Binary values are base64.</summary>
internal static class EvidenceFile
{
    internal static JsonObject Write(SetId set, ImmutableArray<AccountLog> logs, int version) =>
        new()
        {
            ["version"] = version,
            ["set_id"] = set.Value,
            ["account"] = logs.IsEmpty ? null : Convert.ToBase64String(logs[0].Account.ToArray()),
            ["nodes"] = new JsonArray([.. logs.Select(Write)]),
        };

    /// <exception cref="FormatException">Names the first wrong field.</exception>
    internal static HistoryEvidence Read(JsonElement root, int version)
    {
        if (root.ValueKind != JsonValueKind.Object || Member(root, "version").ValueKind != JsonValueKind.Number)
        {
            throw Wrong("the file", "a saved history");
        }

        if (!root.GetProperty("version").TryGetInt32(out int found) || found != version)
        {
            throw Wrong("version", $"{version}; a newer 'custody' may read it");
        }

        SetId set = SetId.TryParse(Text(root, "set_id"), out SetId id) ? id : throw Wrong("set_id", DnsLikeName.Form);
        JsonElement nodes = List(root, "nodes");
        AccountId account = default;
        if (nodes.GetArrayLength() > 0 && !AccountId.TryRead(Bytes(root, "account"), out account))
        {
            throw Wrong("account", $"{AccountId.Size} bytes in base64");
        }

        ImmutableArray<AccountLog> logs = [.. nodes.EnumerateArray().Select(node => ReadNode(node, account))];
        return logs.DistinctBy(log => log.Node).Count() == logs.Length
            ? new HistoryEvidence(set, logs)
            : throw Wrong("nodes", "a list that has each node once");
    }

    private static JsonNode Write(AccountLog log) =>
        new JsonObject
        {
            ["node_id"] = log.Node.Value,
            ["checkpoint"] = log.Checkpoint,
            ["statement"] = Convert.ToBase64String(log.Statement.Span),
            ["proof"] = new JsonArray([.. log.Proof.Select(hash => (JsonNode)Convert.ToBase64String(hash))]),
            ["entries"] = new JsonArray([
                .. log.Entries.Select(entry =>
                    (JsonNode)new JsonObject { ["index"] = entry.Index, ["entry"] = Convert.ToBase64String(entry.Bytes.Span) }
                ),
            ]),
        };

    private static AccountLog ReadNode(JsonElement node, AccountId account) =>
        new(
            NodeId.TryParse(Text(node, "node_id"), out NodeId id) ? id : throw Wrong("node_id", DnsLikeName.Form),
            account,
            [
                .. List(node, "entries")
                    .EnumerateArray()
                    .Select(entry => new PlacedEntry(
                        Member(entry, "index").TryGetUInt64(out ulong index) ? index : throw Wrong("index", "a number from 0 on"),
                        Bytes(entry, "entry")
                    )),
            ],
            [
                .. List(node, "proof")
                    .EnumerateArray()
                    .Select(hash =>
                        hash.TryGetBytesFromBase64(out byte[]? bytes) ? bytes : throw Wrong("proof", "a list of hashes in base64")
                    ),
            ],
            Text(node, "checkpoint"),
            Bytes(node, "statement")
        );

    private static string Text(JsonElement element, string field) =>
        Member(element, field) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : throw Wrong(field, "a text");

    private static byte[] Bytes(JsonElement element, string field) =>
        Member(element, field) is { ValueKind: JsonValueKind.String } text && text.TryGetBytesFromBase64(out byte[]? bytes)
            ? bytes
            : throw Wrong(field, "bytes in base64");

    private static JsonElement List(JsonElement element, string field) =>
        Member(element, field) is { ValueKind: JsonValueKind.Array } list ? list : throw Wrong(field, "a list");

    private static JsonElement Member(JsonElement element, string field) =>
        element.ValueKind == JsonValueKind.Object && element.TryGetProperty(field, out JsonElement member)
            ? member
            : throw Wrong(field, "there");

    private static FormatException Wrong(string field, string expected) => new($"{field} should be {expected}");
}
