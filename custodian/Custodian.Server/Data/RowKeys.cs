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
    internal static string Next(string table, string column = "id") => $"(SELECT coalesce(max({column}), 0) + 1 FROM {table})";

    /// <summary>
    /// SQL for the key of a new row: free in both columns, and above the keys that either column uses. If a row has the highest possible
    /// key, the search continues below it.
    /// </summary>
    /// <remarks>The inner limit makes the database merge the two columns from the top and read no more than needed.</remarks>
    internal static string New((string Table, string Column) one, (string Table, string Column) other) =>
        $"""
            coalesce((
              SELECT used + 1 FROM (
                SELECT {one.Column} AS used FROM {one.Table} UNION ALL SELECT {other.Column} FROM {other.Table}
                ORDER BY used DESC LIMIT {long.MaxValue}) AS keys
              WHERE {HasRoomAbove("used", one)} AND {HasRoomAbove("used", other)} LIMIT 1), 1)
            """;

    /// <summary>SQL that is true for a key if the next one is free in the column.</summary>
    /// <remarks>For NOT EXISTS, PostgreSQL would read the whole column at each write while the table is small.</remarks>
    internal static string HasRoomAbove(string key, (string Table, string Column) column) =>
        $"{key} BETWEEN 0 AND {long.MaxValue - 1} AND (SELECT 1 FROM {column.Table} WHERE {column.Column} = {key} + 1 LIMIT 1) IS NULL";
}
