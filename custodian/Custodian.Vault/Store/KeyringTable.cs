namespace Custodian.Vault.Service.Store;

/// <summary>The rows of keyrings: the last ten, and the copy under the former root while the root changes.</summary>
internal static class KeyringTable
{
    private const int Kept = 10;

    /// <summary>
    /// The counter of the account's newest keyring. Each statement searches from here, because PostgreSQL may still have any number of the
    /// account's deleted keyrings below it.
    /// </summary>
    private const string NewestCounter = "(SELECT counter FROM keyrings WHERE account = ?1 ORDER BY counter DESC LIMIT 1)";

    /// <summary>The newest keyring; null if there is none.</summary>
    /// <param name="isFormer">Whether it is the copy under the former root.</param>
    internal static byte[]? Newest(Sql sql, long account, bool isFormer) =>
        sql.ReadFirst(
            $"SELECT keyring FROM keyrings WHERE account = ?1 AND counter = {NewestCounter} AND is_former = ?2",
            found => found.Blob(0),
            account,
            isFormer ? 1L : 0L
        );

    /// <summary>Stores the keyring of a Change, and deletes those that are no longer needed.</summary>
    /// <param name="counter">The counter of the Change.</param>
    /// <param name="former">Its copy under the former root; null if the Change names none.</param>
    /// <param name="forget">Whether all older ones are deleted.</param>
    internal static void Write(Sql sql, long account, long counter, byte[] keyring, byte[]? former, bool forget)
    {
        long last = forget ? counter : counter - Kept;
        sql.Run(
            $"DELETE FROM keyrings WHERE account = ?1 AND counter > {NewestCounter} - {Kept} AND (counter <= ?2 OR is_former = 1)",
            account,
            last
        );
        Insert(sql, account, counter, isFormer: 0, keyring);
        if (former is not null)
        {
            Insert(sql, account, counter, isFormer: 1, former);
        }
    }

    private static void Insert(Sql sql, long account, long counter, long isFormer, byte[] keyring) =>
        sql.Write(
            $"INSERT INTO keyrings (id, account, counter, is_former, keyring) VALUES ({RowKeys.Rising(sql, "keyrings")}, ?1, ?2, ?3, ?4)",
            account,
            counter,
            isFormer,
            keyring
        );
}
