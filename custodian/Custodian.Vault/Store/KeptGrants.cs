using System.Text;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Store;

/// <summary>A grant with all that happened to it.</summary>
/// <param name="Reader">The name of the reader's row.</param>
/// <param name="State">What its reader gets.</param>
internal sealed record KeptGrant(ObjectHash Hash, byte[] Reader, ReceivedGrant State)
{
    /// <summary>The key of the log's entry "granted"; 0 if the log lost it.</summary>
    internal long GrantedEntry { get; set; }

    /// <summary>The key of the log's entry "withdrawn"; 0 if there is none.</summary>
    internal long WithdrawnEntry { get; set; }

    internal long NewestEntry => Math.Max(GrantedEntry, WithdrawnEntry);
}

/// <summary>Finds grants by their hashes, also those of deleted accounts.</summary>
internal static class KeptGrants
{
    private const string FindBoth = """
        SELECT reader, signed, consent, withdrawal FROM grants WHERE hash = ?1
        UNION ALL SELECT reader, signed, consent, withdrawal FROM ended_grants WHERE hash = ?1
        """;

    private const string FindEvents = "SELECT kind, time_ms, entry, new_signing FROM grant_events WHERE hash = ?1 ORDER BY id";

    /// <summary>The hash of the oldest grant with this id that a reader got; null if there is none.</summary>
    internal static ObjectHash? FindHash(Sql sql, byte[] reader, GrantId id)
    {
        // SQLite's index leaves out empty ids. SQLite uses it only if the query does that, too.
        const string Find = """
            SELECT hash FROM grant_events
            WHERE reader = (SELECT id FROM readers WHERE row = ?1) AND grant_id = ?2 AND grant_id <> ?3 ORDER BY id LIMIT 1
            """;
        byte[]? hash = sql.ReadFirst(Find, found => found.Blob(0), reader, id.ToArray(), Array.Empty<byte>());
        return hash is null ? null : GrantTable.HashOf(hash);
    }

    /// <summary>Announces <see cref="Find"/>.</summary>
    internal static void Expect(Sql sql, ObjectHash hash)
    {
        sql.Expect(FindBoth, hash.ToArray());
        sql.Expect(FindEvents, hash.ToArray());
    }

    internal static KeptGrant? Find(Sql sql, ObjectHash hash)
    {
        using Rows found = sql.Query(FindBoth, hash.ToArray());
        if (!found.Read())
        {
            return null;
        }

        var state = new ReceivedGrant
        {
            Grant = Encoding.UTF8.GetString(found.Blob(1)),
            Consent = UnsafeByteOperations.UnsafeWrap(found.Blob(2)),
            Withdrawal = Encoding.UTF8.GetString(found.Blob(3)),
        };
        var grant = new KeptGrant(hash, found.Blob(0), state);
        AddEvents(sql, grant);
        return grant;
    }

    private static void AddEvents(Sql sql, KeptGrant grant)
    {
        using Rows found = sql.Query(FindEvents, grant.Hash.ToArray());
        while (found.Read())
        {
            switch ((GrantEventKind)found.Number(0))
            {
                case GrantEventKind.Granted:
                    (grant.State.GrantedMs, grant.GrantedEntry) = (found.Number(1), found.Number(2));
                    break;
                case GrantEventKind.Withdrawn:
                    (grant.State.WithdrawnMs, grant.WithdrawnEntry) = (found.Number(1), found.Number(2));
                    grant.State.NewSigning = found.Text(3);
                    break;
                case GrantEventKind.OwnerDeleted:
                    grant.State.DeletedMs = found.Number(1);
                    break;
            }
        }
    }
}
