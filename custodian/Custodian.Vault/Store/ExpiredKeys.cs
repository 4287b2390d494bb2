using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// Deletes the readers' wrapped keys of grants that expired long ago. No call sends them any more, but they would open items in a copy of
/// the vault once the reader's key is stolen or broken.
/// </summary>
internal static class ExpiredKeys
{
    private static readonly TimeSpan KeepTime = TimeSpan.FromDays(90);

    /// <summary>Reads every grant that has a key, because only the signed text says when a grant ends. It can be repeated.</summary>
    /// <param name="write">Runs one step in a transaction.</param>
    internal static async Task DeleteAsync(Database database, Func<Action<Sql>, Task> write, DateTimeOffset now, CancellationToken stop)
    {
        long beforeMs = (now - KeepTime).ToUnixTimeMilliseconds();
        long after = RowKeys.Lowest;
        while (await database.ReadAsync(sql => ReadPage(sql, after), stop) is [.., var last] page)
        {
            if (page.FindAll(row => HasEnded(row.Signed, beforeMs)) is [_, ..] expired)
            {
                await write(sql => expired.ForEach(row => Delete(sql, row.Signed)));
            }

            after = last.Id;
        }
    }

    /// <summary>SQLite writes a whole row again to change one column, so a page is one step.</summary>
    private static List<(long Id, byte[] Signed)> ReadPage(Sql sql, long after) =>
        DeletionStep.Read(
            sql,
            "SELECT id, bytes, signed FROM grants WHERE id > ?1 AND length(key) > 0 ORDER BY id",
            found => (found.Number(0), found.Blob(2)),
            after
        );

    /// <summary>It goes by the grant's hash, because a new row may have got the key of a deleted one.</summary>
    private static void Delete(Sql sql, byte[] signed) =>
        sql.Run(
            "UPDATE grants SET bytes = bytes - length(key), key = ?2 WHERE hash = ?1",
            ObjectHash.Of(signed).ToArray(),
            Array.Empty<byte>()
        );

    private static bool HasEnded(byte[] signed, long beforeMs)
    {
        try
        {
            return Grant.ReadUnverified(Encoding.UTF8.GetString(signed)).Until <= beforeMs;
        }
        catch (VaultFormatException)
        {
            // A damaged row must not keep the keys behind it.
            return false;
        }
    }
}
