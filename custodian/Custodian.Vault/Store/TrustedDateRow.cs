using System.Runtime.InteropServices;

namespace Custodian.Vault.Service.Store;

/// <summary>Stores the trusted date in a row of <c>reads</c> that never expires (see <see cref="UploadAllowanceRow"/>).</summary>
internal static class TrustedDateRow
{
    private static readonly byte[] Name = "date"u8.ToArray();

    /// <summary>Without the row, the vault trusts the date at which it was made.</summary>
    internal static TrustedDate Read(Sql sql, VaultIdentity vault) =>
        sql.ReadFirst("SELECT read FROM reads WHERE reader = ?1", found => Parse(found.Blob(0)), Name) ?? TrustedDate.At(vault.CreatedMs);

    internal static void Write(Sql sql, TrustedDate date)
    {
        byte[] stored = MemoryMarshal.AsBytes((ReadOnlySpan<long>)[date.Ms, date.NextMs, date.TriedMs]).ToArray();
        sql.Run("DELETE FROM reads WHERE reader = ?1", Name);
        sql.Write($"INSERT INTO reads VALUES ({RowKeys.Rising(sql, "reads")}, ?1, ?2, {long.MaxValue})", Name, stored);
    }

    private static TrustedDate? Parse(ReadOnlySpan<byte> stored) =>
        MemoryMarshal.Cast<byte, long>(stored) is [var ms, var nextMs, var triedMs] ? new(ms, nextMs, triedMs) : null;
}
