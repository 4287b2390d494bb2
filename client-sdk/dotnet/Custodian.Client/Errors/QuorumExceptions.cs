namespace Custodian.Client;

/// <summary>Fewer nodes did what was asked than the operation needs; <see cref="CustodyException.Nodes"/> says why each did not.</summary>
public class TooFewNodesException : CustodyException
{
    internal TooFewNodesException(
        int needed,
        int answered,
        IReadOnlyDictionary<NodeId, NodeOutcome> nodes,
        bool costAttempt = false,
        bool mayHaveCost = false
    )
        : base(
            $"{needed} nodes are needed and {answered} did what was asked: {Describe(nodes)}"
                + (
                    costAttempt ? "; this cost an attempt, so do not try again before the nodes are back"
                    : mayHaveCost ? "; this may have cost an attempt"
                    : ""
                ),
            nodes
        ) => (Needed, Answered, CostAttempt, MayHaveCostAttempt) = (needed, answered, costAttempt, costAttempt || mayHaveCost);

    private protected TooFewNodesException(string message, int needed, int answered, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(message, nodes) => (Needed, Answered) = (needed, answered);

    /// <summary>How many nodes the operation needs.</summary>
    public int Needed { get; }

    /// <summary>How many did what was asked.</summary>
    public int Answered { get; }

    /// <summary>
    /// Whether nodes have charged the try. Only a recovery gives it back. So more tries can lock the key, also with the right secret.
    /// </summary>
    public bool CostAttempt { get; }

    /// <summary>Whether nodes have charged the try, or may have charged it while their answers were lost.</summary>
    public bool MayHaveCostAttempt { get; }

    /// <inheritdoc/>
    public override bool IsTransient => !CostAttempt && AnyTransient(Nodes);
}

/// <summary>A record names nodes that the set lacks. The secret recovers it, but a change needs the present set file.</summary>
public sealed class OutdatedSetException : TooFewNodesException
{
    internal OutdatedSetException(ImmutableArray<NodeId> unknown, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(
            $"the set lacks {string.Join(", ", unknown)}; update the app, or have its operator list them as gone",
            nodes.Count + unknown.Length,
            nodes.Values.Count(outcome => outcome.HasAnswered),
            nodes
        ) => UnknownNodes = unknown;

    /// <summary>The participants that the set lacks.</summary>
    public ImmutableArray<NodeId> UnknownNodes { get; }

    /// <inheritdoc/>
    public override bool IsTransient => false;
}

/// <summary>So many nodes of the user's record are gone that no secret opens it. A key file or a recovery sheet may still work.</summary>
public sealed class RecordLostException : CustodyException
{
    internal RecordLostException(ImmutableArray<NodeId> gone, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base($"too few nodes still have the key, because these are gone: {string.Join(", ", gone)}", nodes) => Gone = gone;

    /// <summary>The record's participants that the set calls gone.</summary>
    public ImmutableArray<NodeId> Gone { get; }
}

/// <summary>The access tokens are missing, rejected by the nodes, or name different users.</summary>
public sealed class TokenRejectedException : CustodyException
{
    internal TokenRejectedException(string why, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base($"{why}: {Describe(nodes)}", nodes) { }
}
