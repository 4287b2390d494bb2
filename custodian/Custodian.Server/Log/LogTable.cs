using System.Buffers.Binary;
using System.Text;
using Custodian.Server.Data;

namespace Custodian.Server.Log;

/// <summary>An entry of a log as its tree needs it.</summary>
/// <param name="Id">Its key: one above its index in the tree.</param>
/// <param name="Bytes">The entry, whose hash is the leaf.</param>
/// <param name="IsOwn">Whether the server wrote it under this key, as far as the server can tell.</param>
/// <param name="IsAuthentic">Whether it also wrote it directly after the entry before it.</param>
/// <param name="Epoch">The epoch that it begins; null if it begins none.</param>
internal readonly record struct TreeEntry(long Id, ReadOnlyMemory<byte> Bytes, bool IsOwn, bool IsAuthentic, long? Epoch);

/// <summary>The last row of a log at some moment.</summary>
/// <param name="Mark">A value that no other entry with this key has.</param>
internal sealed record LogEnd(long Id, byte[] Mark);

/// <summary>
/// The tables of a server's log (docs/spec/audit-log.md): its entries, a hash for each whole block of them, and two checkpoints. Node and
/// vault each say how their entries are read, and what authenticates them.
/// </summary>
/// <param name="table">The table of the entries. Its first columns are <c>id</c> and <c>account</c>.</param>
/// <param name="blobs">Its other columns. The first is <c>entry</c>, and the last serves as <see cref="LogEnd.Mark"/>.</param>
internal abstract class LogTable(string table, params string[] blobs)
{
    /// <summary>How many entries are read at a time. A long read would delay an erasure.</summary>
    protected const long PageSize = 256;

    private readonly string _findEnd = $"SELECT id, {blobs[^1]} FROM {table} ORDER BY id DESC LIMIT 1";
    private readonly string _findMark = $"SELECT {blobs[^1]} FROM {table} WHERE id = ?1";

    internal string Table => table;

    internal string[] Blobs => blobs;

    /// <summary>The value of the column <c>account</c>: the first eight bytes of the name of the account's row.</summary>
    internal static long KeyOf(ReadOnlySpan<byte> row) => BinaryPrimitives.ReadInt64BigEndian(row);

    /// <summary>The newest checkpoint that a majority of the peers cosigned; null if there is none.</summary>
    internal static string? ReadSafe(Sql sql) => sql.ReadFirst("SELECT note FROM safe_checkpoint WHERE id = 1", found => found.Text(0));

    internal static void WriteSafe(Sql sql, string checkpoint) =>
        sql.Write("INSERT INTO safe_checkpoint (id, note) VALUES (1, ?1) ON CONFLICT (id) DO UPDATE SET note = ?1", checkpoint);

    /// <summary>The number of the first block above the kept ones.</summary>
    internal static long CountBlocks(Sql sql) => sql.Number("SELECT coalesce(max(id) + 1, 0) FROM log_blocks");

    /// <summary>The key of the newest entry; 0 if there is none.</summary>
    internal virtual long ReadNewest(Sql sql) => sql.Number($"SELECT coalesce(max(id), 0) FROM {table}");

    /// <summary>The bytes of the entries from a key on, in their order. They are not checked.</summary>
    internal List<byte[]> ReadEntries(Sql sql, long from, long count) =>
        sql.ReadAll($"SELECT entry FROM {table} WHERE id >= ?1 ORDER BY id LIMIT ?2", found => found.Blob(0), from, count);

    /// <summary>Whether the entry with this key has this leaf.</summary>
    internal bool HasEntry(Sql sql, long id, ReadOnlySpan<byte> leaf) =>
        ReadEntries(sql, id, 1) is [var entry] && leaf.SequenceEqual(LogTree.Leaf(entry));

    /// <summary>Null if the log is empty.</summary>
    internal LogEnd? ReadEnd(Sql sql) => sql.ReadFirst(_findEnd, found => new LogEnd(found.Number(0), found.Blob(1)));

    /// <summary>Whether the log still has the place where it once ended.</summary>
    internal bool Contains(Sql sql, LogEnd end) =>
        sql.ReadFirst(_findMark, found => found.Blob(0), end.Id) is { } mark && mark.AsSpan().SequenceEqual(end.Mark);

