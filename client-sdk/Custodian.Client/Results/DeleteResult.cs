namespace Custodian.Client;

/// <summary>The result of a deletion.</summary>
public sealed record DeleteResult
{
    /// <summary>Nodes that hold nothing of the user any more.</summary>
    public required ImmutableArray<NodeId> Empty { get; init; }

    /// <summary>Nodes that may still hold something. Fewer than threshold of them cannot recover the key.</summary>
    public required ImmutableArray<NodeId> Remaining { get; init; }

    /// <summary>How each node fared.</summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>Whether nothing is left anywhere.</summary>
    public bool IsComplete => Remaining.IsEmpty;
}
