using Custodian.Client;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault.Unlocking;

/// <summary>Gives the app a record's sealed owner key, and gets it back (new-key.md, section 7).</summary>
internal sealed class AppOwnerKeys(OwnerKeyStore store, bool isKeyRandom)
{
    /// <summary>A sealed owner key lets its keeper test guesses of the user's key. So that key must be random.</summary>
    internal bool MaySealUnder(SecretBytes key) =>
        key.Length >= Keyring.MinRootSize && (isKeyRandom || VaultRoots.MadeFor(key.Span) == RootHolder.Custodians);

    /// <param name="recovered">The recovery of the user's key.</param>
    /// <param name="isAlone">Whether the caller has destroyed all other records since then.</param>
    internal async Task SaveAsync(RecoverResult recovered, bool isAlone)
    {
        SettlementReport settled = await recovered.Settlement.ConfigureAwait(false);
        if (MaySealUnder(recovered.PrivateKey) && (isAlone || !settled.Leftovers.Any(other => other.IsHeld)))
        {
            await store.Save(SealedOwnerKey.Of(recovered.Header).Seal(recovered.OwnerKey, recovered.PrivateKey)).ConfigureAwait(false);
        }
    }

    /// <summary>The text opens only under the key that its record holds. So a wrong key cannot take the place of the user's.</summary>
    /// <returns>The present record's owner key, for the caller to dispose; null if the app lacks it, or another record is held.</returns>
    internal async Task<SecretBytes?> FindAsync(UserServers servers, SecretBytes key, CancellationToken cancellation) =>
        await store.Load().WaitAsync(cancellation).ConfigureAwait(false) is { Length: > 0 } text
        && await OwnerKeySlot.FindRecordAsync(servers, cancellation).ConfigureAwait(false) is { } header
            ? SealedOwnerKey.Of(header).Open(text, key)
            : null;
}
