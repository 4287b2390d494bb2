namespace Custodian.Vault.Service.Store;

/// <summary>The rows of the halves with which tabs stay unlocked (docs/spec/stay-unlocked.md).</summary>
internal static class TabHalfTable
{
    /// <summary>How many halves a person can have.</summary>
    internal const int MostOfPerson = 16;

    /// <summary>The longest time for which one call keeps a half, in ms.</summary>
    internal const long LongestMs = 15 * 60_000;

    /// <summary>A half that has not ended; null if there is none.</summary>
    /// <remarks>A clock that was set back must not make a half last for hours. One minute more allows for the clocks of other replicas.</remarks>
    internal static byte[]? Find(Sql sql, byte[] row, byte[] name, long nowMs) =>
        sql.ReadFirst(
            "SELECT half FROM tab_halves WHERE row = ?1 AND name = ?2 AND ends_ms > ?3 AND ends_ms <= ?4",
            found => found.Blob(0),
            row,
            name,
            nowMs,
            nowMs + LongestMs + 60_000
        );

    /// <summary>Stores a half with its end. If the person then has too many, it deletes the other ones that end first.</summary>
    internal static void Write(Sql sql, byte[] row, byte[] name, byte[] half, long endsMs)
    {
        sql.Write(
            $"""
            INSERT INTO tab_halves (id, row, name, half, ends_ms) VALUES ({RowKeys.Rising(sql, "tab_halves")}, ?1, ?2, ?3, ?4)
            ON CONFLICT (row, name) DO UPDATE SET half = ?3, ends_ms = ?4
            """,
            row,
            name,
            half,
            endsMs
        );
        sql.Run(
            $"""
            DELETE FROM tab_halves WHERE row = ?1 AND name <> ?2 AND id NOT IN (
              SELECT id FROM tab_halves WHERE row = ?1 AND name <> ?2 ORDER BY ends_ms DESC, id DESC LIMIT {MostOfPerson - 1}
            )
            """,
            row,
            name
        );
    }

    /// <returns>Whether it was there.</returns>
    internal static bool Delete(Sql sql, byte[] row, byte[] name) =>
        sql.Finds("DELETE FROM tab_halves WHERE row = ?1 AND name = ?2 RETURNING id", row, name);

    /// <summary>Whether the person has any, also one that has ended.</summary>
    internal static bool HasAny(Sql sql, byte[] row) => sql.Finds("SELECT 1 FROM tab_halves WHERE row = ?1 LIMIT 1", row);

    internal static void DeleteOf(Sql sql, byte[] row) => sql.Run("DELETE FROM tab_halves WHERE row = ?1", row);

    /// <summary>For a copy of the database. It may have halves that their tabs have ended since.</summary>
    internal static void DeleteAll(Sql sql)
    {
        // A backup of an older schema lacks the table.
        if (sql.SchemaVersion >= VaultSchema.WithTabHalves)
        {
            sql.Run("DELETE FROM tab_halves WHERE ends_ms <= ?1", long.MaxValue);
        }
    }
}
