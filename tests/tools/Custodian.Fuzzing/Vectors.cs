using Custodian.Testing;
using Custodian.Vault.Protocol;

namespace Custodian.Fuzzing;

/// <summary>The test vectors and the data of releases. The seeds and the keys of the targets come from them.</summary>
internal static class Vectors
{
    internal static JsonNode Read(string name) => JsonNode.Parse(Repository.Read($"docs/spec/vectors/{name}.json"))!;

    internal static string Released(string file) => Repository.Read($"tests/suites/Custodian.EndToEnd.Tests/Released/94357aa0/{file}");

    internal static IEnumerable<JsonNode> Rows(this JsonNode node, string name) => node[name]!.AsArray().OfType<JsonNode>();

    internal static string Text(this JsonNode node, string name) => (string)node[name]!;

    internal static byte[] Hex(this JsonNode node, string name) => Convert.FromHexString(node.Text(name));

    internal static PrivateJwk Key(this JsonNode node, string user, string use) =>
        JsonFields.Read(Encoding.UTF8.GetBytes(node[user]![use]!.ToJsonString()), use, PrivateJwk.Read);
}
