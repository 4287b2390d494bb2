using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>The result of deleting all recovery sheets that hold a key.</summary>
public sealed class SheetRemoval
{
    internal SheetRemoval(IReadOnlyList<SheetChange> changes, IEnumerable<NodeId> silent)
    {
        Deleted = [.. changes.Where(change => change.IsComplete).Select(change => change.Number)];
        Left = [.. changes.Where(change => !change.IsComplete).Select(change => change.Number)];
        Missing = [.. changes.SelectMany(change => change.Missing).Union(silent).Order()];
    }

    /// <summary>The numbers of the sheets that no node has any more.</summary>
    public ImmutableArray<int> Deleted { get; }

    /// <summary>The numbers of the sheets that the missing nodes may still have. Only the former key deletes them; the login stops them.</summary>
    public ImmutableArray<int> Left { get; }

    /// <summary>The nodes that may still have a sheet. If there are enough of them, it may be one that no other node has shown.</summary>
    public ImmutableArray<NodeId> Missing { get; }

    /// <summary>Whether no node is missing.</summary>
    public bool IsComplete => Missing.IsEmpty;

    /// <summary>Why the passes were not removed; null if the vault did not fail. They also end with the root, and with the account.</summary>
    public VaultException? VaultError { get; internal init; }
}
