namespace Custodian.Client;

/// <summary>
/// A recovery sheet as its holder sees it (sheets.md section 7). Threshold nodes vouch for it. Times are by their clocks.
/// </summary>
public sealed class SheetStanding
{
    internal SheetStanding(Header header) => Header = header;

    /// <inheritdoc cref="SheetSummary.Number"/>
    public int Number => Header.SetId.SheetNumber;

    /// <summary>Who it is for.</summary>
    public SheetKind Kind => (SheetKind)Header.Sheet!.Kind;

    /// <summary>The time from a claim until it opens.</summary>
    public TimeSpan Wait => Header.Sheet!.Wait;

    /// <summary>When it was made, by the clock of that device.</summary>
    public DateTimeOffset Created => UnixTime.FromMs(Header.CreatedUnixMs);

    /// <summary>
    /// Open or waiting if threshold nodes say so. Stopped if too few nodes are left that have not stopped it. Never deleted.
    /// </summary>
    public SheetState State { get; internal init; }

    /// <summary>The earliest time at which enough nodes have opened it; null unless it is waiting.</summary>
    public DateTimeOffset? Opens { get; internal init; }

    /// <summary>When too few nodes keep it open; null unless it is open.</summary>
    public DateTimeOffset? Closes { get; internal init; }

    /// <summary>Whether the holder has given a login, and that login has made the sheet.</summary>
    public bool IsOwn { get; internal init; }

    /// <summary>Whether enough nodes would give the key now: it is open, or it is for this login's drawer and not stopped.</summary>
    public bool CanOpen => Willing.Length >= Header.Threshold;

    /// <summary>
    /// Its nodes at which no wait runs, or that are silent. Another claim starts the wait there, so that they can stand in for nodes that
    /// fail.
    /// </summary>
    public ImmutableArray<NodeId> Unclaimed { get; internal init; } = [];

    /// <summary>Its nodes that gave no usable answer, or that the set file does not name. Gone ones are left out.</summary>
    public ImmutableArray<NodeId> Silent { get; internal init; } = [];

    /// <summary>How many more custodians it can lose. The <see cref="Silent"/> ones count as having it.</summary>
    public int Margin { get; internal init; }

    /// <summary>Its state at each node that has it.</summary>
    public IReadOnlyDictionary<NodeId, SheetState> AtNodes { get; internal init; } = ImmutableDictionary<NodeId, SheetState>.Empty;

    /// <summary>How each node fared.</summary>
    public IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; internal init; } = CustodyException.NoNodes;

    internal Header Header { get; }

    /// <summary>Whether the login opens it, and no token.</summary>
    internal bool OpensByLogin => IsOwn && Kind == SheetKind.Drawer;

    /// <summary>The nodes that would answer an Evaluate.</summary>
    internal ImmutableArray<NodeId> Willing =>
        [.. NodesThatShow(state => OpensByLogin ? state != SheetState.Stopped : state == SheetState.Open)];

    /// <summary>The nodes that get a Claim.</summary>
    internal ImmutableArray<NodeId> ToClaim => State == SheetState.Stopped ? [] : [.. NodesThatShow(state => state == SheetState.Idle)];

    internal IEnumerable<NodeId> NodesThatShow(Func<SheetState, bool> isWanted) =>
        AtNodes.Where(node => isWanted(node.Value)).Select(node => node.Key).Order();
}
