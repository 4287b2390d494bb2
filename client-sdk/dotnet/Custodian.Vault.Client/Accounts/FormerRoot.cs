using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>Tells the former root from the new one while both open the account.</summary>
internal static class FormerRoot
{
    /// <summary>
    /// Whether a root is the one that is being replaced. False if the root is not being changed. Reads the whole account, so that
    /// the vault cannot lie about it.
    /// </summary>
    /// <exception cref="VaultException">The root does not open the account.</exception>
    internal static async Task<bool> IsAsync(VaultSession session, VaultId vault, ReadOnlyMemory<byte> root, CancellationToken cancellation)
    {
        byte[] key = Keyring.DeriveKey(root.Span, vault);
        try
        {
            if (session.IsFromBeforeNewKey && CryptographicOperations.FixedTimeEquals(key, session.RootKey))
            {
                return false;
            }

            OpenAnswer answer = await session.Calls.OpenAsync(since: 0, cancellation).ConfigureAwait(false);
            _ = Synchronisation.Apply(new DeviceState(), answer, session.Account, key);
            return answer.Changes.Count > 0
                && VaultChange.ReadUnverified(answer.Changes[^1]).FormerKeyring is { } former
                && Keyring.IsUnder(answer.Find(former), key);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }
}
