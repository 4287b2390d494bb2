using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Store;

/// <summary>Reads a reader's events behind a cursor. Each step uses an index, so the older events cost nothing.</summary>
internal sealed class ReceivedAnswer
{
    /// <summary>An answer ends with the group that brings it to this many events, or to this many bytes.</summary>
    private const int MostEvents = 256;

    /// <inheritdoc cref="MostEvents"/>
    private const int MostBytes = 4 << 20;

    private static readonly string FindEvents = $"""
        SELECT kind, hash, time_ms, number, first, entry, coalesce(
          (SELECT bytes FROM grants WHERE hash = told.hash), (SELECT bytes FROM ended_grants WHERE hash = told.hash), 0)
        FROM grant_events AS told WHERE reader = ?1 AND number > ?2 ORDER BY number LIMIT {Paging.Size}
        """;

    private readonly Sql _sql;
    private readonly long _reader;
    private readonly long _newest;
    private readonly ReceivedCursor _from;

    /// <param name="sql">A reader's, in a transaction.</param>
    /// <param name="row">The name of the reader's row.</param>
    /// <param name="cursor">Null to read from the beginning.</param>
    internal ReceivedAnswer(Sql sql, byte[] row, ReceivedCursor? cursor)
    {
        _sql = sql;
        (_reader, _newest) = sql.ReadAll("SELECT id, newest FROM readers WHERE row = ?1", found => (found.Number(0), found.Number(1)), row)
            .SingleOrDefault();
        long epoch = VaultLogTable.Instance.ReadEpoch(sql);
        IsRestored = cursor is { } given && !given.Holds(epoch, _newest, FindId(given.Number));
        _from = cursor is null || IsRestored ? ReceivedCursor.Start(epoch) : cursor.Value;
    }

    /// <summary>Whether the cursor does not hold, so that the events begin again.</summary>
    internal bool IsRestored { get; }

    /// <summary>The key of the newest entry of the log that the written events name; 0 if they name none.</summary>
    internal long NewestEntry { get; private set; }

    /// <summary>Whether the reader has anything to learn.</summary>
    internal bool HasEvents =>
        IsRestored || _sql.Finds("SELECT 1 FROM grant_events WHERE reader = ?1 AND number > ?2 LIMIT 1", _reader, _from.Number);

    /// <summary>Writes whole groups, each with its cursor. If there are none, it writes only a cursor.</summary>
    /// <returns>Whether there are further events.</returns>
    internal bool Write(Action<ReceivedResponse> send)
    {
        using IEnumerator<StoredEvent> found = Paging
            .Walk(_from.Number, after => _sql.ReadAll(FindEvents, StoredEvent.Read, _reader, after), each => each.Number)
            .Announced(each => KeptGrants.Expect(_sql, each.Grant), each => each.GrantBytes)
            .GetEnumerator();
        (ReceivedCursor at, int events, long bytes) = (_from, 0, 0);
        bool hasNext = found.MoveNext();
        do
        {
            for (long group = hasNext ? found.Current.First : 0; hasNext && found.Current.First == group; hasNext = found.MoveNext())
            {
                GrantEvent next = Describe(found.Current);
                send(new ReceivedResponse { Event = next });
                at = ReceivedCursor.Behind(at.Epoch, found.Current.Number, next.Id.Span);
                (events, bytes) = (events + 1, bytes + next.CalculateSize());
                NewestEntry = Math.Max(NewestEntry, found.Current.Entry);
            }

            send(new ReceivedResponse { Cursor = UnsafeByteOperations.UnsafeWrap(at.ToArray()) });
        } while (hasNext && events < MostEvents && bytes < MostBytes);

        return hasNext;
    }

    /// <summary>If the grant's row is lost, the event has an empty grant. The reader skips it, and gets the events behind it.</summary>
    private GrantEvent Describe(StoredEvent stored) =>
        new()
        {
            Id = UnsafeByteOperations.UnsafeWrap(GrantEventId.Of(stored.Kind, stored.Grant, stored.TimeMs)),
            Kind = stored.Kind,
            TimeMs = stored.TimeMs,
            Grant = KeptGrants.Find(_sql, stored.Grant)?.State ?? new ReceivedGrant(),
        };

    private static byte[] IdOf(Rows found) =>
        GrantEventId.Of((GrantEventKind)found.Number(0), GrantTable.HashOf(found.Blob(1)), found.Number(2));

    private byte[]? FindId(long number) =>
        _sql.ReadFirst("SELECT kind, hash, time_ms FROM grant_events WHERE reader = ?1 AND number = ?2", IdOf, _reader, number);

    /// <summary>A row of <c>grant_events</c>, with the size of its grant.</summary>
    private sealed record StoredEvent(
        GrantEventKind Kind,
        ObjectHash Grant,
        long TimeMs,
        long Number,
        long First,
        long Entry,
        long GrantBytes
    )
    {
        internal static StoredEvent Read(Rows found) =>
            new(
                (GrantEventKind)found.Number(0),
                GrantTable.HashOf(found.Blob(1)),
                found.Number(2),
                found.Number(3),
                found.Number(4),
                found.Number(5),
                found.Number(6)
            );
    }
}
