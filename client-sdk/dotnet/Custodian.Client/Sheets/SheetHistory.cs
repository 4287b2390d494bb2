namespace Custodian.Client;

/// <summary>The kinds of events of a recovery sheet. Each has the number of its event in the audit log.</summary>
public enum SheetEventKind
{
    /// <summary>The sheet was stored.</summary>
    Made = 1,

    /// <summary>Somebody started the wait.</summary>
    Claimed = 14,

    /// <summary>Somebody got the key after the wait.</summary>
    OpenedByHolder = 16,

    /// <summary>Somebody got the key at once, with the code and the owner's login.</summary>
    OpenedByLogin = 17,

    /// <summary>The login stopped the sheet.</summary>
    Stopped = 18,

    /// <summary>The login resumed the sheet.</summary>
    Resumed = 19,

    /// <summary>The sheet was deleted with its key.</summary>
    Deleted = 8,

    /// <summary>The node's operator destroyed the sheet.</summary>
    DestroyedByOperator = 10,
}

/// <summary>An event of one sheet, as one or more nodes report it.</summary>
/// <param name="Time">The earliest time that a node reports.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Number">The sheet's number. A later sheet may get it again.</param>
/// <param name="Record">The sheet's record. No other sheet has it.</param>
/// <param name="Nodes">The nodes that report it.</param>
public sealed record SheetEvent(DateTimeOffset Time, SheetEventKind Kind, int Number, RecordId Record, ImmutableArray<NodeId> Nodes);

/// <summary>The events of a user's recovery sheets, from the audit logs of the nodes (sheets.md section 7).</summary>
public sealed class SheetHistory
{
    /// <inheritdoc cref="AccountHistory.Events"/>
    public required ImmutableArray<SheetEvent> Events { get; init; }

    /// <inheritdoc cref="AccountHistory.Nodes"/>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>The nodes in <see cref="CustodianClientOptions.LogKeys"/> that have signed the log of each number in use.</summary>
    public required ImmutableArray<NodeId> SignedBy { get; init; }

    /// <inheritdoc cref="AccountHistory.CutOff"/>
    public required ImmutableArray<NodeId> CutOff { get; init; }
}
