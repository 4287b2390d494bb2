using Custodian.Client;

namespace Custodian.Vault.Unlocking;

/// <summary>
/// Tracks the records whose secret this device has changed. No node can tell them from the records that a renewal has replaced, so only
/// this device can warn that a former secret may still work.
/// </summary>
internal static class FormerSecretNotes
{
    /// <summary>Notes which nodes may hold a replaced record. Without nodes, the record is forgotten.</summary>
    internal static void NoteHolders(this NoteStore store, string? record, IEnumerable<NodeId> nodes) =>
        store.Change(notes =>
        {
            IEnumerable<FormerRecord?> others = (notes.FormerSecrets ?? []).Where(other => other?.Record != record);
            string[] names = [.. nodes.Select(node => node.Value)];
            return notes with { FormerSecrets = names is [] ? [.. others] : [.. others, new(record, names)] };
        });

    /// <summary>
    /// The nodes that show a noted record, or are silent and may have it. It forgets the other nodes, so that their later outages cause no
    /// warning. A noted record that is still the present record stays noted, because its change may yet take effect.
    /// </summary>
    internal static NodeId[] UpdateHolders(this NoteStore store, AccountDescription? kept)
    {
        if (kept?.Record is not { } present)
        {
            return [];
        }

        SortedSet<NodeId> all = [];
        foreach (FormerRecord? noted in store.Read().FormerSecrets ?? [])
        {
            if (noted is { Nodes: { } names } && noted.Record != $"{present.Id}")
            {
                NodeId[] holders = [.. kept.Nodes.Keys.Where(node => names.Contains(node.Value) && MayHold(kept, node, noted.Record))];
                store.NoteHolders(noted.Record, holders);
                all.UnionWith(holders);
            }
        }

        return [.. all];
    }

    private static bool MayHold(AccountDescription kept, NodeId node, string? record) =>
        !kept.AtNodes.TryGetValue(node, out var shown) || shown.Any(at => $"{at.Record.Id}" == record);
}
