using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>What a set says about a node.</summary>
internal enum Standing
{
    Present,
    Retired,
    Gone,
    Unknown,
}

/// <summary>
/// The sets that follow each other. At each change, one node of the first set leaves, and a new node joins. The nodes are numbered: first
/// those that stay, then those that leave, the last to leave first, and then those that join.
/// </summary>
internal sealed class SetHistory
{
    private readonly int _present;
    private readonly Standing[] _changes;

    internal SetHistory(SetId id, int present, int threshold, Standing[] changes)
    {
        (_present, _changes) = (present, changes);
        Ids = [.. Enumerable.Range(1, present + changes.Length).Select(i => NodeId.Parse($"node-{i}"))];
        Sets = [.. Enumerable.Range(0, changes.Length + 1).Select(era => SetOf(node => StandingOf(era, node)))];
        Everyone = SetOf(node => node < present ? Standing.Present : Standing.Retired);

        CustodianSet SetOf(Func<int, Standing> standingOf) =>
            CustodianSet.Create(
                id,
                threshold,
                Enumerable.Range(0, Ids.Length).Where(i => standingOf(i) != Standing.Unknown).Select(i => Entry(Ids[i], standingOf(i)))
            );
    }

    internal ImmutableArray<NodeId> Ids { get; }

    /// <summary>The sets in their order. The index of a set is its era.</summary>
    internal ImmutableArray<CustodianSet> Sets { get; }

    /// <summary>A set that knows and asks every node.</summary>
    internal CustodianSet Everyone { get; }

    /// <summary>How many nodes are present in every set. Only these are interchangeable.</summary>
    internal int UnchangedNodes => _present - _changes.Length;

    /// <summary>A node's entry in a set.</summary>
    internal static CustodianNode Entry(NodeId id, Standing standing) =>
        new()
        {
            Id = id,
            Region = $"region-{id}",
            Operator = $"operator-{id}",
            Address = new Uri($"https://{id}.{(standing == Standing.Gone ? "invalid" : "localhost")}"),
            Pins = standing == Standing.Gone ? [] : [Convert.ToBase64String(new byte[32])],
            Retired = standing != Standing.Present,
        };

    internal Standing StandingOf(int era, int node) =>
        node >= _present + era ? Standing.Unknown
        : node >= _present - era && node < _present ? _changes[_present - 1 - node]
        : Standing.Present;

    internal IEnumerable<int> Nodes(int era, Standing standing) =>
        Enumerable.Range(0, Ids.Length).Where(node => StandingOf(era, node) == standing);
}
