using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>Saves a record's encrypted owner key in the app's store, and loads it from there (new-key.md, section 7).</summary>
internal sealed class AppOwnerKeys(OwnerKeyStore store, bool isKeyRandom)
{
    /// <summary>
    /// Whether the user's key is random enough to encrypt the owner key. Whoever stores the encrypted text can test guesses of the user's
    /// key against it.
    /// </summary>
    internal bool MaySealUnder(SecretBytes key) => VaultRoots.IsRandom(key.Span, isKeyRandom);

    /// <param name="recovered">The recovery of the user's key.</param>
    /// <param name="isAlone">Whether the caller has destroyed all other records since the recovery.</param>
    internal async Task SaveAsync(RecoverResult recovered, bool isAlone)
    {
        SettlementReport settled = await recovered.Settlement.ConfigureAwait(false);
        if (MaySealUnder(recovered.PrivateKey) && (isAlone || !settled.Leftovers.Any(other => other.IsHeld)))
        {
            await store.Save(SealedOwnerKey.Of(recovered.Header).Seal(recovered.OwnerKey, recovered.PrivateKey)).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Loads the owner key, and decrypts it with the user's key. Only the key that the record holds decrypts it, so a caller with a wrong
    /// key cannot overwrite the record.
    /// </summary>
    /// <returns>The present record's owner key, for the caller to dispose; null if the app lacks it, or another record is held.</returns>
    internal async Task<SecretBytes?> FindAsync(UserServers servers, SecretBytes key, CancellationToken cancellation)
    {
        string? text = await store.Load().WaitAsync(cancellation).ConfigureAwait(false);
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        if (await OwnerKeySlot.FindRecordAsync(servers, cancellation).ConfigureAwait(false) is not { } header)
        {
            return null;
        }

        return SealedOwnerKey.Of(header).Open(text, key);
    }
}
