namespace Custodian.Client;

/// <summary>The result of stopping, resuming or deleting a recovery sheet.</summary>
public sealed class SheetChange
{
    internal SheetChange(int number, RecordId record, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
    {
        (Number, Record, Nodes) = (number, record, nodes);
        Missing = [.. nodes.Where(node => node.Value.Condition != NodeCondition.Answered).Select(node => node.Key).Order()];
    }

    /// <inheritdoc cref="SheetSummary.Number"/>
    public int Number { get; }

    /// <inheritdoc cref="SheetSummary.Record"/>
    public RecordId Record { get; }

    /// <summary>The nodes that may not have made the change. Name them to the user, and make the same change again later.</summary>
    public ImmutableArray<NodeId> Missing { get; }

    /// <summary>Whether every node has made the change, or does not have the sheet.</summary>
    public bool IsComplete => Missing.IsEmpty;

    /// <summary>
    /// Whether enough nodes have made the change. A stopped or deleted sheet then opens only if a custodian cheats. A resumed one works.
    /// </summary>
    public bool IsInEffect => Missing.Length <= MayBeMissing;

    /// <summary>The time until a sheet can be resumed again, if a node refused because it takes that once a day. Otherwise null.</summary>
    public TimeSpan? RetryAfter =>
        Nodes.Values.Max(node => node.Refusal is { Reason: RefusalReason.Delayed } late ? late.RetryAfter : null);

    /// <summary>How each node fared that was asked.</summary>
    public IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; }

    /// <summary>How many nodes may miss the change, and leave it in effect.</summary>
    internal int MayBeMissing { get; init; }
}
