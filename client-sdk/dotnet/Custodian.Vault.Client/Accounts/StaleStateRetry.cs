namespace Custodian.Vault.Accounts;

/// <summary>
/// Finds out why the vault contradicts this device. Perhaps the vault lies. Perhaps another device replaced the keys, and this one has not
/// heard of it yet.
/// </summary>
internal static class StaleStateRetry
{
    /// <summary>
    /// Reads something from the vault. If the answer contradicts the device's state, reads the newest state. If that has changed, tries
    /// again.
    /// </summary>
    internal static async Task<T> UseAsync<T>(VaultSession session, Func<Task<T>> work, CancellationToken cancellation)
    {
        while (true)
        {
            ObjectHash? seen = session.State.Index.LastChange;
            try
            {
                return await work().ConfigureAwait(false);
            }
            catch (VaultException refused) when (refused.Failure == VaultFailure.Untrustworthy)
            {
                await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
                if (session.State.Index.LastChange == seen)
                {
                    throw;
                }
            }
        }
    }
}
