using Custodian.Cli.Secrets;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State;

/// <summary>
/// The vaults that this device has opened, and the private keys that open them. If the custodians keep no such key, a vault is lost with
/// the last device that has one.
/// </summary>
internal static class KnownVaults
{
    /// <summary>Finds a vault that a key does not open; null if it opens all of them.</summary>
    /// <param name="folder">The state folder; null if there is none.</param>
    /// <param name="former">The keys in whose place it comes. Vaults that none of them opens do not count; null if they are not
    /// known.</param>
    /// <param name="countsUnreadable">Whether a vault counts as closed if its file cannot be read. <c>sudo custody vault list</c> leaves
    /// such a file.</param>
    internal static VaultId? FindClosed(
        StateFolder? folder,
        SecretBytes key,
        IEnumerable<SecretBytes>? former = null,
        bool countsUnreadable = false
    ) =>
        folder is null
            ? null
            : AccountVaultStore
                .All(folder)
                .Where(known => IsClosed(known, key, former, countsUnreadable))
                .Select(known => (VaultId?)known.Vault)
                .FirstOrDefault();

    /// <summary>Finds any vault; null if this device has opened none.</summary>
    /// <param name="folder">The state folder; null if there is none.</param>
    internal static VaultId? FindAny(StateFolder? folder) =>
        folder is null ? null : AccountVaultStore.All(folder).Select(known => (VaultId?)known.Vault).FirstOrDefault();

    /// <summary>Whether this key opens several accounts at a vault, as far as this device knows. Each is of another login.</summary>
    internal static bool HasSeveralLogins(StateFolder? folder, ReadOnlySpan<byte> key, VaultId vault)
    {
        int found = 0;
        foreach ((VaultId id, IVaultStore store) in folder is null ? [] : AccountVaultStore.All(folder))
        {
            found += id == vault && VaultClient.IsKnownRoot(key, id, store) ? 1 : 0;
        }

        return found > 1;
    }

    private static bool IsClosed(
        (VaultId Vault, IVaultStore Store) known,
        SecretBytes key,
        IEnumerable<SecretBytes>? former,
        bool countsUnreadable
    )
    {
        try
        {
            return !Opens(key, known) && former?.Any(other => Opens(other, known)) != false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return countsUnreadable;
        }
    }

    private static bool Opens(SecretBytes key, (VaultId Vault, IVaultStore Store) known) =>
        key.WithBytes(root => VaultClient.IsKnownRoot(root, known.Vault, known.Store));
}
