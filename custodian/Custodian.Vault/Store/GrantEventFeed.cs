namespace Custodian.Vault.Service.Store;

/// <summary>Follows the events of all readers, whichever replica wrote them. Not thread-safe.</summary>
internal sealed class GrantEventFeed
{
    private const string Events = "SELECT id, (SELECT row FROM readers WHERE id = told.reader), number FROM grant_events AS told";
    private const string FindUpTo = $"{Events} WHERE id <= ?1 ORDER BY id DESC LIMIT 1";

    private static readonly string FindBehind = $"{Events} WHERE id > ?1 ORDER BY id LIMIT {Paging.Size}";

    private Place? _seen;

    /// <summary>Makes the next look begin at the newest event.</summary>
    internal void Skip() => _seen = null;

    /// <summary>Finds the readers who got an event since the last look.</summary>
    /// <returns>
    /// Their keys (see <see cref="ReaderSignals"/>). Null if any reader may have got one: this is the first look, or the event that was
    /// seen last is gone. Then its key may be used again.
    /// </returns>
    internal HashSet<UInt128>? Look(Sql sql)
    {
        if (_seen is not { } seen || !IsThere(sql, seen))
        {
            _seen = ReadUpTo(sql, long.MaxValue);
            return null;
        }

        HashSet<UInt128> readers = [];
        foreach (Place next in Paging.Walk(seen.Id, after => sql.ReadAll(FindBehind, Read, after), place => place.Id))
        {
            readers.Add(next.Reader);
            seen = next;
        }

        _seen = seen;
        return readers;
    }

    private static bool IsThere(Sql sql, Place seen)
    {
        sql.Expect(FindBehind, seen.Id);
        return ReadUpTo(sql, seen.Id) == seen;
    }

    private static Place ReadUpTo(Sql sql, long id) => sql.ReadAll(FindUpTo, Read, id).SingleOrDefault();

    private static Place Read(Rows found) => new(found.Number(0), ReaderSignals.KeyOf(found.Blob(1)), found.Number(2));

    /// <summary>An event. The default value lies before the first one.</summary>
    private readonly record struct Place(long Id, UInt128 Reader, long Number);
}
