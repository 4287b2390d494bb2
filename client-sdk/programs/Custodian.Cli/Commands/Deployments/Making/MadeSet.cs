using Custodian.Protocol.Sets;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A set of a deployment, joined from its cards and from the set that people use now. Touches no file.</summary>
/// <param name="Cards">A card for each present or retired node.</param>
internal sealed record MadeSet(CustodianSet Set, JsonObject Json, ImmutableArray<Card> Cards)
{
    /// <summary>The content of each <c>ca_file</c>, by its name.</summary>
    internal IEnumerable<KeyValuePair<string, string>> Authorities => AuthoritiesOf(Cards);

    /// <inheritdoc cref="SetFileBuilder.Promise"/>
    internal string Promise => SetFileBuilder.Promise(Set, "set.threshold");

    /// <exception cref="CommandFailedException">The cards make no good set, or one that would cost people their keys.</exception>
    internal static MadeSet Of(SetDescription wanted, FormerSet? former, List<Warning> warnings)
    {
        SetDescription whole = former is null ? wanted : Continue(wanted, former, warnings);
        IEnumerable<string> listed = whole.Cards.Select(card => card.Node.NodeId).Concat(whole.Options.Gone);
        if (whole.Options.Retired.Except(listed).FirstOrDefault() is { } unknown)
        {
            throw wanted.Settings.Wrong("retired", $"a list of nodes of the set, and {unknown} is none");
        }

        MadeSet made = Join(whole, former);
        warnings.AddRange(former is null ? [] : SetWarnings.Of(former.Set.ToDraft(), made.Set.ToDraft()));
        return made;
    }

    /// <summary>Adds the former nodes that have no card in the description. No name leaves a set: old records have it.</summary>
    private static SetDescription Continue(SetDescription wanted, FormerSet former, List<Warning> warnings)
    {
        if (wanted.Options.SetId is { } id && id != former.Set.Id.Value)
        {
            throw wanted.Settings.Wrong(
                "set_id",
                $"{former.Set.Id}: under another name, everybody has an empty account",
                ChangeRules.StartAgain
            );
        }

        Card[] kept = [.. former.Cards.ExceptBy(wanted.Cards.Select(card => card.Node.NodeId), card => card.Node.NodeId)];
        string[] unnamed = [.. kept.Select(card => card.Node.NodeId).Except(wanted.Options.Retired).Except(wanted.Options.Gone)];
        (string retired, string gone) = ($"{wanted.Settings.Prefix}retired", $"{wanted.Settings.Prefix}gone");
        foreach (CustodianNode node in former.Set.Nodes.Where(node => unnamed.Contains(node.Id.Value)))
        {
            if (!node.Retired || former.IsAdopted)
            {
                throw wanted.Owner.Wrong(
                    "nodes",
                    $"a list with the card of {node.Id}, which keeps parts of people's keys",
                    $"if the node leaves, name it in {retired}, or in {gone} if it has closed; {ChangeRules.StartAgain}"
                );
            }

            warnings.Add(
                new Warning(
                    $"the retired node {node.Id} is not in the description, so it is gone now, and no client asks it",
                    $"if it still runs, put its card into nodes and its name into {retired}, and run this again"
                )
            );
        }

        return wanted with
        {
            Cards = [.. wanted.Cards, .. kept],
            Options = wanted.Options with { Gone = [.. wanted.Options.Gone, .. unnamed] },
        };
    }

    private static MadeSet Join(SetDescription wanted, FormerSet? former)
    {
        // The description alone says which nodes there are, and what is allowed.
        JsonObject? present = former is null ? null : new Section("", "", former.Json).Copy("set_id", "threshold", "min_threshold");
        string where = $"{wanted.Owner.File}: {wanted.Owner.Prefix}nodes cannot form a set";
        try
        {
            JsonObject json = SetFileBuilder.Join(present, [.. wanted.Cards.Select(card => card.Node)], wanted.Options);
            ImmutableArray<Card> cards = [.. wanted.Cards.Where(card => !wanted.Options.Gone.Contains(card.Node.NodeId))];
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
