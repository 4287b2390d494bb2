namespace Custodian.Client;

/// <summary>The result of a deletion. It says nothing about recovery sheets: they stay, and still give the key back.</summary>
public sealed record DeleteResult
{
    /// <summary>Nodes that no longer hold the record, or any other one beside it.</summary>
    public required ImmutableArray<NodeId> Empty { get; init; }

    /// <summary>Nodes that may still hold one. With fewer than threshold of them, the secret gives no key back.</summary>
    public required ImmutableArray<NodeId> Remaining { get; init; }

    /// <summary>How each node fared.</summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>Whether no node holds one any more.</summary>
    public bool IsComplete => Remaining.IsEmpty;

    /// <summary>Whether only retired nodes are left that cannot be reached. They may have closed for good.</summary>
    internal bool IsCompleteAt(CustodianSet set) =>
        Remaining.All(node =>
            set.Participants.All(present => present.Id != node)
            && Nodes[node].Condition is NodeCondition.Unreachable or NodeCondition.TimedOut
        );
}
