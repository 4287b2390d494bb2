using Custodian.Server.Log;

namespace Custodian.Node.Store;

/// <summary>A node's log. MACs authenticate each entry, its place behind the one before, and the hash of each block.</summary>
internal sealed class AuditTable(NodeSecrets secrets) : LogTable("audit", "entry", "mac", "chain")
{
    private const string Columns = "id, account, entry, mac";

    private const string FindEpochStart = $"SELECT {Columns} FROM audit WHERE account = 0 AND id <= ?1 ORDER BY id DESC";

    /// <summary>Whether the log still has the place where it once ended.</summary>
    internal static bool Contains(Sql sql, AuditTail tail)
    {
        using Rows found = sql.Query("SELECT chain FROM audit WHERE id = ?1", tail.Id);
        return found.Read() && RowMacs.AreEqual(tail.Chain, found.Blob(0));
    }

    /// <summary>Reads the log in its order, without delaying the writer. Includes entries that are appended meanwhile.</summary>
    /// <param name="from">The key of the first entry to read; <see cref="RowKeys.Lowest"/> for all.</param>
    /// <param name="account">Selects one account, by the name of its row. Null for all accounts. Rows that do not parse come too.</param>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    internal IAsyncEnumerable<AuditRow> ReadAsync(
        Database database,
        long from,
        ReadOnlyMemory<byte>? account,
        CancellationToken cancellation
    ) =>
        RowKeys
            .WalkAsync(from, start => database.ReadAsync(sql => ReadRows(sql, start, account), cancellation), row => row.Id)
            .Where(row => account is not { } wanted || row.Entry is not { } entry || entry.AccountRow.Span.SequenceEqual(wanted.Span));

    /// <summary>The entry that began the newest epoch; null if none was begun.</summary>
    /// <param name="size">How many entries of the log count.</param>
    internal AuditEntry? ReadEpochStart(Sql sql, long size = long.MaxValue)
    {
        using Rows found = sql.QueryDown(FindEpochStart, size);
        return FindOwn(found, entry => entry.Event.Kind == AuditKind.LogContinued);
    }

    /// <summary>The newest entry with a property; null if there is none. Somebody may have moved an old entry to the end: that does not count.</summary>
    internal AuditEntry? FindNewest(Sql sql, Func<AuditEntry, bool> fits)
    {
        using Rows found = sql.QueryDown($"SELECT {Columns} FROM audit WHERE id <= ?1 ORDER BY id DESC", long.MaxValue);
        return FindOwn(found, fits);
    }

    internal override List<TreeEntry> ReadPage(Sql sql, long from) =>
        ReadRows(sql, from, account: null)
            .ConvertAll(row => new TreeEntry(row.Id, row.Bytes, row.IsOwn, row.IsAuthentic, EpochOf(row.Entry)));

    internal override long ReadEpoch(Sql sql, long size = long.MaxValue) => ReadEpochStart(sql, size)?.Ms ?? 0;

    internal override void ExpectEpoch(Sql sql) => sql.ExpectDown(FindEpochStart, long.MaxValue);

    internal override List<(long Id, byte[] Entry)> ReadHistory(Sql sql, ReadOnlyMemory<byte> row, long before, int count)
    {
        using Rows found = sql.QueryDown(
            $"SELECT {Columns} FROM audit WHERE account = ?2 AND id <= ?1 ORDER BY id DESC",
            before - 1,
            KeyOf(row.Span)
        );
        List<(long Id, byte[] Entry)> entries = [];
        while (entries.Count < count && found.Read())
        {
            byte[] bytes = found.Blob(2);
            if (!RowMacs.IsOwnEntry(secrets, found) || !AuditEntry.TryParse(bytes, out AuditEntry? entry))
            {
                throw new StorageException(StorageFault.Tampered, "an audit entry of the account was edited or copied");
            }

            // Two accounts can share the first eight bytes of their names.
            if (entry.AccountRow.Span.SequenceEqual(row.Span))
            {
                entries.Add((found.Number(0), bytes));
            }
        }

        return entries;
    }

    /// <summary>The hashes from the first block on, up to one that is missing or not authentic.</summary>
    internal override List<byte[]> ReadBlocks(Sql sql)
    {
        if (sql.SchemaVersion < NodeSchema.WithLogTree)
        {
            return [];
        }

        using Rows found = sql.Query("SELECT id, hash, mac FROM log_blocks WHERE id >= 0 ORDER BY id");
        List<byte[]> blocks = [];
        while (found.Read() && found.Number(0) == blocks.Count)
        {
            byte[] hash = found.Blob(1);
            if (!RowMacs.AreEqual(RowMacs.OfLogBlock(secrets, blocks.Count, hash), found.Blob(2)))
            {
                break;
            }

            blocks.Add(hash);
        }

        return blocks;
    }

    internal override string? ReadCheckpoint(Sql sql) => sql.SchemaVersion < NodeSchema.WithLogTree ? null : base.ReadCheckpoint(sql);

    protected override void WriteBlock(Sql sql, long block, byte[] hash) =>
        sql.Write(
            "INSERT INTO log_blocks (id, hash, mac) VALUES (?1, ?2, ?3) ON CONFLICT (id) DO UPDATE SET hash = ?2, mac = ?3",
            block,
            hash,
            RowMacs.OfLogBlock(secrets, block, hash)
        );

    private static long? EpochOf(AuditEntry? entry) => entry is { Event.Kind: AuditKind.LogContinued } ? entry.Ms : null;

    private AuditEntry? FindOwn(Rows found, Func<AuditEntry, bool> fits)
    {
        while (found.Read())
        {
            if (RowMacs.IsOwnEntry(secrets, found) && AuditEntry.TryParse(found.Blob(2), out AuditEntry? entry) && fits(entry))
            {
                return entry;
            }
        }

        return null;
    }

    private List<AuditRow> ReadRows(Sql sql, long from, ReadOnlyMemory<byte>? account)
    {
        const string Select = """
            SELECT a.id, a.account, a.entry, a.mac, a.chain, (SELECT b.chain FROM audit b WHERE b.id < a.id ORDER BY b.id DESC LIMIT 1)
            FROM audit a WHERE a.id >= ?1
            """;
        return account is { } row
            ? sql.ReadAll($"{Select} AND a.account = ?3 ORDER BY a.id LIMIT ?2", ReadRow, from, PageSize, KeyOf(row.Span))
            : sql.ReadAll($"{Select} ORDER BY a.id LIMIT ?2", ReadRow, from, PageSize);
    }

    private AuditRow ReadRow(Rows found)
    {
        (long id, byte[] bytes, byte[] mac) = (found.Number(0), found.Blob(2), found.Blob(3));
        byte[] previous = found.IsNull(5) ? [] : found.Blob(5);
        bool isOwn = AuditEntry.TryParse(bytes, out AuditEntry? entry) && RowMacs.IsOwnEntry(secrets, id, found.Number(1), bytes, mac);
        bool isChained = RowMacs.IsChained(secrets, previous, mac, found.Blob(4));
        return new AuditRow(id, bytes, entry, isOwn, isOwn && isChained);
    }
}
