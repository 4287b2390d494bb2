using System.Security.Cryptography;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.Files;

/// <summary>The JSON of a set file that is joined from cards, with or without a present set. Touches no file.</summary>
internal static class SetFileBuilder
{
    /// <summary>Joins them, and checks every rule that does not need the files.</summary>
    /// <param name="present">The present set file; null for a new set.</param>
    /// <param name="cards">A card replaces the entry of the same node in the present set.</param>
    /// <param name="options">The options of <c>custody set make</c>.</param>
    /// <exception cref="CommandFailedException">They make no set that is fit for use.</exception>
    internal static JsonObject Join(JsonObject? present, ImmutableArray<NodeCard> cards, SetOptions options)
    {
        JsonObject set = present?.DeepClone().AsObject() ?? [];
        List<JsonObject> nodes = [.. (set["nodes"]?.AsArray() ?? []).Select(node => node!.DeepClone().AsObject())];
        AddCards(nodes, cards);
        Retire(nodes, options.Retired.Except(options.Gone));
        CallGone(nodes, options.Gone);
        int count = nodes.Count(node => !IsRetired(node));
        if (count < 2 && !options.AllowOneNode)
        {
            throw CommandFailedException.Usage(
                "a set of one node protects nobody: its operator could guess secrets alone, and its loss would lose every key",
                "name the cards of two nodes or more"
            );
        }

        set["set_id"] = IdOf(set, cards, options);
        SetThreshold(set, options.Threshold, count);
        if (options.AllowSharedRegions)
        {
            set["allow_shared_regions"] = true;
        }

        if (options.AllowDominantOperator)
        {
            set["allow_dominant_operator"] = true;
        }

        // Removed first, so that the nodes stand last.
        set.Remove("nodes");
        set["nodes"] = new JsonArray([.. nodes]);
        return set;
    }

    /// <summary>Says how many nodes a recovery needs, and how many may be lost.</summary>
    /// <param name="setting">The option or field that sets the threshold.</param>
    internal static string Promise(CustodianSet set, string setting) =>
        set.Participants.Length is var nodes && nodes == set.Threshold
            ? $"all {nodes} nodes are needed to give a key back, so none may be lost; one more node would change that"
            : $"any {set.Threshold} of {nodes} nodes give a key back, so {nodes - set.Threshold} may be lost ({setting} changes that)";

    /// <summary>Refuses names that differ only in how they are written. The set's other rules are checked when it is parsed.</summary>
    /// <exception cref="CommandFailedException">There are such names.</exception>
    internal static void RequireOneSpelling(CustodianSet set)
    {
        if (!set.NameVariants.IsEmpty)
        {
            throw CommandFailedException.Usage(
                string.Join("; ", set.NameVariants),
                "write the same operator or region in the same way on every card; make one of these cards again"
            );
        }
    }

    private static string IdOf(JsonObject set, ImmutableArray<NodeCard> cards, SetOptions options)
    {
        string? id = (string?)set["set_id"] ?? options.SetId;
        if (id is null)
        {
            string[] common = [.. cards.Select(card => card.Sets.AsEnumerable()).Aggregate((some, others) => some.Intersect(others))];
            id = common.Length == 1 ? common[0] : throw NoCommonId(common);
        }

        return cards.FirstOrDefault(card => !card.Sets.Contains(id)) is { } other
            ? throw CommandFailedException.Usage(
                $"{other.NodeId} does not serve the set {id}, only {string.Join(", ", other.Sets)}",
                $"its operator adds \"{id}\" to the node's setting 'sets', restarts it and makes the card again"
            )
            : id;
    }

    private static CommandFailedException NoCommonId(string[] common) =>
        common.Length == 0
            ? CommandFailedException.Usage(
                "the nodes have no set in common",
                "agree on one set_id; every operator adds it to the node's setting 'sets' and makes the card again"
            )
            : CommandFailedException.Usage($"the nodes have several sets in common: {string.Join(", ", common)}", "name one with --set-id");

    private static void AddCards(List<JsonObject> nodes, ImmutableArray<NodeCard> cards)
    {
        int present = nodes.Count;
        foreach (NodeCard card in cards)
        {
            JsonObject entry = card.Entry.DeepClone().AsObject();
            if (card.Authorities is not null)
            {
                entry["ca_file"] = card.AuthoritiesFile;
            }

            int place = nodes.FindIndex(0, present, node => (string?)node["node_id"] == card.NodeId);
            if (place < 0)
            {
                nodes.Add(entry);
            }
            else
            {
                nodes[place] = entry;
            }
        }
    }

    private static void Retire(List<JsonObject> nodes, IEnumerable<string> retired)
    {
        foreach (string name in retired)
        {
            JsonObject node = nodes.Find(node => (string?)node["node_id"] == name)
                ?? throw CommandFailedException.Usage($"there is no node {name} to retire", "--retire names a node_id of the set");
            if (new NodeDraft { Retired = IsRetired(node), Address = new Uri((string)node["address"]!) }.IsGone)
            {
                throw CommandFailedException.Usage(
                    $"{name} is gone, so it cannot retire without its card",
                    "if it still runs, add its card"
                );
            }

            node["retired"] = true;
        }
    }

    /// <summary>Writes entries for <see cref="NodeDraft.IsGone"/>. Not every node_id is a host name, but its hash is.</summary>
    private static void CallGone(List<JsonObject> nodes, ImmutableArray<string> gone)
    {
        foreach (string name in gone)
        {
            JsonObject? node = nodes.Find(node => (string?)node["node_id"] == name);
            if (node is null)
            {
                node = new JsonObject
                {
                    ["node_id"] = name,
                    ["region"] = "unknown",
                    ["operator"] = "unknown",
                };
                nodes.Add(node);
            }

            node["address"] = $"https://gone-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)))[..16]}.invalid:443";
            node["retired"] = true;
            node.Remove("spki_sha256");
            node.Remove("ca_file");
        }
    }

    private static bool IsRetired(JsonObject node) => node["retired"] is JsonValue value && value.TryGetValue(out bool retired) && retired;

    /// <summary>
    /// The smallest majority unless the person or the present set says otherwise. Records with the present threshold stay readable.
    /// </summary>
    private static void SetThreshold(JsonObject set, int? given, int count)
    {
        int? present = (int?)set["threshold"];
        int threshold = given ?? (present is { } t && t <= count && 2 * t > count ? t : (count / 2) + 1);
        int? lowest = (int?)set["min_threshold"] ?? present;
        set["threshold"] = threshold;
        if (lowest is { } former && (former != threshold || set.ContainsKey("min_threshold")))
        {
            set["min_threshold"] = Math.Min(former, threshold);
        }
    }
}
