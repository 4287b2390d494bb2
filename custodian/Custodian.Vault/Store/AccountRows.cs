using System.Security.Cryptography;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// Names the rows of accounts: a MAC of the account_id under a key of this vault. So neither the tables nor the log contain people's names,
/// and outsiders cannot test whether the log mentions a certain person.
/// </summary>
internal sealed class AccountRows(byte[] key)
{
    /// <summary>Length of a name in bytes, and of the key.</summary>
    internal const int Size = 32;

    /// <summary>The name of an account's row.</summary>
    internal byte[] Of(VaultAccount account) => HMACSHA256.HashData(key, IdOf(account).ToArray());

    /// <summary>The account_id of protocol.md section 3, with the vault_id in place of the set_id.</summary>
    internal static AccountId IdOf(VaultAccount account) =>
        AccountId.Derive(SetId.Parse(account.Vault.Value), account.Issuer, account.Subject);
}
