using Custodian.Client.Sheets;

namespace Custodian.Client;

/// <summary>
/// A recovery sheet as its owner sees it (sheets.md section 7). A report from one node is enough for a claim or an opening. Times are by
/// the nodes' clocks.
/// </summary>
public sealed class SheetSummary
{
    private readonly ShownSheet _shown;

    /// <param name="shown">The sheet or its tombstone at any of its nodes.</param>
    internal SheetSummary(ShownSheet shown) => _shown = shown;

    /// <summary>The number on the page, 1..9. A later sheet may get it again.</summary>
    public int Number => Set.SheetNumber;

    /// <summary>The sheet's record. No other sheet has it.</summary>
    public RecordId Record => _shown.Record;

    /// <summary>Open or waiting if one node says so. Stopped only if all its nodes say so, answer without it, or are gone.</summary>
    public SheetState State { get; internal init; }

    /// <summary>Its label, such as "For Erik"; null if it has none, if it is deleted, or if the caller did not give its key.</summary>
    public string? SheetLabel { get; private set; }

    /// <summary>Who it is for; null if it is deleted.</summary>
    public SheetKind? Kind => (SheetKind?)Header?.Sheet!.Kind;

    /// <summary>The time from a claim until it opens; null if it is deleted.</summary>
    public TimeSpan? Wait => Header?.Sheet!.Wait;

    /// <summary>When it was made, by the clock of that device; null if it is deleted.</summary>
    public DateTimeOffset? Created => Header is null ? null : UnixTime.FromMs(Header.CreatedUnixMs);

    /// <summary>When the first node got the claim; null unless it is waiting or open.</summary>
    public DateTimeOffset? Claimed { get; internal init; }

    /// <summary>The earliest time at which it opens; null unless it is waiting.</summary>
    public DateTimeOffset? Opens { get; internal init; }

    /// <summary>When the last node closes it again; null unless it is open.</summary>
    public DateTimeOffset? Closes { get; internal init; }

    /// <summary>
    /// When somebody last opened it after a wait; null if nobody did. Unless that was the owner, somebody else has the key.
    /// </summary>
    public DateTimeOffset? OpenedByHolder { get; internal init; }

    /// <summary>When somebody last opened it at once, with the code and the owner's login; null if nobody did.</summary>
    public DateTimeOffset? OpenedByLogin { get; internal init; }

    /// <summary>Its state at each node that has it.</summary>
    public IReadOnlyDictionary<NodeId, SheetState> AtNodes { get; internal init; } = ImmutableDictionary<NodeId, SheetState>.Empty;

    /// <summary>Its nodes that answered without it.</summary>
    public ImmutableArray<NodeId> MissingAt { get; internal init; } = [];

    /// <summary>Its nodes that gave no usable answer. Gone and unknown nodes are not listed.</summary>
    public ImmutableArray<NodeId> Silent { get; internal init; } = [];

    /// <summary>Its nodes that the set file does not name. The file may be older than the sheet.</summary>
    public ImmutableArray<NodeId> UnknownNodes { get; internal init; } = [];

    /// <summary>Whether only some nodes have stopped it, or some lack it. Stop, resume or delete it again.</summary>
    public bool NodesDisagree => !MissingAt.IsEmpty || AtNodes.Values.DistinctBy(state => state == SheetState.Stopped).Count() > 1;

    /// <summary>Its nodes that may still give their share: those that do not show it stopped, and silent and unknown ones.</summary>
    public ImmutableArray<NodeId> NotStoppedAt =>
        [.. AtNodes.Where(at => at.Value != SheetState.Stopped).Select(at => at.Key).Concat(Silent).Concat(UnknownNodes).Order()];

    /// <summary>Whether so many nodes have stopped it that it opens only if one of them cheats.</summary>
    public bool IsStoppedInEffect => AtNodes.Values.Contains(SheetState.Stopped) && NotStoppedAt.Length < Header?.Threshold;

    /// <summary>
    /// Whether a threshold of its nodes have deleted it, so that it opens only if one of them cheats. The other members describe its
    /// remains at nodes that missed the deletion. Warn of no claim then.
    /// </summary>
    public bool IsDeletedInEffect { get; internal init; }

    /// <summary>How many more custodians it can lose. Silent and unknown ones count as having it. Null if it is deleted.</summary>
    public int? Margin { get; internal init; }

    /// <summary>Whether its <see cref="Margin"/> is below 0. The page does not work.</summary>
    public bool CannotBeHeld => Margin < 0;

    /// <summary>
    /// Whether one of its nodes is retired or gone, or one lacks it and its <see cref="Margin"/> is at most 1. Offer the owner a new sheet
    /// of its <see cref="Kind"/>, <see cref="Wait"/> and <see cref="SheetLabel"/>.
    /// </summary>
    public bool ShouldBeReplaced { get; internal init; }

    /// <summary>
    /// If it should be replaced: the number of the later sheet of its key, kind, wait and label that is in order. Null if none or several
    /// match. That sheet may still be for somebody else, so delete this one only when the owner says so.
    /// </summary>
    public int? Successor { get; internal set; }

    /// <summary>
    /// Whether it keeps the key that the caller gave; null if the caller gave none. A sheet of another key may be the only way to that
    /// key, so never stop it unasked.
    /// </summary>
    public bool? HoldsKey { get; internal init; }

    /// <summary>The <c>.sheet-N</c> name of its account.</summary>
    internal SetId Set => _shown.Set;

    /// <summary>Null if it is deleted.</summary>
    internal Header? Header => _shown.Header;

    /// <summary>The public half of its pass; empty if it is deleted.</summary>
    internal ReadOnlyMemory<byte> PassPublicKey => Header?.Sheet!.PassPublicKey ?? default;

    /// <summary>Whether it holds the key, and so many nodes show it and not as stopped that the vault should have its pass.</summary>
    internal bool DeservesPass { get; init; }

    /// <summary>Whether it may give the key to a holder, who then needs its pass. Too few nodes may show it to add that pass.</summary>
    internal bool NeedsPass { get; init; }

    /// <summary>Whether nobody can open it, even if its gone nodes come back. False if it names an unknown node.</summary>
    internal bool IsRemnant { get; init; }

    /// <summary>Whether it keeps this key. Asks no node.</summary>
    internal bool Holds(ReadOnlySpan<byte> key) => SheetKeys.IsKeptIn(key, _shown);

    /// <summary>Sets <see cref="SheetLabel"/>, if the sheet holds this key.</summary>
    internal void ReadLabel(ReadOnlySpan<byte> key) =>
        SheetLabel = HoldsKey == true && Header is not null ? SheetLabels.Read(Header.Kdf.Salt.AsSpan(), key, Record) : null;
}
