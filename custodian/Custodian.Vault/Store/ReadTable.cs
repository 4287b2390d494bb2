namespace Custodian.Vault.Service.Store;

/// <summary>The readings that the log has got lately: those of grants, and the uses of passes.</summary>
internal static class ReadTable
{
    /// <summary>
    /// How long a broken reading can go on under its entry. Without a limit, one entry could stand for readings on several days.
    /// </summary>
    private static readonly TimeSpan ResumeTime = TimeSpan.FromHours(1);

    /// <summary>Notes a reading. Returns false if the same one got an entry within the last hour.</summary>
    /// <param name="reader">The name of the reader's row; for a pass, that of its account.</param>
    /// <param name="name">Tells the reading from all others of this row.</param>
    internal static bool TryAdd(Sql sql, byte[] reader, byte[] name, long nowMs) =>
        sql.Finds(
            $"""
            INSERT INTO reads (id, reader, read, logged_ms) VALUES ({RowKeys.Rising(sql, "reads")}, ?1, ?2, ?3)
            ON CONFLICT (reader, read) DO UPDATE SET logged_ms = ?3 WHERE reads.logged_ms < ?3 - ?4 RETURNING id
            """,
            reader,
            name,
            nowMs,
            (long)ResumeTime.TotalMilliseconds
        );
}
