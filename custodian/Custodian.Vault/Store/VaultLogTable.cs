using Custodian.Protocol.Log;
using Custodian.Server.Log;

namespace Custodian.Vault.Service.Store;

/// <summary>Reads the log. Reads and writes the hashes of its tree's blocks, and its newest checkpoint.</summary>
internal static class VaultLogTable
{
    private const long PageSize = 256;

    internal static long ReadNewest(SqliteConnection connection) => connection.Number("SELECT ifnull(max(id), 0) FROM log");

    /// <summary>A page of entries from a key on, in their order.</summary>
    internal static List<TreeEntry> ReadPage(SqliteConnection connection, long from) =>
        connection.ReadAll("SELECT id, entry FROM log WHERE id >= ?1 ORDER BY id LIMIT ?2", ReadTreeEntry, from, PageSize);

    internal static List<byte[]> ReadEntries(SqliteConnection connection, long from, long count) =>
        connection.ReadAll("SELECT entry FROM log WHERE id >= ?1 ORDER BY id LIMIT ?2", found => found.Blob(0), from, count);

    /// <summary>The entries of one account below a key, newest first.</summary>
    internal static List<(long Id, byte[] Entry)> ReadHistory(SqliteConnection connection, byte[] row, long before, int count) =>
        connection.ReadAll(
            "SELECT id, entry FROM log WHERE account = ?1 AND id < ?2 ORDER BY id DESC LIMIT ?3",
            found => (found.Number(0), found.Blob(1)),
            VaultLogWriter.KeyOf(row),
            before,
            (long)count
        );

    /// <summary>The newest epoch that began within the first <paramref name="size"/> entries.</summary>
    internal static long ReadEpoch(SqliteConnection connection, long size)
    {
        const string Find = "SELECT entry FROM log WHERE account = 0 AND id <= ?1 ORDER BY id DESC LIMIT 1";
        byte[]? start = connection.ReadFirst(Find, found => found.Blob(0), size);
        return VaultLogEntry.TryParse(start, out VaultLogEntry? entry) ? EpochOf(entry) ?? 0 : 0;
    }

    /// <summary>
    /// The time of the newest entry that is not in the future. An entry is in the future if the clock was ahead, and was set back.
    /// </summary>
    internal static long ReadNewestMs(SqliteConnection connection, long nowMs)
    {
        using var find = new Statement(connection, "SELECT entry FROM log ORDER BY id DESC");
        using Statement.Rows found = find.Query();
        while (found.Read())
        {
            if (VaultLogEntry.TryParse(found.Blob(0), out VaultLogEntry? entry) && entry.Ms <= nowMs)
            {
                return entry.Ms;
            }
        }

        return 0;
    }

    internal static IReadOnlyList<byte[]> ReadBlocks(SqliteConnection connection) =>
        connection.ReadAll("SELECT hash FROM log_blocks ORDER BY id", found => found.Blob(0));

    internal static string? ReadCheckpoint(SqliteConnection connection) =>
        connection.ReadFirst("SELECT note FROM log_checkpoint WHERE id = 1", found => found.Text(0));

    /// <summary>Keeps a checkpoint and the hashes of blocks.</summary>
    /// <exception cref="StorageException">
    /// An older database was put in place after the blocks were read. If it kept the hashes of entries that it lacks, its log would look
    /// forged from then on.
    /// </exception>
    internal static void Keep(SqliteConnection connection, string checkpoint, long first, IReadOnlyList<byte[]> blocks)
    {
        if (blocks.Count > 0 && !HasBlock(connection, first + blocks.Count - 1, blocks[^1]))
        {
            throw new StorageException(StorageFault.Busy, "the log was put back to an older state while its checkpoint was made");
        }

        WriteBlocks(connection, first, blocks);
        connection.Write("INSERT OR REPLACE INTO log_checkpoint (id, note) VALUES (1, ?1)", checkpoint);
    }

    /// <summary>Writes the hashes of blocks, inside the caller's transaction.</summary>
    internal static void WriteBlocks(SqliteConnection connection, long first, IReadOnlyList<byte[]> blocks)
    {
        using var block = new Statement(connection, "INSERT OR REPLACE INTO log_blocks (id, hash) VALUES (?1, ?2)");
        for (int i = 0; i < blocks.Count; i++)
        {
            block.Write(first + i, blocks[i]);
        }
    }

    private static TreeEntry ReadTreeEntry(Statement.Rows found)
    {
        byte[] bytes = found.Blob(1);
        bool isEntry = VaultLogEntry.TryParse(bytes, out VaultLogEntry? entry);
        return new TreeEntry(found.Number(0), bytes, isEntry, isEntry, EpochOf(entry));
    }

    private static bool HasBlock(SqliteConnection connection, long block, byte[] hash)
    {
        List<byte[]> entries = ReadEntries(connection, (block * TreeHashes.BlockSize) + 1, TreeHashes.BlockSize);
        return entries.Count == TreeHashes.BlockSize
            && TreeHashes.Fold(entries.ConvertAll(entry => LogTree.Leaf(entry))).AsSpan().SequenceEqual(hash);
    }

    private static long? EpochOf(VaultLogEntry? entry) => entry is { Event: VaultEvent.LogContinued } start ? start.Ms : null;
}
