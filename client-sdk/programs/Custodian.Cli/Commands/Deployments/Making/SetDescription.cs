namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A set as <c>deployment.json</c> describes it: that of the custodians, or that of the app's own service.</summary>
/// <param name="Settings">The object with <c>set_id</c>, <c>retired</c> and <c>gone</c>, for messages.</param>
/// <param name="Owner">The object with <c>nodes</c>, for messages.</param>
internal sealed record SetDescription(Section Settings, Section Owner, ImmutableArray<Card> Cards, SetOptions Options)
{
    /// <param name="read">Gives the text of a card.</param>
    internal static SetDescription Read(Section settings, Section owner, Func<string, string> read)
    {
        SetOptions options = new()
        {
            SetId = settings.Text("set_id", "the name of a set that all its nodes serve"),
            Threshold = settings.Number("threshold", 1, Limits.MaxParticipants),
            Retired = settings.Texts("retired", "a node_id"),
            Gone = settings.Texts("gone", "a node_id", name => NodeId.TryParse(name, out _)),
            AllowSharedRegions = settings.Flag("allow_shared_regions"),
            AllowDominantOperator = settings.Flag("allow_dominant_operator"),
        };
        ImmutableArray<Card> cards =
        [
            .. owner.Texts("nodes", "the file of a node's card").Select(owner.PathOf).Select(file => Card.Parse(file, read(file))),
        ];
        return cards.IsEmpty ? throw owner.Wrong("nodes", "a list with the file of each node's card")
            : cards.CountBy(card => card.Node.NodeId).FirstOrDefault(count => count.Value > 1).Key is { } twice
                ? throw owner.Wrong("nodes", $"a list with only one card of {twice}")
            : new SetDescription(settings, owner, cards, options);
    }
}
