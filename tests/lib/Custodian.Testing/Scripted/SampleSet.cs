using System.Globalization;
using System.Text.Json.Nodes;

namespace Custodian.Client.Tests;

/// <summary>A valid set and its file, in which tests change something.</summary>
internal static class SampleSet
{
    /// <summary>The file of a set with five nodes.</summary>
    internal static JsonObject Json(Action<JsonObject>? change = null)
    {
        JsonObject set = new()
        {
            ["$schema"] = "custodian-set.schema.json",
            ["set_id"] = "acme-prod",
            ["threshold"] = 3,
            ["nodes"] = new JsonArray([.. Enumerable.Range(1, 5).Select(NodeJson)]),
        };
        change?.Invoke(set);
        return set;
    }

    /// <summary>The only node of a smaller set.</summary>
    internal static CustodianNode NodeAt(Uri address) =>
        new()
        {
            Id = NodeId.Parse("node-1"),
            Region = "r",
            Operator = "o",
            Address = address,
        };

    /// <summary>A node in the file.</summary>
    internal static JsonNode NodeJson(int number) =>
        new JsonObject
        {
            ["node_id"] = $"node-{number}",
            ["region"] = $"region-{number}",
            ["operator"] = $"operator-{number}",
            ["address"] = $"https://node-{number}.example:8443",
        };

    /// <summary>Returns a file with changed fields.</summary>
    /// <param name="file">The file. It is changed, too.</param>
    /// <param name="changes">Values by path, such as <c>nodes/1/region</c>. Null removes the field.</param>
    internal static string With(this JsonNode file, string changes)
    {
        foreach ((string path, JsonNode? value) in JsonNode.Parse(changes)!.AsObject())
        {
            string[] steps = path.Split('/');
            JsonNode parent = steps[..^1].Aggregate(file, (node, step) => node is JsonArray list ? list[Index(step)]! : node[step]!);
            if (parent is JsonArray nodes)
            {
                nodes[Index(steps[^1])] = value?.DeepClone();
            }
            else if (value is null)
            {
                parent.AsObject().Remove(steps[^1]);
            }
            else
            {
                parent[steps[^1]] = value.DeepClone();
            }
        }

        return file.ToJsonString();
    }

    private static int Index(string step) => int.Parse(step, CultureInfo.InvariantCulture);
}
