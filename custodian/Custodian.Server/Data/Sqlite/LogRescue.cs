namespace Custodian.Server.Data.Sqlite;

/// <summary>
/// Copies the readable entries of a log to a new table. SQLite cannot write to a table whose last page is lost, nor delete such a table.
/// The backup still has everything as it was.
/// </summary>
/// <param name="sql">A copy that nobody else uses.</param>
/// <param name="table">The table of the log. Its key is <c>id</c>.</param>
/// <param name="condition">Selects entries whose values have the right types. It looks at every column, so SQLite checks whole
/// entries.</param>
internal sealed class LogRescue(Sql sql, string table, string condition)
{
    /// <summary>So many keys are tried one by one. After them, the steps grow.</summary>
    private const long SingleSteps = 1 << 16;

    /// <summary>A longer stretch without a readable entry counts as the end of the log.</summary>
    private const long LongestStretch = 1L << 27;

    /// <summary>Replaces the table.</summary>
    /// <exception cref="StorageException">The copy cannot be written. Nothing was changed.</exception>
    internal void Run() => Replace(FindReadable());

    /// <summary>Replaces the table by an empty one.</summary>
    /// <exception cref="StorageException">The copy cannot be written. Nothing was changed.</exception>
    internal void Clear() => Replace([]);

    /// <param name="ranges">The entries to keep. They were found before, because SQLite refuses to write in a transaction that has met a
    /// damaged page.</param>
    private void Replace(List<(long From, long Count)> ranges)
    {
        try
        {
            sql.InTransaction(() => Copy(ranges));
        }
        finally
        {
            sql.Execute("PRAGMA writable_schema = RESET");
        }

        FreePages();
    }

    private List<(long From, long Count)> FindReadable()
    {
        List<(long From, long Count)> ranges = [];
        for (long? first = FindFrom(1); first is { } from; )
        {
            (long last, long count) = CountUntilDamage(from);
            ranges.Add((from, count));
            first = last == long.MaxValue ? null : FindFrom(last + 1);
        }

        return ranges;
    }

    private void Copy(List<(long From, long Count)> ranges)
    {
        List<string> definitions = sql.ReadAll(
            "SELECT sql FROM sqlite_schema WHERE tbl_name = ?1 AND type IN ('table', 'index') ORDER BY type DESC",
            row => row.Text(0),
            table
        );
        sql.Execute($"CREATE TABLE rescued {definitions[0][definitions[0].IndexOf('(', StringComparison.Ordinal)..]}");
        foreach ((long from, long count) in ranges)
        {
            // The limit keeps SQLite from looking at the damage behind the range.
            string readable = $"SELECT * FROM {table} NOT INDEXED WHERE id >= ?1 ORDER BY id LIMIT ?2";
            sql.Run($"INSERT INTO rescued SELECT * FROM ({readable}) WHERE {condition}", from, count);
        }

        sql.Execute("PRAGMA writable_schema = ON");
        sql.Run("DELETE FROM sqlite_schema WHERE tbl_name = ?1", table);
        sql.Run("UPDATE sqlite_schema SET name = ?1, tbl_name = ?1, sql = ?2 WHERE name = 'rescued'", table, definitions[0]);
        sql.Execute("PRAGMA writable_schema = RESET");
        definitions[1..].ForEach(index => sql.Execute(index));
    }

    /// <summary>The first readable entry with this key or a higher one; null if there is none.</summary>
    private long? FindFrom(long from)
    {
        long step = 0;
        while (step <= Math.Min(LongestStretch, long.MaxValue - from))
        {
            if (TryFind(from + step, out long? found))
            {
                return found;
            }

            step += step < SingleSteps ? 1 : step;
        }

        return null;
    }

    private bool TryFind(long from, out long? found)
    {
        long? next = null;
        bool isReadable = IsReadable(() =>
            sql.ForEach(
                $"SELECT id, {condition} FROM {table} NOT INDEXED WHERE id >= ?1 ORDER BY id LIMIT 1",
                row => next = row.Number(0),
                from
            )
        );
        found = next;
        return isReadable && !(next < from);
    }

    /// <summary>Counts the entries up to the first that cannot be read. A damaged page can also show keys in a wrong order.</summary>
    private (long Last, long Count) CountUntilDamage(long from)
    {
        (long last, long count) = (from, 0);

        IsReadable(() =>
        {
            using Rows found = sql.Query($"SELECT id, {condition} FROM {table} NOT INDEXED WHERE id >= ?1 ORDER BY id", from);
            while (found.Read() && (count == 0 || found.Number(0) > last))
            {
                (last, count) = (found.Number(0), count + 1);
            }
        });
        return (last, count);
    }

    /// <summary>
    /// Removes the former table's pages, without holding the database in memory. If there is no room for that, they stay and take up space,
    /// and <c>verify</c> says so.
    /// </summary>
    private void FreePages()
    {
        try
        {
            sql.Execute("PRAGMA temp_store = FILE");
            sql.Execute("VACUUM");
        }
        catch (StorageException)
        {
            // The log is repaired anyway.
        }
    }

    private static bool IsReadable(Action read)
    {
        try
        {
            read();
            return true;
        }
        catch (StorageException lost) when (lost.Driver is { IsDamage: true })
        {
            return false;
        }
    }
}