    /// <summary>Announces the query of <see cref="Contains"/>.</summary>
    internal void ExpectContains(Sql sql, LogEnd end) => sql.Expect(_findMark, end.Id);

    /// <summary>
    /// Whether the stored checkpoint has more entries than this. One with more entries than the log does not count: it was edited, and would
    /// hold up all later ones.
    /// </summary>
    internal bool HasCheckpointAbove(Sql sql, long size) =>
        ReadCheckpoint(sql) is { } stored
        && SignedNote.TryParse(Encoding.UTF8.GetBytes(stored), out SignedNote? note)
        && Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint)
        && checkpoint.Size > size
        && checkpoint.Size <= ReadNewest(sql);

    /// <summary>The newest signed checkpoint; null if there is none.</summary>
    internal virtual string? ReadCheckpoint(Sql sql) =>
        sql.ReadFirst("SELECT note FROM log_checkpoint WHERE id = 1", found => found.Text(0));

    /// <summary>Keeps a signed checkpoint, and the hashes of blocks that have become whole. Needs an open transaction.</summary>
    /// <param name="first">The number of the first of these blocks.</param>
    internal virtual void Keep(Sql sql, string checkpoint, long first, IReadOnlyList<byte[]> blocks)
    {
        WriteBlocks(sql, first, blocks);
        sql.Write("INSERT INTO log_checkpoint (id, note) VALUES (1, ?1) ON CONFLICT (id) DO UPDATE SET note = ?1", checkpoint);
    }

    /// <summary>Begins a check of the entries against the kept hashes and checkpoint.</summary>
    /// <param name="found">Gets each finding: where it is, and what is wrong.</param>
    internal TreeCheck BeginCheck(Sql sql, Action<string, string> found) => new(ReadBlocks(sql), ReadCheckpoint(sql), found);

    /// <summary>
    /// Lets the damaged log of a copy go on with its entries as they are: keeps the hashes of all of them. A server does not look at the
    /// entries below these hashes one by one.
    /// </summary>
    /// <param name="beginEpoch">Appends the entry that begins an epoch, and returns its key.</param>
    /// <param name="fillGaps">Puts an entry in each free place up to this key.</param>
    /// <exception cref="StorageException">Too many entries are missing, or the copy cannot be written. Nothing was changed.</exception>
    internal void TakeAsItStands(Sql copy, Func<long> beginEpoch, Action<long> fillGaps) =>
        copy.InTransaction(() =>
        {
            long size;
            do
            {
                // Hashes are kept of whole blocks only.
                size = beginEpoch();
            } while (size % TreeHashes.BlockSize != 0);

            fillGaps(size);
            var hashes = new TreeHashes();
            copy.ForEach(
                $"SELECT entry FROM {table} WHERE id >= 1 ORDER BY id LIMIT ?1",
                found => hashes.Add(LogTree.Leaf(found.Blob(0))),
                size
            );
            copy.Run("DELETE FROM log_blocks");
            for (long block = 0; block < hashes.Blocks; block++)
            {
                WriteBlock(copy, block, hashes.Block(block));
            }
        });

    private void WriteBlocks(Sql sql, long first, IReadOnlyList<byte[]> blocks)
    {
        for (int i = 0; i < blocks.Count; i++)
        {
            WriteBlock(sql, first + i, blocks[i]);
        }
    }

    /// <summary>A page of the entries from a key on, in their order.</summary>
    internal abstract List<TreeEntry> ReadPage(Sql sql, long from);

    /// <summary>The epoch of the log when it had this many entries; 0 before the first.</summary>
    internal abstract long ReadEpoch(Sql sql, long size = long.MaxValue);

    /// <summary>Announces the query of <see cref="ReadEpoch"/> for the whole log.</summary>
    internal abstract void ExpectEpoch(Sql sql);

    /// <summary>The entries of one account below a key, newest first.</summary>
    /// <param name="row">The name of the account's row.</param>
    /// <exception cref="StorageException">An entry is not the server's own.</exception>
    internal abstract List<(long Id, byte[] Entry)> ReadHistory(Sql sql, ReadOnlyMemory<byte> row, long before, int count);

    /// <summary>The kept hashes of whole blocks, from the first block on.</summary>
    internal abstract List<byte[]> ReadBlocks(Sql sql);

    protected abstract void WriteBlock(Sql sql, long block, byte[] hash);
}
