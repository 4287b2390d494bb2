namespace Custodian.Node.Store;

/// <summary>The tables of the audit log's tree: block hashes, and the newest checkpoint.</summary>
internal static class LogTables
{
    /// <summary>The hashes from the first block on, up to one that is missing or not authentic.</summary>
    internal static List<byte[]> ReadBlocks(SqliteConnection connection, NodeSecrets secrets)
    {
        if (Schema.VersionOf(connection) < NodeSchema.WithLogTree)
        {
            return [];
        }

        using var find = new Statement(connection, "SELECT id, hash, mac FROM log_blocks WHERE id >= 0 ORDER BY id");
        using Statement.Rows reader = find.Query();
        List<byte[]> blocks = [];
        while (reader.Read() && reader.Number(0) == blocks.Count)
        {
            byte[] hash = reader.Blob(1);
            if (!RowMacs.AreEqual(RowMacs.OfLogBlock(secrets, blocks.Count, hash), reader.Blob(2)))
            {
                break;
            }

            blocks.Add(hash);
        }

        return blocks;
    }

    /// <summary>The bytes of entries, from a key on.</summary>
    internal static List<byte[]> ReadEntries(SqliteConnection connection, long from, long count) =>
        connection.ReadAll("SELECT entry FROM audit WHERE id >= ?1 ORDER BY id LIMIT ?2", found => found.Blob(0), from, count);

    /// <summary>The entries of one account below a key, newest first.</summary>
    /// <exception cref="StorageException">An entry is not the node's own.</exception>
    internal static List<(long Id, byte[] Entry)> ReadHistory(
        SqliteConnection connection,
        NodeSecrets secrets,
        ReadOnlyMemory<byte> accountRow,
        long before,
        int count
    )
    {
        using var find = new Statement(
            connection,
            "SELECT id, account, entry, mac FROM audit WHERE account = ?1 AND id < ?2 ORDER BY id DESC"
        );
        using Statement.Rows reader = find.Query(AccountReader.AuditKey(accountRow.Span), before);
        List<(long Id, byte[] Entry)> rows = [];
        while (rows.Count < count && reader.Read())
        {
            byte[] bytes = reader.Blob(2);
            if (!RowMacs.IsOwnEntry(secrets, reader) || !AuditEntry.TryParse(bytes, out AuditEntry? entry))
            {
                throw new StorageException(StorageFault.Tampered, "an audit entry of the account was edited or copied");
            }

            // Two accounts can share the first eight bytes of their names.
            if (entry.AccountRow.Span.SequenceEqual(accountRow.Span))
            {
                rows.Add((reader.Number(0), bytes));
            }
        }

        return rows;
    }

    /// <summary>The entry that began the newest epoch; null if none was begun.</summary>
    /// <param name="size">How many entries of the log count.</param>
    internal static AuditEntry? ReadEpochStart(SqliteConnection connection, NodeSecrets secrets, long size = long.MaxValue)
    {
        using var find = new Statement(
            connection,
            "SELECT id, account, entry, mac FROM audit WHERE account = 0 AND id <= ?1 ORDER BY id DESC"
        );
        using Statement.Rows reader = find.Query(size);
        while (reader.Read())
        {
            if (
                RowMacs.IsOwnEntry(secrets, reader)
                && AuditEntry.TryParse(reader.Blob(2), out AuditEntry? entry)
                && entry.Event.Kind == AuditKind.LogContinued
            )
            {
                return entry;
            }
        }

        return null;
    }

    /// <summary>The newest checkpoint; null if there is none.</summary>
    internal static string? ReadCheckpoint(SqliteConnection connection) =>
        Schema.VersionOf(connection) < NodeSchema.WithLogTree
            ? null
            : connection.ReadFirst("SELECT note FROM log_checkpoint WHERE id = 1", found => found.Text(0));

    /// <summary>Writes both, inside the caller's transaction.</summary>
    internal static void Write(
        SqliteConnection connection,
        NodeSecrets secrets,
        string checkpoint,
        long first,
        IReadOnlyList<byte[]> blocks
    )
    {
        WriteBlocks(connection, secrets, first, blocks);
        connection.Write("INSERT OR REPLACE INTO log_checkpoint (id, note) VALUES (1, ?1)", checkpoint);
    }

    /// <summary>Writes the hashes of blocks, inside the caller's transaction.</summary>
    internal static void WriteBlocks(SqliteConnection connection, NodeSecrets secrets, long first, IReadOnlyList<byte[]> blocks)
    {
        using var block = new Statement(connection, "INSERT OR REPLACE INTO log_blocks (id, hash, mac) VALUES (?1, ?2, ?3)");
        for (int i = 0; i < blocks.Count; i++)
        {
            block.Write(first + i, blocks[i], RowMacs.OfLogBlock(secrets, first + i, blocks[i]));
        }
    }
}
