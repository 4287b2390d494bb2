using Google.Protobuf;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Sheets;

/// <summary>A sheet or its tombstone, as one node shows it.</summary>
/// <param name="Node">The node.</param>
/// <param name="Set">The <c>.sheet-N</c> name of its account.</param>
/// <param name="Record">Its record.</param>
/// <param name="Header">Its header; null for a tombstone.</param>
/// <param name="Status">Its state and times. A live sheet has a known state.</param>
internal sealed record ShownSheet(NodeId Node, SetId Set, RecordId Record, Header? Header, Wire.SheetStatus Status)
{
    internal SheetState State => Header is null ? SheetState.Deleted : (SheetState)Status.State;

    internal ByteString Commitment => Header is null ? Status.Commitment : ByteString.CopyFrom(Header.Commitment.Span);

    internal DateTimeOffset Until => UnixTime.FromMs(Status.UntilUnixMs);

    internal bool WasEvaluated => Status.TokenEvaluatedUnixMs > 0 || Status.LoginEvaluatedUnixMs > 0;

    /// <summary>None for a tombstone.</summary>
    internal IEnumerable<NodeId> Participants => (Header?.Participants ?? []).Select(participant => participant.Node);

    /// <summary>The participants that the set file does not name. It may be older than the sheet, so they may hold it.</summary>
    internal ImmutableArray<NodeId> UnknownIn(CustodianSet set) => [.. Participants.Except(set.Listed.Select(node => node.Id))];

    /// <summary>Groups the live ones by their header, in the order in which they come.</summary>
    internal static IEnumerable<ShownSheet[]> ByHeader(IEnumerable<ShownSheet> shown) =>
        shown.Where(s => s.Header is not null).GroupBy(s => ByteString.CopyFrom(s.Header!.Hash.Span), (_, same) => same.ToArray());
}

/// <summary>One <c>.sheet-N</c> account, as one node shows it.</summary>
/// <param name="Set">Its name.</param>
/// <param name="Shown">Its tombstones, and its live sheet unless the client refuses that header.</param>
/// <param name="Refusal">Why the client refuses the header of its live sheet; null if it does not.</param>
/// <param name="HighestClaim">The highest generation that the node claims for it.</param>
internal sealed record SheetAccount(SetId Set, ImmutableArray<ShownSheet> Shown, string? Refusal, ulong HighestClaim)
{
    /// <summary>The record_id that the node gives beside a refused header. A node need not give one.</summary>
    internal RecordId? RefusedRecord { get; init; }

    internal bool IsTaken => Refusal is not null || Shown.Any(s => s.Header is not null);
}

/// <summary>One node's answer to Sheets.</summary>
/// <param name="Accounts">The accounts that have a record or a tombstone.</param>
/// <param name="ShortestWait">The shortest wait that it takes.</param>
internal sealed record NodeSheets(ImmutableArray<SheetAccount> Accounts, TimeSpan ShortestWait);
