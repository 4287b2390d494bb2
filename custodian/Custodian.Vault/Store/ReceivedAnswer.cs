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

    /// <summary>Whether the cursor does not hold, so that the events begin anew.</summary>
    internal bool IsRestored { get; }

    /// <summary>Whether the reader has anything to learn.</summary>
    internal bool HasNews =>
        IsRestored || _sql.Finds("SELECT 1 FROM grant_events WHERE reader = ?1 AND number > ?2", _reader, _from.Number);

    /// <summary>Writes whole groups, each with its cursor. If there are none, it writes only a cursor.</summary>
    /// <returns>Whether there are further events.</returns>
    internal bool Write(Action<ReceivedResponse> send)
    {
        using Rows found = _sql.Query(
            "SELECT kind, hash, time_ms, number, first FROM grant_events WHERE reader = ?1 AND number > ?2 ORDER BY number",
            _reader,
            _from.Number
        );
        (ReceivedCursor at, int events, long bytes) = (_from, 0, 0);
        bool hasNext = found.Read();
        do
        {
            for (long group = hasNext ? found.Number(4) : 0; hasNext && found.Number(4) == group; hasNext = found.Read())
            {
                GrantEvent next = ReadEvent(found);
                send(new ReceivedResponse { Event = next });
                at = ReceivedCursor.Behind(at.Epoch, found.Number(3), next.Id.Span);
                (events, bytes) = (events + 1, bytes + next.CalculateSize());
            }

            send(new ReceivedResponse { Cursor = UnsafeByteOperations.UnsafeWrap(at.ToArray()) });
        } while (hasNext && events < MostEvents && bytes < MostBytes);

        return hasNext;
    }

    /// <summary>If the grant's row is lost, the event has an empty grant. The reader skips it, and gets the events behind it.</summary>
    private GrantEvent ReadEvent(Rows found) =>
        new()
        {
            Id = UnsafeByteOperations.UnsafeWrap(IdOf(found)),
            Kind = (GrantEventKind)found.Number(0),
            TimeMs = found.Number(2),
            Grant = KeptGrants.Find(_sql, GrantTable.HashOf(found.Blob(1)))?.State ?? new ReceivedGrant(),
        };

    private static byte[] IdOf(Rows found) =>
        GrantEventId.Of((GrantEventKind)found.Number(0), GrantTable.HashOf(found.Blob(1)), found.Number(2));

    private byte[]? FindId(long number) =>
        _sql.ReadFirst("SELECT kind, hash, time_ms FROM grant_events WHERE reader = ?1 AND number = ?2", IdOf, _reader, number);
}
