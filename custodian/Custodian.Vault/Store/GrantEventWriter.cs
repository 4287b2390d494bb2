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
/// <param name="told">Gets the keys of these readers (see <see cref="ReaderSignals"/>).</param>
internal sealed class GrantEventWriter(Sql sql, ISet<UInt128> told)
{
    /// <summary>SQL's condition that the last word to the reader of a grant in force was that the owner's account is set aside.</summary>
    private static readonly string IsToldAside =
        $"(SELECT kind FROM grant_events WHERE hash = grants.hash ORDER BY id DESC LIMIT 1) IS {(int)GrantEventKind.OwnerSetAside}";

    private readonly Dictionary<long, long> _groups = [];

    /// <summary>The keys of the accounts that are set aside, and have a reader who does not know that yet.</summary>
    internal static List<long> ReadUntoldAside(Sql sql, long nowMs) =>
        sql.ReadAll(
            $"""
            SELECT id FROM accounts WHERE reset_ms BETWEEN 1 AND ?1 AND length(keys) > 0
            AND EXISTS (SELECT 1 FROM grants WHERE account = accounts.id AND withdrawn_counter = 0 AND NOT {IsToldAside})
            """,
            found => found.Number(0),
            nowMs
        );

    /// <param name="reader">The name of the reader's row.</param>
    internal void Tell(byte[] reader, NewGrantEvent about)
    {
        (long key, long number) = sql.ReadAll(
            "INSERT INTO readers (row, newest) VALUES (?1, 1) ON CONFLICT (row) DO UPDATE SET newest = newest + 1 RETURNING id, newest",
            found => (found.Number(0), found.Number(1)),
            reader
        )[0];
        _groups.TryAdd(key, number);
        sql.Write(
            """
            INSERT INTO grant_events (reader, number, first, kind, hash, time_ms, entry, grant_id, new_signing)
            VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)
            """,
            key,
            number,
            _groups[key],
            (long)about.Kind,
            about.Grant.ToArray(),
            about.TimeMs,
            about.Entry,
            about.Id?.ToArray() ?? [],
            about.NewSigning is { } signing ? Encoding.UTF8.GetString(JsonText.Write(signing.Write)) : ""
        );
        told.Add(ReaderSignals.KeyOf(reader));
    }

    /// <summary>Tells the readers of an account's grants in force that it is set aside, unless they know.</summary>
    internal void TellAside(AccountHead owner) => TellEach(owner, $"NOT {IsToldAside}", GrantEventKind.OwnerSetAside, owner.ResetMs);

    /// <summary>Tells those readers that it is back.</summary>
    internal void TellBack(AccountHead owner, long nowMs) => TellEach(owner, IsToldAside, GrantEventKind.OwnerBack, nowMs);

    private void TellEach(AccountHead owner, string which, GrantEventKind kind, long timeMs)
    {
        List<(byte[] Reader, ObjectHash Hash)> grants = sql.ReadAll(
            $"SELECT reader, hash FROM grants WHERE account = ?1 AND withdrawn_counter = 0 AND {which} ORDER BY counter",
            found => (found.Blob(0), GrantTable.HashOf(found.Blob(1))),
            owner.Holder
        );
        grants.ForEach(grant => Tell(grant.Reader, new NewGrantEvent(kind, grant.Hash, timeMs)));
    }
}
