using System.Collections.Concurrent;

namespace Custodian.Client.Operations;

/// <summary>
/// The outcome of each node in a running operation. The latest one counts, but a faulty node stays faulty. Thread-safe.
/// </summary>
internal sealed class OutcomeTable
{
    private readonly ConcurrentDictionary<NodeId, NodeOutcome> _outcomes = [];

    internal NodeOutcome this[NodeId node] => _outcomes.GetValueOrDefault(node, NodeOutcome.Unanswered);

    internal void Set(NodeId node, NodeOutcome outcome) =>
        _outcomes.AddOrUpdate(node, outcome, (_, earlier) => earlier.Condition == NodeCondition.Faulty ? earlier : outcome);

    /// <summary>A copy that does not change any more.</summary>
    internal ImmutableDictionary<NodeId, NodeOutcome> Snapshot() => _outcomes.ToImmutableDictionary();
}
