using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// The rows of confirmations: for each account, the newest encrypted list of the contacts that its owner has confirmed after a theft.
/// </summary>
internal static class ConfirmationTable
{
    /// <summary>The largest list, in bytes. It has room for more contacts than a keyring has.</summary>
    internal const int MaxBytes = 1 << 20;

    /// <summary>The list of an account; null if it has none.</summary>
    internal static string? Find(Sql sql, long account) =>
        sql.ReadFirst("SELECT list FROM confirmations WHERE id = ?1", found => Encoding.UTF8.GetString(found.Blob(0)), account);

    /// <summary>Replaces the list of an account.</summary>
    internal static void Write(Sql sql, long account, byte[] list) =>
        sql.Write("INSERT INTO confirmations (id, list) VALUES (?1, ?2) ON CONFLICT (id) DO UPDATE SET list = ?2", account, list);
}
