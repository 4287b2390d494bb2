using System.Collections.Immutable;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>The records that the nodes really hold at one instant, whatever a client sees of them.</summary>
internal sealed class Holdings(World world, int[] accounts)
{
    private readonly ImmutableArray<(int Node, ModelRecord Record, RecordState State)> _copies =
    [
        .. accounts.SelectMany((account, node) => world.At(account).Records.Select(r => (node, world.RecordOf(r.Id), r.State))),
    ];

    /// <summary>The oldest record comes first.</summary>
    internal ImmutableArray<ModelRecord> Records =>
        [.. _copies.Select(c => c.Record).Distinct().OrderBy(r => r.Header.Generation).ThenBy(r => r.Name, StringComparer.Ordinal)];

    /// <summary>The records that enough nodes have.</summary>
    internal IEnumerable<ModelRecord> Held => Records.Where(r => Copies(r) >= world.Threshold);

    internal int Copies(ModelRecord record) => _copies.Count(c => c.Record == record);

    /// <summary>The copies that are ACTIVE or SUPERSEDED.</summary>
    internal int Settled(ModelRecord record) => _copies.Count(c => c.Record == record && c.State != RecordState.Pending);

    /// <summary>The most shares that one record with this key has at these nodes.</summary>
    internal int Shares(string key, IEnumerable<int> nodes) =>
        _copies
            .Where(c => c.Record.Key == key && nodes.Contains(c.Node))
            .CountBy(c => c.Record)
            .Select(c => c.Value)
            .DefaultIfEmpty()
            .Max();

    internal IEnumerable<ModelRecord> At(int node) => _copies.Where(c => c.Node == node).Select(c => c.Record);

    internal bool IsActiveAt(int node, ModelRecord record) => _copies.Contains((node, record, RecordState.Active));

    /// <summary>The same instant as if this node had nothing.</summary>
    internal Holdings Without(int? node) => new(world, [.. accounts.Select((account, i) => i == node ? world.Empty : account)]);

    /// <summary>
    /// A text that is equal for two instants if they differ only in tombstones, in the names of the records, and in the order of the nodes
    /// that stay. A client never makes a destroyed record again, so a tombstone only raises the next generation.
    /// </summary>
    /// <param name="groups">The groups of records that a device has in mind.</param>
    internal string Shape(params ImmutableArray<ModelRecord>[] groups)
    {
        ImmutableArray<ModelRecord> records = Records;
        string Numbers(IEnumerable<ModelRecord> some) => string.Concat(some.Select(r => records.IndexOf(r)).Where(i => i >= 0));
        string Rank(ModelRecord record) => $"{records.Count(r => r.Header.Generation < record.Header.Generation)}";
        string Copy(StoredRecord r) =>
            $"{Numbers([world.RecordOf(r.Id)])}{r.State}{Numbers(r.Replacement is { } by ? [world.RecordOf(by.Replaced)] : [])}";
        string[] nodes = [.. accounts.Select(a => string.Join(' ', world.At(a).Records.Select(Copy).Order(StringComparer.Ordinal)))];
        Array.Sort(nodes, 0, world.History.UnchangedNodes, StringComparer.Ordinal);
        IEnumerable<string> shapes = records.Select(r => $"{Rank(r)}{r.Secret}{r.Key}{r.Era}+{Numbers(r.Carried)}={Numbers(r.KeptIn)}");
        return string.Join('|', [.. shapes, .. nodes, .. groups.Select(group => Numbers(group))]);
    }
}
