using Custodian.Cli.Secrets;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Lets <c>custody check</c> and <c>custody status</c> notice that the vault's server has lost data.</summary>
internal static class VaultLossCheck
{
    /// <summary>
    /// Opens the saved vault if this device has opened it with this key before, and warns if the server now shows less than it did then.
    /// A server that does not answer is skipped.
    /// </summary>
    /// <returns>Whether it has warned.</returns>
    internal static async Task<bool> WarnAsync(KeyCommandContext call, SecretBytes key, CancellationToken cancellation)
    {
        using RootSpellings spellings = key.WithBytes(RootSpellings.Of);
        if (call.SavedVault is not { } vault || spellings.All.FirstOrDefault(spelling => vault.LoginsOf(spelling) > 0) is not { } root)
        {
            return false;
        }

        bool isLost = false;
        await VaultForKeyCommand.TryAsync(call, OpenAsync, cancellation, VaultForKeyCommand.FindToProtect);
        return isLost;

        async Task OpenAsync(UserServers servers, CancellationToken either)
        {
            try
            {
                using VaultClient client = await VaultClient.OpenAsync(root, servers.Vault!, either);
            }
            catch (VaultException loss) when (loss.Failure is VaultFailure.AccountGone or VaultFailure.Untrustworthy)
            {
                call.Reporter.Warn(Wording.Of(loss), "run custody vault list, which says what to do");
                isLost = true;
            }
        }
    }
}
