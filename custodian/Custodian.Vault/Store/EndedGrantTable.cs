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

    private const string FindReader = "SELECT reader, hash FROM grants WHERE id = ?1";

    private static readonly string Insert = $"""
        INSERT INTO ended_grants (id, hash, owner, reader, bytes, deleted_ms, signed, consent, withdrawal)
        SELECT {RowKeys.Next("ended_grants")}, hash, substr(row, 1, {AccountRows.Size}), reader, bytes, ?2, signed, consent, withdrawal
        FROM grants JOIN accounts ON accounts.id = account WHERE grants.id = ?1
        ON CONFLICT (hash) DO UPDATE SET
          owner = excluded.owner, bytes = excluded.bytes, deleted_ms = ?2, consent = excluded.consent, withdrawal = excluded.withdrawal
        """;

    /// <summary>Keeps grants whose rows are about to be deleted with their account, and tells their readers.</summary>
    /// <param name="ids">The keys of these rows.</param>
    internal static void Keep(Sql sql, GrantEventWriter events, IEnumerable<long> ids, long nowMs)
    {
        foreach (long id in ids.Announced(id => sql.Expect(FindReader, id)))
        {
            (byte[] reader, byte[] hash) = sql.ReadAll(FindReader, found => (found.Blob(0), found.Blob(1)), id)[0];
            sql.Write(Insert, id, nowMs);
            events.Tell(reader, new NewGrantEvent(GrantEventKind.OwnerDeleted, GrantTable.HashOf(hash), nowMs));
        }
    }

    /// <summary>Deletes some of the grants that ended before a time, with their events.</summary>
    /// <returns>False if there are none.</returns>
    internal static bool ForgetSome(Sql sql, long beforeMs)
    {
        const string Ended = "SELECT hash, bytes FROM ended_grants WHERE deleted_ms < ?1 ORDER BY deleted_ms";
        List<byte[]> hashes = DeletionStep.Read(sql, Ended, found => found.Blob(0), beforeMs);
        foreach (byte[] hash in hashes)
        {
            sql.Run("DELETE FROM grant_events WHERE hash = ?1", hash);
            sql.Run("DELETE FROM ended_grants WHERE hash = ?1", hash);
        }

        return hashes.Count > 0;
    }
}
