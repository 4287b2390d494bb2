using Custodian.Server.Data;

namespace Custodian.Server.Log;

/// <summary>A page of an account's own entries of the log (docs/spec/audit-log.md).</summary>
/// <param name="Log">The signed log that has them.</param>
/// <param name="Entries">The entries with their keys, the newest first.</param>
/// <param name="Proof">Proves that the log has the newest of them. Empty if there is none.</param>
internal sealed record HistoryPage(SignedTree Log, IReadOnlyList<(long Id, byte[] Entry)> Entries, IReadOnlyList<byte[]> Proof)
{
    private const int Size = 256;

    /// <param name="log">The signed log; null if there is none yet.</param>
    /// <param name="before">The key that all entries must be below; 0 for the newest page.</param>
    /// <param name="row">The name of the account's row.</param>
    /// <param name="waiting">Ends the wait for the database.</param>
    /// <exception cref="RefusedException">There is no signed log, or the database lacks some of its entries.</exception>
    /// <exception cref="StorageException">The log cannot be read, or it is damaged.</exception>
    internal static async Task<HistoryPage> ReadAsync(
        ServerStore store,
        SignedTree? log,
        long before,
        ReadOnlyMemory<byte> row,
        CancellationToken waiting
    )
    {
        long end = (log ?? throw new RefusedException(RefusalReason.StorageUnavailable)).Checkpoint.Size + 1;
        long below = before == 0 ? end : Math.Min(before, end);
        if (
            store.Database.Options.IsShared
            && before > end
            && await store.Database.ReadAsync(sql => store.Log.ReadHistory(sql, row, before, 1), waiting) is [var next]
            && next.Id >= end
        )
        {
            // The page before came from a replica with a newer checkpoint. If this page left out the entries in between, the device would
            // take the server for a liar. So the device must ask again.
            throw new RefusedException(Overload.Refusal);
        }

        List<(long Id, byte[] Entry)> entries = await store.Database.ReadAsync(
            sql => store.Log.ReadHistory(sql, row, below, Size),
            waiting
        );
        if (!await log.Tree.IsInPlaceAsync(waiting))
        {
            // The database is older than the checkpoint: the page may lack entries that the checkpoint has.
            throw new RefusedException(RefusalReason.StorageUnavailable);
        }

        return entries is [var newest, ..]
            ? new(log, entries, await log.Tree.ProveInclusionAsync(newest.Id - 1, newest.Entry, log.Checkpoint, waiting))
            : new(log, entries, []);
    }

    /// <summary>The statement for the newest page, which the server signs: the account has no newer entries in this log.</summary>
    /// <param name="server">The node or vault.</param>
    /// <param name="row">The name of the account's row.</param>
    internal byte[] Statement(NodeId server, AccountId account, ReadOnlySpan<byte> row) =>
        Entries is [var newest, ..]
            ? HistoryStatement.Message(server, account, row, Log.Checkpoint.Text, (ulong)newest.Id, LogTree.Leaf(newest.Entry))
            : HistoryStatement.Message(server, account, [], Log.Checkpoint.Text, 0, []);
}
