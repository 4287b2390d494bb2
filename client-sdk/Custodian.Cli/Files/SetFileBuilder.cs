namespace Custodian.Cli.Files;

/// <summary>The JSON of a set file that is joined from cards, with or without a present set. Touches no file.</summary>
internal static class SetFileBuilder
{
    /// <summary>The warning for <see cref="HasTooManyNewNodes"/>.</summary>
    internal const string TooManyNewNodes =
        "too many nodes are new at once: somebody with the login of a user could enrol another key at these nodes alone, and apps could "
        + "take it for the user's";

    /// <summary>The hint of that warning.</summary>
    internal const string AddFewerNodes = "add fewer nodes, and let all users run custody renew before you add more";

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
        Retire(nodes, options.Retired);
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

    /// <summary>
    /// Whether a key that is at the new nodes alone could win over that of a user who has not renewed: "Open cases" in protocol.md.
    /// </summary>
    internal static bool HasTooManyNewNodes(CustodianSet former, CustodianSet set)
    {
        int added = set.Participants.Count(node => former.Nodes.All(known => known.Id != node.Id));

        // A record at fewer nodes than the threshold counts no more than any other such record.
        bool isUserCredible = former.Participants.Length >= set.Threshold;
        return added >= (isUserCredible ? set.Threshold : set.MinThreshold);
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

    private static void Retire(List<JsonObject> nodes, ImmutableArray<string> retired)
    {
        foreach (string name in retired)
        {
            JsonObject node = nodes.Find(node => (string?)node["node_id"] == name)
                ?? throw CommandFailedException.Usage($"there is no node {name} to retire", "--retire names a node_id of the set");
            node["retired"] = true;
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
