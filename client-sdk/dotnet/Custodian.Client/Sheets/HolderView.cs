namespace Custodian.Client.Sheets;

/// <summary>The holder's rules of sheets.md section 7, over the nodes' answers to Describe. Pure.</summary>
/// <param name="Set">The set.</param>
/// <param name="Answers">What each node shows under the holder's claim key. All other nodes are silent.</param>
/// <param name="Outcomes">How each node fared.</param>
/// <param name="Login">The account that the holder's login has under the sheet's name; null without a login.</param>
internal sealed record HolderView(
    CustodianSet Set,
    ImmutableDictionary<NodeId, ImmutableArray<ShownSheet>> Answers,
    ImmutableDictionary<NodeId, NodeOutcome> Outcomes,
    AccountId? Login
)
{
    internal static NodeOutcome UnknownNode { get; } =
        new(NodeCondition.OutdatedSet, "is not in this client's set, which may be out of date");

    private IEnumerable<ShownSheet> Shown => Set.Nodes.SelectMany(node => Answers.GetValueOrDefault(node.Id, []));

    /// <summary>The sheet; null if no header has its threshold of nodes.</summary>
    internal SheetStanding? Find() =>
        ShownSheet.ByHeader(Shown).Where(same => same.Length >= same[0].Header!.Threshold).MaxBy(same => same.Length) is { } held
            ? Judge(held[0].Header!, held)
            : null;

    /// <summary>Says why <see cref="Find"/> gives no sheet.</summary>
    internal CustodyException ExplainAbsence()
    {
        if (Answers.Values.Count(shown => shown.Any(s => s.Header is null)) >= Set.MinThreshold)
        {
            return new SheetDeletedException(Outcomes);
        }

        // A liar may show a false header while the nodes with the true one are silent. The holder must not throw that page away.
        bool silentCouldHoldIt = Set.Nodes.Length - Answers.Count >= Set.MinThreshold;
        ShownSheet[][] sheets = [.. ShownSheet.ByHeader(Shown)];
        if (silentCouldHoldIt || sheets.Any(same => MarginOf(same) >= 0))
        {
            ShownSheet[]? nearest = sheets.MaxBy(same => same.Length);
            var outcomes = Outcomes.SetItems(Shown.SelectMany(s => s.UnknownIn(Set)).Select(n => KeyValuePair.Create(n, UnknownNode)));
            return ExplainShortage(nearest?[0].Header!.Threshold ?? Set.MinThreshold, nearest?.Length ?? 0, outcomes);
        }

        return Shown.Any(s => s.Participants.Any(Set.IsGone)) ? new SheetWornOutException(Outcomes) : new UnknownSheetException(Outcomes);
    }

    /// <summary>Says why too few nodes would answer an Evaluate.</summary>
    internal static CustodyException ExplainClosed(SheetStanding sheet) =>
        sheet switch
        {
            { State: SheetState.Stopped } => new SheetStoppedException(sheet.Nodes),
            { OpensByLogin: true } => ExplainShortage(sheet.Header.Threshold, sheet.Willing.Length, sheet.Nodes),
            { Opens: { } opens } => new SheetWaitingException(opens, sheet.Nodes),
            _ => new SheetNotClaimedException(sheet.Nodes),
        };

    /// <summary>
    /// Blames the device's clock if the nodes that complain of it would have been enough, and are more than those that took it.
    /// </summary>
    internal static CustodyException ExplainShortage(int needed, int done, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
    {
        TimeSpan[] ahead = [.. nodes.Values.Select(node => node.Refusal?.ClockAhead).OfType<TimeSpan>().Order()];
        return ahead.Length > done && done + ahead.Length >= needed
            ? new WrongClockException(ahead[ahead.Length / 2], nodes)
            : new TooFewNodesException(needed, done, nodes);
    }

    /// <summary>The same view after a node has answered a Claim with this state.</summary>
    internal HolderView With(NodeId node, Protocol.Wire.SheetStatus status) =>
        this with
        {
            Answers = Answers.SetItem(node, [.. Answers[node].Select(s => s.Header is null ? s : s with { Status = status })]),
        };

    private NodeId[] SilentIn(ShownSheet sheet) => [.. sheet.Participants.Where(node => !Answers.ContainsKey(node) && !Set.IsGone(node))];

    private int MarginOf(ShownSheet[] same) => same.Length + SilentIn(same[0]).Length - same[0].Header!.Threshold;

    private SheetStanding Judge(Header header, ShownSheet[] held)
    {
        int t = header.Threshold;
        DateTimeOffset[] closes = [.. held.Where(s => s.State == SheetState.Open).Select(s => s.Until).OrderDescending()];
        DateTimeOffset[] opens = [.. held.Where(s => s.State == SheetState.Waiting).Select(s => s.Until).Order()];
        NodeId[] silent = SilentIn(held[0]);
        SheetState state =
            closes.Length >= t ? SheetState.Open
            : closes.Length + opens.Length >= t ? SheetState.Waiting
            : held.Count(s => s.State != SheetState.Stopped) + silent.Length < t ? SheetState.Stopped
            : SheetState.Idle;
        IEnumerable<NodeId> idle = held.Where(s => s.State == SheetState.Idle).Select(s => s.Node);
        return new SheetStanding(header)
        {
            State = state,
            Opens = state == SheetState.Waiting ? opens[t - closes.Length - 1] : null,
            Closes = state == SheetState.Open ? closes[t - 1] : null,
            IsOwn = Login == header.AccountId,
            Unclaimed = [.. Set.Nodes.Select(node => node.Id).Intersect(idle.Concat(silent))],
            Silent = [.. silent],
            Margin = MarginOf(held),
            AtNodes = held.ToImmutableDictionary(s => s.Node, s => s.State),
            Nodes = Outcomes,
        };
    }
}
