namespace Custodian.Node.Store;

/// <summary>Reads all account rows, in the order of their keys.</summary>
internal static class AccountPages
{
    /// <summary>Reads the keys and names of all account rows. Each page is a separate read, so the caller can write in between.</summary>
    internal static IEnumerable<List<(long Id, byte[] Row)>> Read(Sql sql, long size)
    {
        long? next = RowKeys.Lowest;
        while (next is { } from && ReadOne(sql, from, size) is [.., var last] page)
        {
            yield return page;
            next = RowKeys.After(last.Id);
        }
    }

    /// <summary>Reads one page, from a key on.</summary>
    internal static List<(long Id, byte[] Row)> ReadOne(Sql sql, long from, long size) =>
        sql.ReadAll(
            "SELECT id, row FROM accounts WHERE id >= ?1 ORDER BY id LIMIT ?2",
            found => (found.Number(0), found.Blob(1)),
            from,
            size
        );
}
