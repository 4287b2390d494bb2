namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A set of a deployment, joined from its cards and from the set that people use now. Touches no file.</summary>
/// <param name="Cards">A card for each node of the set, also for retired nodes.</param>
internal sealed record MadeSet(CustodianSet Set, JsonObject Json, ImmutableArray<Card> Cards)
{
    /// <summary>The content of each <c>ca_file</c>, by its name.</summary>
    internal IEnumerable<KeyValuePair<string, string>> Authorities => AuthoritiesOf(Cards);

    /// <inheritdoc cref="SetFileBuilder.Promise"/>
    internal string Promise => SetFileBuilder.Promise(Set, "set.threshold");

    /// <exception cref="CommandFailedException">The cards make no good set, or one that would cost people their keys.</exception>
    internal static MadeSet Of(SetDescription wanted, FormerSet? former, List<Warning> warnings)
    {
        ImmutableArray<Card> cards = former is null ? wanted.Cards : Continue(wanted, former, warnings);
        if (wanted.Options.Retired.Except(cards.Select(card => card.Node.NodeId)).FirstOrDefault() is { } unknown)
        {
            throw wanted.Settings.Wrong("retired", $"a list of nodes of the set, and {unknown} is none");
        }

        MadeSet made = Join(wanted, former, cards);
        if (former is not null && SetFileBuilder.HasTooManyNewNodes(former.Set, made.Set))
        {
            warnings.Add(new Warning(SetFileBuilder.TooManyNewNodes, SetFileBuilder.AddFewerNodes));
        }

        return made;
    }

    /// <summary>The cards, and those of the former nodes that stay without one. A node leaves in two steps: it retires, and then goes.</summary>
    private static ImmutableArray<Card> Continue(SetDescription wanted, FormerSet former, List<Warning> warnings)
    {
        if (wanted.Options.SetId is { } id && id != former.Set.Id.Value)
        {
            throw wanted.Settings.Wrong(
                "set_id",
                $"{former.Set.Id}: under another name, everybody has an empty account",
                ChangeRules.StartAgain
            );
        }

        List<Card> cards = [.. wanted.Cards];
        string retired = $"{wanted.Settings.Prefix}retired";
        foreach (
            (CustodianNode node, Card card) in former
                .Set.Nodes.Zip(former.Cards)
                .Where(n => wanted.Cards.All(c => c.Node.NodeId != n.First.Id.Value))
        )
        {
            if (wanted.Options.Retired.Contains(node.Id.Value))
            {
                cards.Add(card);
            }
            else if (node.Retired && !former.IsAdopted)
            {
                warnings.Add(
                    new Warning(
                        $"the retired node {node.Id} has left the set, so clients cannot read records that still name it",
                        $"if custodian status shows records there, put its card into nodes and its name into {retired}, and run this again"
                    )
                );
            }
            else
            {
                throw wanted.Owner.Wrong(
                    "nodes",
                    $"a list with the card of {node.Id}, which keeps parts of people's keys",
                    $"to take the node out, first name it in {retired}; {ChangeRules.StartAgain}"
                );
            }
        }

        return [.. cards];
    }

    private static MadeSet Join(SetDescription wanted, FormerSet? former, ImmutableArray<Card> cards)
    {
        // The description alone says which nodes there are, and what is allowed.
        JsonObject? present = former is null ? null : new Section("", "", former.Json).Copy("set_id", "threshold", "min_threshold");
        string where = $"{wanted.Owner.File}: {wanted.Owner.Prefix}nodes cannot form a set";
        try
        {
            JsonObject json = SetFileBuilder.Join(present, [.. cards.Select(card => card.Node)], wanted.Options);
            var authorities = AuthoritiesOf(cards).ToDictionary();
            var set = CustodianSet.ParseEmbedded(json.ToJsonString(), name => authorities[name]);
            SetFileBuilder.RequireOneSpelling(set);
            return new MadeSet(set, json, cards);
        }
        catch (CommandFailedException refusal)
        {
            string? hint = refusal.Hint?.Replace("--set-id", $"{wanted.Settings.Prefix}set_id", StringComparison.Ordinal);
            throw CommandFailedException.Usage($"{where}: {refusal.Message}", hint);
        }
        catch (CustodianSetException wrong)
        {
            throw CommandFailedException.Usage(
                $"{where}: {string.Join("; ", wrong.Mistakes)}",
                "nodes[0] is the first card; set.allow_shared_regions and set.allow_dominant_operator allow more, see docs/operators/deployment.md"
            );
        }
    }

    private static IEnumerable<KeyValuePair<string, string>> AuthoritiesOf(IEnumerable<Card> cards) =>
        cards
            .Select(card => card.Node)
            .Where(node => node.Authorities is not null)
            .Select(node => KeyValuePair.Create(node.AuthoritiesFile, node.Authorities!));
}
