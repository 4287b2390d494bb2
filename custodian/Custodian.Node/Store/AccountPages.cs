namespace Custodian.Node.Store;

/// <summary>Reads all account rows, in the order of their keys.</summary>
internal static class AccountPages
{
    private const string Page = "SELECT id, row FROM accounts WHERE id >= ?1 ORDER BY id LIMIT ?2";

    /// <summary>Reads the keys and names of all account rows. Each page is a separate read, so the caller can write in between.</summary>
    internal static IEnumerable<IReadOnlyList<(long Id, byte[] Row)>> Read(SqliteConnection connection, long size)
    {
        using var statement = new Statement(connection, Page);
        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            List<(long Id, byte[] Row)> page = ReadPage(statement, from, size);
            if (page.Count == 0)
            {
                yield break;
            }

            yield return page;
            next = RowKeys.After(page[^1].Id);
        }
    }

    /// <summary>Reads one page, from a key on.</summary>
    internal static IReadOnlyList<(long Id, byte[] Row)> ReadOne(SqliteConnection connection, long from, long size)
    {
        using var statement = new Statement(connection, Page);
        return ReadPage(statement, from, size);
    }

    private static List<(long Id, byte[] Row)> ReadPage(Statement statement, long from, long size)
    {
        using Statement.Rows reader = statement.Query(from, size);
        List<(long, byte[])> page = [];
        while (reader.Read())
        {
            page.Add((reader.Number(0), reader.Blob(1)));
        }

        return page;
    }
}
