using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// The grants of deleted accounts. Each keeps what its reader needs as proof, and nothing that opens data. They go on counting for the limits
/// of the owner's login. Otherwise, somebody could flood a reader or the disk by deleting an account and beginning it again.
/// </summary>
internal static class EndedGrantTable
{
    /// <summary>How long they are kept.</summary>
    internal static readonly TimeSpan KeepTime = TimeSpan.FromDays(90);

    /// <summary>A step of forgetting ends with the grant that makes it longer than this, in bytes.</summary>
    private const long StepBytes = 1 << 20;

    /// <summary>A grant and its events change at least one page of the database.</summary>
    private const long RowBytes = 4096;

    /// <summary>Keeps a grant whose row is about to be deleted with its account, and tells its reader.</summary>
    /// <param name="id">The key of that row.</param>
    internal static void Keep(Sql sql, GrantEventWriter events, long id, long nowMs)
    {
        (byte[] reader, byte[] hash) = sql.ReadAll(
            """
            INSERT OR REPLACE INTO ended_grants (hash, owner, reader, bytes, deleted_ms, signed, consent, withdrawal)
            SELECT hash, substr(row, 1, ?3), reader, bytes, ?2, signed, consent, withdrawal
            FROM grants JOIN accounts ON accounts.id = account WHERE grants.id = ?1
            RETURNING reader, hash
            """,
            found => (found.Blob(0), found.Blob(1)),
            id,
            nowMs,
            (long)AccountRows.Size
        )[0];
        events.Tell(reader, new NewGrantEvent(GrantEventKind.OwnerDeleted, GrantTable.HashOf(hash), nowMs));
    }

    internal static bool Has(Sql sql, ObjectHash hash) => sql.Finds("SELECT 1 FROM ended_grants WHERE hash = ?1", hash.ToArray());

    /// <summary>How much the deleted accounts of a login had granted, in bytes.</summary>
    internal static long BytesOf(Sql sql, byte[] owner) =>
        sql.Number("SELECT ifnull(sum(bytes), 0) FROM ended_grants WHERE owner = ?1", owner);

    /// <summary>The same, to one reader.</summary>
    internal static long BytesFor(Sql sql, byte[] owner, byte[] reader) =>
        sql.Number("SELECT ifnull(sum(bytes), 0) FROM ended_grants WHERE owner = ?1 AND reader = ?2", owner, reader);

    /// <summary>Deletes some of the grants that ended before a time, with their events.</summary>
    /// <returns>False if there are none.</returns>
    internal static bool ForgetSome(Sql sql, long beforeMs)
    {
        List<byte[]> hashes = ReadSome(sql, beforeMs);
        foreach (byte[] hash in hashes)
        {
            sql.Run("DELETE FROM grant_events WHERE hash = ?1", hash);
            sql.Run("DELETE FROM ended_grants WHERE hash = ?1", hash);
        }

        return hashes.Count > 0;
    }

    private static List<byte[]> ReadSome(Sql sql, long beforeMs)
    {
        List<byte[]> hashes = [];
        using Rows found = sql.Query("SELECT hash, bytes FROM ended_grants WHERE deleted_ms < ?1 ORDER BY deleted_ms", beforeMs);
        for (long bytes = 0; bytes < StepBytes && found.Read(); bytes += RowBytes + found.Number(1))
        {
            hashes.Add(found.Blob(0));
        }

        return hashes;
    }
}
