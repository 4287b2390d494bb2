using Custodian.Server.Data;

namespace Custodian.Server.Operating;

/// <summary>Copies one table to another database, and compares the two. Holds one page of rows in memory at a time.</summary>
internal sealed class TableCopy(TableShape table, Sql source, Sql target)
{
    internal const long PageRows = 1000;

    /// <summary>A page ends with the row that takes it to this size. A vault's rows can have megabytes.</summary>
    internal const long PageBytes = 2 << 20;

    private readonly string _columns = string.Join(", ", table.Columns.Select(column => $"\"{column.Name}\""));

    /// <summary>Copies all rows into the empty table of the target. Each page is one transaction.</summary>
    /// <param name="eachPage">Runs first in each transaction. If it throws, the copy ends.</param>
    /// <exception cref="StorageException">A database failed.</exception>
    /// <exception cref="InvalidCastException">The source has a value of another type.</exception>
    internal void Copy(Action eachPage)
    {
        string insert =
            $"INSERT INTO \"{table.Name}\" ({_columns}) VALUES ({string.Join(", ", table.Columns.Select((_, i) => $"?{i + 1}"))})";
        foreach (object[] range in Ranges())
        {
            // The page is read before the transaction begins, because PostgreSQL ends a write transaction that waits.
            List<object[]> rows = Read(source, range);
            target.InTransaction(() =>
            {
                eachPage();
                rows.ForEach(row => target.Write(insert, row));
            });
        }
    }

    /// <summary>Reads both tables again, and compares every value.</summary>
    /// <returns>The number of rows; null if the tables differ.</returns>
    /// <exception cref="StorageException">A database failed.</exception>
    internal long? Compare(CancellationToken cancellation)
    {
        long count = 0;
        foreach (object[] range in Ranges())
        {
            cancellation.ThrowIfCancellationRequested();
            List<object[]> rows = Read(source, range);
            if (!AreEqual(rows, Read(target, range)))
            {
                return null;
            }

            count += rows.Count;
        }

        return count == target.Number($"SELECT count(*) FROM \"{table.Name}\"") ? count : null;
    }

    private static bool AreEqual(object[] one, object[] other) =>
        one.Zip(other)
            .All(pair => pair is (byte[] first, byte[] second) ? first.AsSpan().SequenceEqual(second) : pair.First.Equals(pair.Second));

    /// <summary>The rows of a table without a number as its key come in any order: the two databases sort text differently.</summary>
    private bool AreEqual(List<object[]> one, List<object[]> other) =>
        one.Count == other.Count
        && (
            table.Key is null
                ? one.TrueForAll(row => other.Exists(candidate => AreEqual(row, candidate)))
                : one.Zip(other).All(pair => AreEqual(pair.First, pair.Second))
        );

    /// <summary>The first and the last key of each page of the source. A table without such keys is one page.</summary>
    private IEnumerable<object[]> Ranges()
    {
        if (table.Key is not { } key)
        {
            yield return [];
            yield break;
        }

        string bytes = string.Concat(table.Columns.Where(c => c.Type != ColumnType.Number).Select(c => $" + length(\"{c.Name}\")"));
        string sizes =
            $"SELECT \"{key}\", CAST(0{bytes} AS BIGINT) FROM \"{table.Name}\" WHERE \"{key}\" >= ?1 ORDER BY 1 LIMIT {PageRows}";
        for (long? next = RowKeys.Lowest; next is { } first && FindEnd(sizes, first) is { } last; next = RowKeys.After(last))
        {
            yield return [first, last];
        }
    }

    /// <summary>The last key of the page that begins at a key. Null if no row is left.</summary>
    private long? FindEnd(string sizes, long first)
    {
        long? last = null;
        using Rows found = source.Query(sizes, first);
        for (long bytes = 0; bytes < PageBytes && found.Read(); bytes += found.Number(1))
        {
            last = found.Number(0);
        }

        return last;
    }

    private List<object[]> Read(Sql sql, object[] range)
    {
        string page = table.Key is { } key ? $" WHERE \"{key}\" BETWEEN ?1 AND ?2 ORDER BY \"{key}\"" : "";
        return sql.ReadAll($"SELECT {_columns} FROM \"{table.Name}\"{page}", ReadRow, range);
    }

    private object[] ReadRow(Rows found) =>
        [
            .. table.Columns.Select(
                (column, i) =>
                    column.Type switch
                    {
                        ColumnType.Number => found.Number(i),
                        ColumnType.Text => found.Text(i),
                        _ => (object)found.Blob(i),
                    }
            ),
        ];
}
