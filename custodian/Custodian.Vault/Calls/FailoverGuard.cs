using Custodian.Server.Log;

namespace Custodian.Vault.Service.Calls;

/// <summary>An entry of the log that a read has seen, and that a standby may still lack.</summary>
internal sealed record UnreplicatedEntry(long Key, byte[] Bytes);

/// <summary>
/// Keeps an answer from showing what a failover could still lose. After a restart, PostgreSQL shows commits that no standby has yet. A
/// device that has seen its Change does not send it again, and a business that has seen a grant relies on it.
/// </summary>
/// <remarks>
/// A commit waits until a standby has all commits before it. Each checkpoint is such a commit. So only an answer about the last second
/// needs a write of its own, and people can read their vaults while the standbys are away.
/// </remarks>
internal sealed class FailoverGuard(VaultStore store, CheckpointLoop checkpoints)
{
    /// <summary>Notes the newest entry that an answer depends on. Call this in the transaction that reads the answer.</summary>
    /// <param name="key">The key of the entry; 0 for none.</param>
    /// <returns>Null if no failover can lose it.</returns>
    internal UnreplicatedEntry? Note(Sql sql, long key) =>
        store.Database.Options.IsShared
        && key > (checkpoints.Newest?.Checkpoint.Size ?? 0)
        && store.Log.ReadEntries(sql, key, 1) is [var bytes]
            ? new UnreplicatedEntry(key, bytes)
            : null;

    /// <summary>The same for the newest entry of an account.</summary>
    internal UnreplicatedEntry? Note(Sql sql, byte[] row) =>
        store.Database.Options.IsShared && store.Log.ReadHistory(sql, row, long.MaxValue, 1) is [var newest] ? Note(sql, newest.Id) : null;

    /// <summary>Waits until a standby has the entry. Call this before the answer is sent.</summary>
    /// <exception cref="RefusedException">A failover has lost it.</exception>
    /// <exception cref="StorageException">No standby has confirmed it.</exception>
    internal Task SecureAsync(UnreplicatedEntry? entry, CancellationToken waiting) =>
        entry is null ? Task.CompletedTask : store.Database.WriteAsync(sql => Require(sql, entry), WriteTurn.IfRoom, waiting);

    private Written<bool> Require(Sql sql, UnreplicatedEntry entry) =>
        store.Log.ReadEntries(sql, entry.Key, 1) is [var bytes] && bytes.AsSpan().SequenceEqual(entry.Bytes)
            ? new Written<bool>(true, WriteEffect.None)
            : throw new RefusedException(RefusalReason.StorageUnavailable);
}
