using System.Collections.Immutable;

namespace Custodian.Node.Store;

/// <summary>Reads and writes what the database says about the HSM's keys and the data under them.</summary>
internal static class KeyTables
{
    private const long PageSize = 256;

    private const long ScanSize = 1000;

    /// <summary>Counts the data under each version. Works with every schema that this program knows.</summary>
    internal static KeyUse ReadUse(Sql sql)
    {
        // A slot has the part's length and then the part, which begins with its header. Each page is a separate read. A long read would
        // delay the truncation of the log, and so calls that destroy records.
        string page = $"""
            SELECT r.id, substr(s.part, 5, {BlobVersions.HeaderLength}) FROM records r JOIN sealed_parts s ON s.slot = r.slot
            WHERE r.id >= ?1 ORDER BY r.id LIMIT {ScanSize}
            """;
        Dictionary<BlobVersions, long> records = [];
        long unreadable = 0;
        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            next = null;
            using Rows reader = sql.Query(page, from);
            while (reader.Read())
            {
                next = RowKeys.After(reader.Number(0));
                byte[] header = reader.Blob(1);
                if (BlobVersions.TryRead(header, out BlobVersions versions) && BlobVersions.AreOfRecord(header))
                {
                    records[versions] = records.GetValueOrDefault(versions) + 1;
                }
                else
                {
                    unreadable++;
                }
            }
        }

        return new KeyUse(records, unreadable, SecretsOf(sql), FirstUses(sql));
    }

    /// <summary>Reads a page of the records' sealed parts, in the order of their keys.</summary>
    /// <param name="from">The lowest key of the page.</param>
    /// <param name="size">How many parts to read at most.</param>
    internal static List<StoredPart> ReadParts(Sql sql, long from, long size = PageSize) =>
        sql.ReadAll(
            """
            SELECT r.id, a.row, r.record_id, s.part FROM records r JOIN accounts a ON a.id = r.account JOIN sealed_parts s ON s.slot = r.slot
            WHERE r.id >= ?1 AND length(a.row) = 32 AND length(r.record_id) = 16 ORDER BY r.id LIMIT ?2
            """,
            found => new StoredPart(found.Number(0), found.Blob(1), RecordId.Read(found.Blob(2)), SealedSlot.TryUnpad(found.Blob(3)) ?? []),
            from,
            size
        );

    /// <summary>
    /// Records that new data is made under these keys from now on. This replaces earlier times, because a node that lost sight of these
    /// keys may have used others in between. A use that is recorded in the future is set to just before this one.
    /// </summary>
    internal static void NoteUse(Sql sql, IEnumerable<TokenKey> keys, long nowMs)
    {
        sql.Run("UPDATE key_uses SET first_ms = ?1 WHERE first_ms > ?1", nowMs - 1);

        foreach (TokenKey key in keys)
        {
            sql.Run(
                "INSERT INTO key_uses (purpose, version, first_ms) VALUES (?1, ?2, ?3) ON CONFLICT (purpose, version) DO UPDATE SET first_ms = ?3",
                (long)key.Purpose,
                (long)key.Version,
                nowMs
            );
        }
    }

    /// <summary>Whether a recorded use is in the future, because the clock was ahead and was set back.</summary>
    internal static bool IsUseAhead(Sql sql, long nowMs) => sql.Finds("SELECT 1 FROM key_uses WHERE first_ms > ?1", nowMs);

    /// <summary>Replaces the node's sealed secrets by the same secrets under another key. A crash leaves either; both open.</summary>
    /// <returns>Whether the database still had the former ones.</returns>
    internal static bool ReplaceSecrets(Sql sql, byte[] former, byte[] resealed) =>
        sql.TryWrite("UPDATE node SET secrets = ?2 WHERE id = 1 AND secrets = ?1", former, resealed);

    /// <summary>When a record was last resealed, if that was after a given time. Calls may hold the former part for some seconds.</summary>
    /// <remarks>Entries in the future are ignored: the clock was ahead, and their real time is unknown. They must not keep a key for years.
    /// The clock is read after each row, so that a new entry is never in the future.</remarks>
    internal static long? ReadResealedAfter(Sql sql, AuditTable log, long ms, TimeProvider time) =>
        log.FindNewest(sql, entry =>
            entry.Ms <= time.GetUtcNow().ToUnixTimeMilliseconds() && (entry.Ms <= ms || entry.Event.Kind == AuditKind.Resealed)
        )
            is { } found
        && found.Ms > ms
            ? found.Ms
            : null;

    /// <summary>The node's own secrets, sealed by the HSM.</summary>
    internal static byte[] ReadSealedSecrets(Sql sql) => NodeDatabase.ReadIdentity(sql).SealedSecrets.ToArray();

    private static BlobVersions? SecretsOf(Sql sql)
    {
        byte[]? secrets = sql.ReadFirst("SELECT secrets FROM node WHERE id = 1", found => found.Blob(0));
        return BlobVersions.TryRead(secrets, out BlobVersions versions) ? versions : null;
    }

    private static ImmutableDictionary<(KeyPurpose, uint), long> FirstUses(Sql sql)
    {
        var uses = ImmutableDictionary.CreateBuilder<(KeyPurpose, uint), long>();
        if (sql.SchemaVersion >= NodeSchema.WithKeyList)
        {
            sql.ForEach("SELECT purpose, version, first_ms FROM key_uses WHERE version BETWEEN 1 AND 4294967295", found =>
                uses[((KeyPurpose)found.Number(0), (uint)found.Number(1))] = found.Number(2)
            );
        }

        return uses.ToImmutable();
    }
}
