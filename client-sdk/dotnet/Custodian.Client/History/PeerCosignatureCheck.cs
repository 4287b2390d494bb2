using System.Text;
using Custodian.Protocol.Log;

namespace Custodian.Client.History;

/// <summary>
/// The signatures of nodes under one another's logs (docs/spec/audit-log.md). A node that shows a user another log than the other nodes, or
/// an older one, has no such signatures for it. Pure.
/// </summary>
/// <param name="keys">The keys of all nodes.</param>
/// <param name="custodians">How many nodes witness one another: those of the set that are not retired.</param>
/// <param name="now">The device's time. A signature of a later time counts as one of now.</param>
internal sealed class PeerCosignatureCheck(CustodianLogKeys keys, int custodians, DateTimeOffset now)
{
    /// <summary>
    /// Nodes sign one another's logs every few seconds, and a user asks all nodes at once. So a node's signature of one log is about as new
    /// as its signatures of the others. Only times of the same clock are compared.
    /// </summary>
    private const long Window = 5 * 60;

    /// <summary>A node is away if it has signed nothing for so many seconds, and has not answered the user.</summary>
    private const long Away = 60;

    private readonly int _majority = ((custodians - 1) / 2) + 1;

    /// <summary>
    /// The nodes whose log a majority of the others has signed lately. None if too many nodes are away to sign every log: then a missing
    /// signature says nothing.
    /// </summary>
    /// <param name="logs">The logs as the nodes showed them.</param>
    internal ImmutableArray<NodeId> Witnessed(IEnumerable<AccountLog> logs)
    {
        Dictionary<NodeId, Dictionary<NodeId, long>> signed = logs.ToDictionary(log => log.Node, TimesOf);
        var newest = signed
            .Values.SelectMany(times => times)
            .GroupBy(time => time.Key, time => time.Value)
            .ToDictionary(t => t.Key, t => t.Max());
        if (newest.Count == 0)
        {
            return [];
        }

        // The median, so that no single clock decides who is away.
        long latest = newest.Values.OrderDescending().ElementAt(newest.Count / 2);
        NodeId[] present = [.. newest.Keys.Where(node => newest[node] >= latest - Away || signed.ContainsKey(node))];
        ILookup<bool, NodeId> isWitnessed = signed.ToLookup(
            log => log.Value.Count(time => time.Value >= newest[time.Key] - Window) >= _majority,
            log => log.Key
        );
        return isWitnessed[false].All(node => present.Count(other => other != node) >= _majority) ? [.. isWitnessed[true]] : [];
    }

    /// <summary>When each of the other nodes signed a log.</summary>
    private Dictionary<NodeId, long> TimesOf(AccountLog log)
    {
        if (!SignedNote.TryParse(Encoding.UTF8.GetBytes(log.Checkpoint), out SignedNote? note))
        {
            return [];
        }

        Dictionary<NodeId, long> times = [];
        foreach (NodeId node in keys.Nodes.Where(node => node != log.Node))
        {
            if (keys.Of(node).Select(key => key.CosignedAt(note)).Max() is { } time)
            {
                times[node] = Math.Min(time, now.ToUnixTimeSeconds());
            }
        }

        return times;
    }
}
