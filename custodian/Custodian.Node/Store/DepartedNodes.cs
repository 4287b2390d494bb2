using System.Collections.Frozen;
using Custodian.Protocol.Sets;

namespace Custodian.Node.Store;

/// <summary>The retired and the gone nodes of one set.</summary>
/// <param name="Nodes">Both kinds.</param>
internal sealed record DepartedNodes(SetId Set, FrozenSet<NodeId> Nodes, FrozenSet<NodeId> Gone)
{
    /// <summary>Leaves out the sets in which all nodes are present.</summary>
    /// <param name="known">Several files may describe one set. Then a departure in any of them counts.</param>
    internal static DepartedNodes[] Of(IEnumerable<SetId> served, IEnumerable<SetDraft> known) =>
        [
            .. from set in served
            let left = known.Where(draft => draft.Id == set).SelectMany(draft => draft.Nodes).Where(node => node.Retired).ToArray()
            where left.Length > 0
            select new DepartedNodes(set, IdsOf(left), IdsOf(left.Where(node => node.IsGone))),
        ];

    /// <summary>The retired and gone nodes that a header names. A header of another set names none.</summary>
    internal IEnumerable<NodeId> NamedBy(ActiveHeader header) =>
        (header.Set.FreshStartOf ?? header.Set.SheetOf ?? header.Set) == Set ? header.Nodes.Where(Nodes.Contains) : [];

    /// <summary>How many further nodes a record can lose. Negative if too few are left.</summary>
    internal int MarginOf(ActiveHeader header) => header.Nodes.Count(node => !Gone.Contains(node)) - header.Threshold;

    private static FrozenSet<NodeId> IdsOf(IEnumerable<NodeDraft> nodes) => nodes.Select(node => node.Id!.Value).ToFrozenSet();
}
