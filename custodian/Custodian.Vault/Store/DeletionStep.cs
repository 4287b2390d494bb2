namespace Custodian.Vault.Service.Store;

/// <summary>Chooses the rows that one transaction deletes, so that it is short and writes little to the write-ahead log.</summary>
internal static class DeletionStep
{
    /// <summary>A step ends with the row that makes it longer than this, in bytes.</summary>
    private const long MostBytes = 1 << 20;

    /// <summary>A row and its entries in indexes change at least one page of the database.</summary>
    private const long RowBytes = 4096;

    /// <param name="query">Has the length of the row as its second column, and no LIMIT.</param>
    internal static List<T> Read<T>(Sql sql, string query, Func<Rows, T> read, params ReadOnlySpan<object> values)
    {
        List<T> rows = [];
        using Rows found = sql.Query($"{query} LIMIT {MostBytes / RowBytes}", values);
        for (long bytes = 0; bytes < MostBytes && found.Read(); bytes += RowBytes + found.Number(1))
        {
            rows.Add(read(found));
        }

        return rows;
    }
}
