namespace Custodian.Vault.Service.Store;

/// <summary>Keeps a running total of each asker's waiting asks in bytes, because no index of <c>asks</c> begins with the asker.</summary>
/// <remarks>
/// The total is a row of <c>reads</c>, as <see cref="UploadAllowanceRow"/> explains. An Ask changes the total of its own asker. The
/// housekeeping corrects all totals for the asks that were dismissed or deleted, and for those that an older version has stored.
/// </remarks>
internal static class AskUsage
{
    /// <summary>The sum of some asks. Each also counts for its row and its entries in indexes.</summary>
    internal const string Bytes = "coalesce(sum(length(ask) + 512), 0)";

    /// <summary>The total is added to this time, which is so far ahead that no version deletes the row.</summary>
    private const long Zero = 1L << 62;

    private static readonly byte[] Name = "asks"u8.ToArray();

    internal static long Read(Sql sql, byte[] asker) =>
        sql.Number($"SELECT coalesce(max(logged_ms) - {Zero}, 0) FROM reads WHERE reader = ?1 AND read = ?2", asker, Name);

    /// <summary>The bytes of an asker's asks to one owner, which are ten at most.</summary>
    internal static long ReadOfPair(Sql sql, byte[] owner, byte[] asker) =>
        sql.Number($"SELECT {Bytes} FROM asks WHERE owner = ?1 AND asker = ?2", owner, asker);

    /// <summary>Reads all asks to count those of one asker.</summary>
    internal static (long Count, long Bytes) Count(Sql sql, byte[] asker) =>
        sql.ReadAll($"SELECT count(*), {Bytes} FROM asks WHERE asker = ?1", found => (found.Number(0), found.Number(1)), asker)[0];

    internal static void Add(Sql sql, byte[] asker, long bytes)
    {
        sql.Run(
            $"""
            INSERT INTO reads (id, reader, read, logged_ms) VALUES ({RowKeys.Rising(sql, "reads")}, ?1, ?2, {Zero} + ?3)
            ON CONFLICT (reader, read) DO UPDATE SET logged_ms = reads.logged_ms + ?3
            """,
            asker,
            Name,
            bytes
        );
        sql.Run($"DELETE FROM reads WHERE reader = ?1 AND read = ?2 AND logged_ms = {Zero}", asker, Name);
    }

    /// <summary>Reads all asks, and finds the bytes to add to wrong totals. Later asks do not change these differences.</summary>
    internal static List<(byte[] Asker, long Bytes)> FindCorrections(Sql sql) =>
        sql.ReadAll(
            $"""
            SELECT asker, sum(bytes) FROM (
              SELECT asker, {Bytes} AS bytes FROM asks GROUP BY asker UNION ALL SELECT reader, {Zero} - logged_ms FROM reads WHERE read = ?1
            ) AS totals GROUP BY asker HAVING sum(bytes) <> 0 LIMIT 100000
            """,
            found => (found.Blob(0), found.Number(1)),
            Name
        );
}
