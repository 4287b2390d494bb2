namespace Custodian.Server.Data.Sqlite;

/// <summary>
/// Lets the log of a copy go on although entries are damaged or missing. The copy begins an epoch, and nothing was signed under its name
/// yet. So the tree may have the entries as they stand. They stay there as evidence, and <c>verify</c> goes on naming them.
/// </summary>
/// <remarks>Only for a copy that is not in place yet. The damage may hide that entries were lost, so it must cost as much as that, and the
/// operator must accept it.</remarks>
/// <param name="table">The table of the log. Its first columns are <c>id</c> and <c>account</c>.</param>
internal sealed class DamagedLog(SqliteFile sql, string table, params string[] blobs)
{
    /// <summary>Somebody may have given an entry any key. No real log has this many entries.</summary>
    private const long MostMissing = 100_000_000;

    /// <summary>
    /// Makes room for new entries, and lets a server read those that are there. Comes before anything is appended.
    /// </summary>
    /// <exception cref="StorageException">The copy cannot be written.</exception>
    internal void Tidy()
    {
        string readable = "typeof(account) = 'integer'" + string.Concat(blobs.Select(column => $" AND typeof({column}) = 'blob'"));
        try
        {
            sql.InTransaction(() => RemoveOthers(readable));
        }
        catch (StorageException lost) when (lost.Driver is { IsDamage: true })
        {
            new LogRescue(sql, table, readable).Run();
        }

        sql.InTransaction(LowerFarKeys);
        Array.ForEach(["log_blocks", "log_checkpoint"], ClearIfDamaged);
    }

    /// <summary>Puts an empty entry in each free place, because an entry's key says its place in the tree.</summary>
    /// <exception cref="StorageException">Too many entries are missing.</exception>
    internal void FillGaps(long size)
    {
        long missing = size - sql.Number($"SELECT count(*) FROM {table} WHERE id BETWEEN 1 AND ?1", size);
        if (missing > MostMissing)
        {
            throw new StorageException(StorageFault.Tampered, $"the log lacks {missing} entries; use another backup");
        }

        string empty = string.Concat(blobs.Select(_ => ", x''"));
        sql.Run(
            $"""
            WITH RECURSIVE places (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM places WHERE id < ?1)
            INSERT OR IGNORE INTO {table} SELECT id, 0{empty} FROM places
            """,
            size
        );
    }

    /// <summary>
    /// SQLite cannot write to a table with a damaged page. The hashes in these two are computed again, and the next checkpoint replaces the
    /// last.
    /// </summary>
    private void ClearIfDamaged(string kept)
    {
        if (sql.ReadFirst($"PRAGMA integrity_check({kept})", found => found.Text(0)) != "ok")
        {
            new LogRescue(sql, kept, condition: "true").Clear();
        }
    }

    /// <summary>Removes entries with a value of another type. The backup still has them.</summary>
    private void RemoveOthers(string readable)
    {
        // If the disk changed such a value, the index has the former one. SQLite deletes only what the index has, too.
        sql.Execute($"REINDEX {table}");
        sql.Run($"DELETE FROM {table} WHERE NOT ({readable})");
    }

    /// <summary>
    /// Somebody may have given an entry a key far above the others. Later entries may stand above it, so all of them move down.
    /// </summary>
    private void LowerFarKeys()
    {
        long last = sql.Number(
            $"""
            SELECT min(id) FROM (SELECT 0 AS id UNION ALL SELECT id FROM {table} WHERE id > 0) AS entry
            WHERE NOT EXISTS (SELECT 1 FROM {table} WHERE id > entry.id AND id <= entry.id + {MostMissing})
            """
        );
        sql.Run(
            $"""
            UPDATE {table} SET id = ?1 + place
            FROM (SELECT id AS former, row_number() OVER (ORDER BY id) AS place FROM {table} WHERE id > ?1)
            WHERE id = former
            """,
            last
        );
    }
}
