namespace Custodian.Server.Data;

/// <summary>
/// Row keys. A server uses 1 and above, but no MAC covers the keys. So somebody who edits the database can give a row any key, also 0, the
/// lowest and the highest.
/// </summary>
internal static class RowKeys
{
    /// <summary>The lowest possible key. Reading a whole table starts here.</summary>
    internal const long Lowest = long.MinValue;

    /// <summary>The next key to read from. Null after the highest possible key.</summary>
    internal static long? After(long key) => key == long.MaxValue ? null : key + 1;

    /// <summary>Gives the rows from a key on, also those that are appended meanwhile. Each page is a read of its own.</summary>
    /// <param name="readPage">Reads some rows from a key on, in the order of their keys. An empty page ends the walk.</param>
    internal static async IAsyncEnumerable<T> WalkAsync<T>(long from, Func<long, Task<List<T>>> readPage, Func<T, long> keyOf)
    {
        long? next = from;
        while (next is { } start && await readPage(start) is [.., var last] page)
        {
            next = After(keyOf(last));
            foreach (T row in page)
            {
                yield return row;
            }
        }
    }

    /// <summary>SQL for the key of a new row: one above the highest. Writers take turns, so no sequence is needed, and none leaves gaps.</summary>
    /// <remarks>If a table's newest rows are often deleted, use <see cref="Rising"/>.</remarks>
    internal static string Next(string table) => $"coalesce((SELECT id + 1 FROM {table} ORDER BY id DESC LIMIT 1), 1)";

    /// <summary>SQL for the key of a new row: above all keys of the table, and at least the <see cref="Floor"/>. It may leave a gap.</summary>
    internal static string Rising(Sql sql, string table) =>
        Floor(sql) is { } floor
            ? $"coalesce((SELECT id + 1 FROM {table} WHERE id >= {floor} ORDER BY id DESC LIMIT 1), {floor})"
            : Next(table);

    /// <summary>SQL for the lowest key of a new row: PostgreSQL's time in microseconds. Null on SQLite, which needs no floor.</summary>
    /// <remarks>
    /// PostgreSQL keeps deleted rows while an older snapshot is open, and a search for the highest key would read them all. A floor that
    /// rises leaves them below the search. A wrong clock only loses that saving, because a new key is still above every row's key.
    /// </remarks>
    internal static string? Floor(Sql sql) => sql.IsShared ? "CAST(extract(epoch FROM statement_timestamp()) * 1000000 AS BIGINT)" : null;

    /// <summary>
    /// SQL for the key of a new row: free in both columns, and above the keys that either column uses. If a row has the highest possible
    /// key, the search continues below it.
    /// </summary>
    /// <param name="floor">SQL for the lowest key to search and to give. SQLite must get none, or it may sort both columns.</param>
    /// <remarks>The inner limit makes the database merge the two columns from the top and read no more than needed.</remarks>
    internal static string New((string Table, string Column) one, (string Table, string Column) other, string? floor = null)
    {
        string all = $"SELECT {one.Column} AS used FROM {one.Table} UNION ALL SELECT {other.Column} FROM {other.Table}";
        string searched = floor is null ? all : $"SELECT used FROM ({all}) AS merged WHERE used >= {floor}";
        return $"""
            coalesce((
              SELECT used + 1 FROM ({searched} ORDER BY used DESC LIMIT {long.MaxValue}) AS keys
              WHERE {HasRoomAbove("used", one)} AND {HasRoomAbove("used", other)} LIMIT 1), {floor ?? "1"})
            """;
    }

    /// <summary>SQL that is true for a key if the next one is free in the column.</summary>
    /// <remarks>For NOT EXISTS, PostgreSQL would read the whole column at each write while the table is small.</remarks>
    internal static string HasRoomAbove(string key, (string Table, string Column) column) =>
        $"{key} BETWEEN 0 AND {long.MaxValue - 1} AND (SELECT 1 FROM {column.Table} WHERE {column.Column} = {key} + 1 LIMIT 1) IS NULL";
}
