using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>Stores when a person's <see cref="UploadAllowance"/> will be whole again.</summary>
/// <remarks>
/// The time is a row of <c>reads</c>, with a name that no reading has. Every version deletes such a row soon after its time, and none deletes
/// it with the account, so a new account gives no new allowance. A table of its own would need a new schema, from which an operator cannot
/// go back.
/// </remarks>
internal static class UploadAllowanceRow
{
    private const string Find = "SELECT coalesce(max(logged_ms), 0) FROM reads WHERE reader = ?1 AND read = ?2";

    private static readonly byte[] Name = "uploads"u8.ToArray();

    /// <summary>Announces <see cref="Check"/>.</summary>
    internal static void Expect(Sql sql, byte[] row) => sql.Expect(Find, row, Name);

    /// <summary>Returns when the allowance would be whole again after an upload of this size, and counts nothing.</summary>
    /// <exception cref="RefusedException">It does not fit into what is left of the allowance.</exception>
    internal static long Check(Sql sql, byte[] row, UploadAllowance allowance, long size, long nowMs) =>
        allowance.WholeAgainAfter(size, sql.Number(Find, row, Name), nowMs);

    /// <summary>Counts an upload that is about to go into the bucket. If that fails, a further try within an hour is free.</summary>
    /// <inheritdoc cref="Check"/>
    internal static void Take(Sql sql, byte[] row, UploadAllowance allowance, StoredUpload upload, long nowMs)
    {
        Expect(sql, row);
        if (ReadTable.TryAdd(sql, row, [.. Name, .. Encoding.ASCII.GetBytes(upload.File)], nowMs))
        {
            sql.Run(
                $"""
                INSERT INTO reads (id, reader, read, logged_ms) VALUES ({RowKeys.Rising(sql, "reads")}, ?1, ?2, ?3)
                ON CONFLICT (reader, read) DO UPDATE SET logged_ms = ?3
                """,
                row,
                Name,
                Check(sql, row, allowance, upload.Size, nowMs)
            );
        }
    }
}
