namespace Custodian.Vault.Service.Store;

/// <summary>An object whose time is over.</summary>
/// <param name="IsNamed">Whether a row names it after all. Then the object stays.</param>
internal sealed record DueObject(string File, bool IsNamed);

/// <summary>
/// The objects in the bucket whose rows were deleted, each with the time since which the vault knows that. Only PostgreSQL has this table.
/// A name never gets a row again, so only a backup from before that time can name the object.
/// </summary>
internal static class UnreferencedObjectTable
{
    private const long AtOnce = 500;

    private static readonly string IsNamed = $"EXISTS ({UploadTable.RowsNaming("found.file")})";

    internal static bool HasRemovals(Sql sql) => sql.Finds("SELECT 1 FROM removals LIMIT 1");

    /// <summary>Moves some rows of <c>removals</c> here. If an object is here already, its time begins again.</summary>
    internal static void TakeRemovals(Sql sql, long nowMs) =>
        sql.Run(
            """
            WITH taken AS (DELETE FROM removals WHERE id IN (SELECT id FROM removals ORDER BY id LIMIT ?2) RETURNING file)
            INSERT INTO unnamed_objects (file, since_ms) SELECT file, ?1 FROM taken ON CONFLICT (file) DO UPDATE SET since_ms = ?1
            """,
            nowMs,
            AtOnce
        );

    /// <summary>How many of the objects no table has, not even this one.</summary>
    internal static long CountStrays(Sql sql, IEnumerable<string> files) =>
        sql.Number(
            $"""
            SELECT count(*) FROM unnest(string_to_array(?1, ',')) AS found (file)
            WHERE NOT {IsNamed} AND NOT EXISTS (SELECT 1 FROM unnamed_objects WHERE file = found.file)
            """,
            string.Join(',', files)
        );

    /// <summary>
    /// Some objects that are here since a time or longer. None while a restore awaits its acceptance, or if that came later than this time:
    /// the backups of the database that was replaced can name any of them.
    /// </summary>
    internal static List<DueObject> ReadDue(Sql sql, long sinceMs) =>
        sql.ReadAll(
            $"""
            SELECT file, {IsNamed} FROM unnamed_objects AS found
            WHERE since_ms <= ?1 AND NOT EXISTS (SELECT 1 FROM restoration WHERE accepted_ms = 0 OR accepted_ms > ?1)
            ORDER BY since_ms LIMIT ?2
            """,
            found => new DueObject(found.Text(0), found.Number(1) != 0),
            sinceMs,
            AtOnce
        );

    /// <summary>Deletes an object's row, unless its time has begun again.</summary>
    internal static void Forget(Sql sql, string file, long sinceMs) =>
        sql.Run("DELETE FROM unnamed_objects WHERE file = ?1 AND since_ms <= ?2", file, sinceMs);
}
