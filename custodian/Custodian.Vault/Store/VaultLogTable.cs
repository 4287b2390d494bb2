using Custodian.Protocol.Log;
using Custodian.Server.Log;

namespace Custodian.Vault.Service.Store;

/// <summary>A vault's log. Its entries have no MACs: an entry counts as the vault's own if it can be read.</summary>
internal sealed class VaultLogTable() : LogTable("log", "entry")
{
    private const string FindEpochStart = "SELECT entry FROM log WHERE account = 0 AND id <= ?1 ORDER BY id DESC LIMIT 1";

    internal static VaultLogTable Instance { get; } = new();

    internal override List<TreeEntry> ReadPage(Sql sql, long from) =>
        sql.ReadAll("SELECT id, entry FROM log WHERE id >= ?1 ORDER BY id LIMIT ?2", ReadTreeEntry, from, PageSize);

    internal override List<(long Id, byte[] Entry)> ReadHistory(Sql sql, ReadOnlyMemory<byte> row, long before, int count) =>
        sql.ReadAll(
            "SELECT id, entry FROM log WHERE account = ?1 AND id < ?2 ORDER BY id DESC LIMIT ?3",
            ReadKeyed,
            KeyOf(row.Span),
            before,
            (long)count
        );

    internal override long ReadEpoch(Sql sql, long size = long.MaxValue)
    {
        byte[]? start = sql.ReadFirst(FindEpochStart, found => found.Blob(0), size);
        return VaultLogEntry.TryParse(start, out VaultLogEntry? entry) ? EpochOf(entry) ?? 0 : 0;
    }

    internal override void ExpectEpoch(Sql sql) => sql.Expect(FindEpochStart, long.MaxValue);

    /// <summary>
    /// The time of the newest entry that is not in the future. An entry is in the future if the clock was ahead, and was set back.
    /// </summary>
    internal static long ReadNewestMs(Sql sql, long nowMs)
    {
        using Rows found = sql.QueryDown("SELECT id, entry FROM log WHERE id <= ?1 ORDER BY id DESC", long.MaxValue);
        while (found.Read())
        {
            if (VaultLogEntry.TryParse(found.Blob(1), out VaultLogEntry? entry) && entry.Ms <= nowMs)
            {
                return entry.Ms;
            }
        }

        return 0;
    }

    internal override List<byte[]> ReadBlocks(Sql sql)
    {
        return [.. Paging.Walk(RowKeys.Lowest, ReadAfter, block => block.Id).Select(block => block.Hash)];

        List<(long Id, byte[] Hash)> ReadAfter(long id) =>
            sql.ReadAll($"SELECT id, hash FROM log_blocks WHERE id > ?1 ORDER BY id LIMIT {Paging.Size}", ReadKeyed, id);
    }

    /// <inheritdoc/>
    /// <exception cref="StorageException">
    /// An older database was put in place after the blocks were read. If it kept the hashes of entries that it lacks, its log would look
    /// forged from then on.
    /// </exception>
    internal override void Keep(Sql sql, string checkpoint, long first, IReadOnlyList<byte[]> blocks)
    {
        if (blocks.Count > 0 && !HasBlock(sql, first + blocks.Count - 1, blocks[^1]))
        {
            throw new StorageException(StorageFault.Busy, "the log was put back to an older state while its checkpoint was made");
        }

        base.Keep(sql, checkpoint, first, blocks);
    }

    protected override void WriteBlock(Sql sql, long block, byte[] hash) =>
        sql.Write("INSERT INTO log_blocks (id, hash) VALUES (?1, ?2) ON CONFLICT (id) DO UPDATE SET hash = ?2", block, hash);

    private static (long, byte[]) ReadKeyed(Rows found) => (found.Number(0), found.Blob(1));

    private static TreeEntry ReadTreeEntry(Rows found)
    {
        byte[] bytes = found.Blob(1);
        bool isEntry = VaultLogEntry.TryParse(bytes, out VaultLogEntry? entry);
        return new TreeEntry(found.Number(0), bytes, isEntry, isEntry, EpochOf(entry));
    }

    private bool HasBlock(Sql sql, long block, byte[] hash)
    {
        List<byte[]> entries = ReadEntries(sql, (block * TreeHashes.BlockSize) + 1, TreeHashes.BlockSize);
        return entries.Count == TreeHashes.BlockSize
            && TreeHashes.Fold(entries.ConvertAll(entry => LogTree.Leaf(entry))).AsSpan().SequenceEqual(hash);
    }

    private static long? EpochOf(VaultLogEntry? entry) => entry is { Event: VaultEvent.LogContinued } start ? start.Ms : null;
}
