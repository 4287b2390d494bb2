using System.Text;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Store;

/// <summary>Something that happened to a grant, for its reader.</summary>
/// <param name="Grant">The hash of the grant.</param>
/// <param name="TimeMs">When it happened, in Unix ms.</param>
internal sealed record NewGrantEvent(GrantEventKind Kind, ObjectHash Grant, long TimeMs)
{
    /// <summary>The key of its entry in the log; 0 if it has none.</summary>
    internal long Entry { get; init; }

    /// <summary>The grant's id, if this is its first event.</summary>
    internal GrantId? Id { get; init; }

    /// <summary>For a withdrawal: the owner's signing key, if the account got new keys since the grant.</summary>
    internal PublicJwk? NewSigning { get; init; }
}

/// <summary>
/// Appends to the events of readers, in the transaction that makes them happen. All that one writer tells one reader is one group.
/// </summary>
/// <remarks>It reads nothing for an event, so that many events need no more round trips than one.</remarks>
internal sealed class GrantEventWriter
{
    /// <summary>SQL's condition that the last word to the reader of a grant in force was that the owner's account is set aside.</summary>
    private static readonly string IsToldAside = $"""
        coalesce((SELECT kind FROM grant_events WHERE hash = grants.hash ORDER BY id DESC LIMIT 1), 0) = {(int)GrantEventKind.OwnerSetAside}
        """;

    private static readonly string AddReader =
        $"INSERT INTO readers (id, row, newest) VALUES ({RowKeys.Next("readers")}, ?1, 0) ON CONFLICT (row) DO NOTHING";

    private static readonly string AddEvent = $"""
        INSERT INTO grant_events (id, reader, number, first, kind, hash, time_ms, entry, grant_id, new_signing)
        SELECT {RowKeys.Next("grant_events")}, id, newest + ?2, newest + 1, ?3, ?4, ?5, ?6, ?7, ?8 FROM readers WHERE row = ?1
        """;

    private readonly Sql _sql;

    /// <summary>For each reader, the name of its row and how many events its group has.</summary>
    private readonly Dictionary<UInt128, (byte[] Row, long Count)> _groups = [];

    private GrantEventWriter(Sql sql) => _sql = sql;

    /// <summary>Runs a write that has events for readers.</summary>
    /// <param name="told">Gets the keys of these readers (see <see cref="ReaderSignals"/>).</param>
    internal static T Run<T>(Sql sql, ISet<UInt128> told, Func<GrantEventWriter, T> write)
    {
        var events = new GrantEventWriter(sql);
        T result = write(events);

        // Once for each reader: in PostgreSQL, each update of the same row in one transaction is slower than the one before.
        foreach ((byte[] row, long count) in events._groups.Values)
        {
            sql.Write("UPDATE readers SET newest = newest + ?2 WHERE row = ?1", row, count);
        }

        told.UnionWith(events._groups.Keys);
        return result;
    }

    /// <summary>The keys of the accounts that are set aside, and have a reader who does not know that yet. 10,000 at most.</summary>
    internal static List<long> ReadUntoldAside(Sql sql, long nowMs) =>
        sql.ReadAll(
            $"""
            SELECT id FROM accounts WHERE reset_ms BETWEEN 1 AND ?1 AND length(keys) > 0
            AND EXISTS (SELECT 1 FROM grants WHERE account = accounts.id AND withdrawn_counter = 0 AND NOT {IsToldAside}) LIMIT 10000
            """,
            found => found.Number(0),
            nowMs
        );

    /// <param name="reader">The name of the reader's row.</param>
    internal void Tell(byte[] reader, NewGrantEvent about)
    {
        UInt128 key = ReaderSignals.KeyOf(reader);
        long count = _groups.GetValueOrDefault(key).Count + 1;
        _groups[key] = (reader, count);
        if (count == 1)
        {
            _sql.Run(AddReader, reader);
        }

        _sql.Write(
            AddEvent,
            reader,
            count,
            (long)about.Kind,
            about.Grant.ToArray(),
            about.TimeMs,
            about.Entry,
            about.Id?.ToArray() ?? [],
            about.NewSigning is { } signing ? Encoding.UTF8.GetString(JsonText.Write(signing.Write)) : ""
        );
    }

    /// <summary>Tells the readers of an account's grants in force that it is set aside, unless they know.</summary>
    /// <param name="sinceMs">The time of its reset, or of its suspension.</param>
    internal void TellAside(AccountHead owner, long sinceMs) =>
        TellEach(owner, $"NOT {IsToldAside}", GrantEventKind.OwnerSetAside, sinceMs);

    /// <summary>Tells those readers that it is back.</summary>
    internal void TellBack(AccountHead owner, long nowMs) => TellEach(owner, IsToldAside, GrantEventKind.OwnerBack, nowMs);

    private void TellEach(AccountHead owner, string which, GrantEventKind kind, long timeMs)
    {
        List<(byte[] Reader, ObjectHash Hash)> grants = _sql.ReadAll(
            $"SELECT reader, hash FROM grants WHERE account = ?1 AND withdrawn_counter = 0 AND {which} ORDER BY counter",
            found => (found.Blob(0), GrantTable.HashOf(found.Blob(1))),
            owner.LiveId
        );
        grants.ForEach(grant => Tell(grant.Reader, new NewGrantEvent(kind, grant.Hash, timeMs)));
    }
}
