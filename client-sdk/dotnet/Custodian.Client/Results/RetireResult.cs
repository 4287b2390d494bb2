namespace Custodian.Client;

/// <summary>The result of <see cref="CustodianClient.RetireAsync"/>.</summary>
public sealed record RetireResult
{
    /// <summary>The nodes that have destroyed a record.</summary>
    public required ImmutableArray<NodeId> Retired { get; init; }

    /// <summary>The records that still stay beside the present one, also those that the call did not name.</summary>
    public required ImmutableArray<LeftoverRecord> Leftovers { get; init; }

    /// <summary>Whether nobody can recover any of the named records any more.</summary>
    public required bool IsComplete { get; init; }

    /// <summary>How each node fared.</summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }
}
