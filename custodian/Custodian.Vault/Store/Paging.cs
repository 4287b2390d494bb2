namespace Custodian.Vault.Service.Store;

/// <summary>
/// Reads many rows in pages. PostgreSQL sends all rows of a query at once, and each query waits for the network. A page limits the memory,
/// and its queries share one round trip.
/// </summary>
internal static class Paging
{
    /// <summary>The most rows or items of a page.</summary>
    internal const int Size = 128;

    /// <summary>A page ends with the item that brings it to this many bytes.</summary>
    private const long MostBytes = 4 << 20;

    /// <summary>Reads all rows of a query, page by page. No statement is running while the caller has a row.</summary>
    /// <param name="query">Gives the rows behind a key, in the order of their keys, and <see cref="Size"/> at most.</param>
    /// <param name="after">The key to begin behind.</param>
    internal static IEnumerable<T> Walk<T>(long after, Func<long, List<T>> query, Func<T, long> keyOf)
    {
        for (List<T> page = query(after); ; page = query(keyOf(page[^1])))
        {
            foreach (T row in page)
            {
                yield return row;
            }

            if (page.Count < Size)
            {
                yield break;
            }
        }
    }

    /// <summary>Gives the items one by one. Before the first item of each page, it announces the queries for the whole page.</summary>
    /// <param name="expect">
    /// Announces the queries for one item (<see cref="Sql.Expect"/>). In a write, the caller must make each of them, and must change no row
    /// that a later item reads.
    /// </param>
    /// <param name="bytesOf">How much the queries for an item read. Null if their rows are always short.</param>
    internal static IEnumerable<T> Announced<T>(this IEnumerable<T> items, Action<T> expect, Func<T, long>? bytesOf = null)
    {
        foreach (List<T> page in Split(items, bytesOf))
        {
            page.ForEach(expect);
            foreach (T item in page)
            {
                yield return item;
            }
        }
    }

    private static IEnumerable<List<T>> Split<T>(IEnumerable<T> items, Func<T, long>? bytesOf)
    {
        (List<T> page, long bytes) = ([], 0);
        foreach (T item in items)
        {
            page.Add(item);
            bytes += bytesOf?.Invoke(item) ?? 0;
            if (page.Count == Size || bytes >= MostBytes)
            {
                yield return page;
                (page, bytes) = ([], 0);
            }
        }

        yield return page;
    }
}
