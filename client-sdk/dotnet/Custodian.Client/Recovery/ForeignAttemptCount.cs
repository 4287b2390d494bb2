using Custodian.Client.Operations;
using Custodian.Client.Transport;

namespace Custodian.Client.Recovery;

/// <summary>Attempts at a record that this client did not make, by node (protocol.md section 14).</summary>
internal static class ForeignAttemptCount
{
    /// <summary>
    /// Counts other devices' attempts from each node's newest answer, before a Confirm resets the counters. Logs each node that has such
    /// attempts.
    /// </summary>
    internal static Dictionary<NodeId, int> Of(ClientCore core, RecoveryAttempt attempt)
    {
        Dictionary<NodeId, int> foreign = attempt
            .Header.Participants.Select(p => (p.Node, Attempts: At(attempt, p.Node)))
            .Where(n => n.Attempts > 0)
            .ToDictionary(n => n.Node, n => n.Attempts);
        foreach ((NodeId node, int attempts) in foreign)
        {
            Warn(core, attempt, node, attempts);
        }

        return foreign;
    }

    /// <summary>
    /// Updates the count of other devices' attempts from a node's late answer. Call it before the Confirm to that node resets its counter.
    /// </summary>
    internal static void Update(Dictionary<NodeId, int> foreign, ClientCore core, RecoveryAttempt attempt, NodeId late)
    {
        int attempts = At(attempt, late);
        if (attempts == foreign.GetValueOrDefault(late))
        {
            return;
        }

        foreign.Remove(late);
        if (attempts > 0)
        {
            foreign.Add(late, attempts);
            Warn(core, attempt, late, attempts);
        }
    }

    /// <summary>The attempts at several records, added up by node.</summary>
    internal static IReadOnlyDictionary<NodeId, int> Sum(IEnumerable<IReadOnlyDictionary<NodeId, int>> counts) =>
        counts.SelectMany(c => c).GroupBy(c => c.Key).ToDictionary(c => c.Key, c => c.Sum(n => n.Value));

    private static void Warn(ClientCore core, RecoveryAttempt attempt, NodeId node, int attempts) =>
        ClientLog.ForeignAttempts(core.Log, attempt.Header.RecordId.ToString(), attempts, node.Value);

    private static int At(RecoveryAttempt attempt, NodeId node)
    {
        NodeAnswer? answer = attempt.Answers.FirstOrDefault(a => a.Node == node);
        return answer is { Outcome.Condition: NodeCondition.Answered, Foreign: { } foreign }
            ? foreign
            : attempt.ForeignBefore.GetValueOrDefault(node);
    }
}
