using Custodian.Client;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault.Unlocking;

/// <summary>
/// What an account without a vault keeps about its key: a fingerprint on the device, and the record's sealed owner key in the app's store.
/// They let the user change a forgotten secret, and they expose a wrong key (new-key.md, section 7).
/// </summary>
internal sealed class AppOwnerKeys(OwnerKeyStore? store, bool isKeyRandom, NoteStore notes)
{
    /// <summary>
    /// The name of the text that was saved last, whatever its key. A store has only this text if it was written without names.
    /// </summary>
    private const string DefaultName = "default";

    internal bool HasStore => store is not null;

    /// <summary>
    /// Whether the user's key is random enough to encrypt the owner key. Whoever stores the encrypted text can test guesses of the user's
    /// key against it.
    /// </summary>
    internal bool MaySealUnder(SecretBytes key) => VaultRoots.IsRandom(key.Span, isKeyRandom);

    /// <summary>Notes which key a recovered record holds, and saves the record's owner key in the app's store, if there is one.</summary>
    /// <param name="recovered">The recovery of the user's key.</param>
    /// <param name="isAlone">Whether the caller has destroyed all other records since the recovery.</param>
    internal async Task SaveAsync(RecoverResult recovered, bool isAlone)
    {
        SettlementReport settled = await recovered.Settlement.ConfigureAwait(false);
        SecretBytes key = recovered.PrivateKey;
        if (!MaySealUnder(key))
        {
            return;
        }

        notes.Change(noted => noted with { Kept = new($"{recovered.Record.Id}", VaultRoots.Fingerprint(key.Span)) });
        bool isOnlyRecord = isAlone || !settled.Leftovers.Any(other => other.IsHeld);
        if (store is null || !isOnlyRecord)
        {
            return;
        }

        var ofRecord = SealedOwnerKey.Of(recovered.Header);
        string text = ofRecord.Seal(recovered.OwnerKey, key);
        try
        {
            await store.Save(text, DefaultName).ConfigureAwait(false);
        }
        finally
        {
            if (store.HasNames)
            {
                await store.Save(text, ofRecord.NameFor(key)).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Loads the owner key, and decrypts it with the user's key. Only the key that the record holds decrypts it, so a caller with a wrong
    /// key cannot overwrite the record.
    /// </summary>
    /// <returns>The present record's owner key, for the caller to dispose; null if the app lacks it, or another record is held.</returns>
    internal async Task<SecretBytes?> FindAsync(UserServers servers, SecretBytes key, CancellationToken cancellation)
    {
        if (store is null || await OwnerKeySlot.FindRecordAsync(servers, cancellation).ConfigureAwait(false) is not { } header)
        {
            return null;
        }

        var ofRecord = SealedOwnerKey.Of(header);
        return OpenAny(await LoadAsync(ofRecord, key, cancellation).ConfigureAwait(false), ofRecord, key);
    }

    /// <summary>
    /// Whether the device's notes or the app's store show that this record holds another key. False if they show nothing about the record.
    /// </summary>
    internal async Task<bool> HoldsOtherKeyAsync(Header header, SecretBytes key, CancellationToken cancellation)
    {
        // The device's own note comes first, because a thief of the login can write to the app's store.
        if (notes.Read().Kept is { } kept && kept.Record == $"{header.RecordId}")
        {
            return kept.Fingerprint != VaultRoots.Fingerprint(key.Span);
        }

        try
        {
            var ofRecord = SealedOwnerKey.Of(header);
            string[] texts = await LoadAsync(ofRecord, key, cancellation).ConfigureAwait(false);
            using SecretBytes? ownerKey = OpenAny(texts, ofRecord, key);
            return ownerKey is null && texts.Any(ofRecord.IsNamedIn);
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            // The app's store may throw any exception. It then shows nothing, and must not keep the user from a fresh start.
            return false;
        }
    }

    private static SecretBytes? OpenAny(string[] texts, SealedOwnerKey ofRecord, SecretBytes key) =>
        texts.Select(text => ofRecord.Open(text, key)).FirstOrDefault(opened => opened is not null);

    /// <summary>Only a random key gets a name of its own, because the store could test guesses of the key against that name.</summary>
    private async Task<string[]> LoadAsync(SealedOwnerKey ofRecord, SecretBytes key, CancellationToken cancellation)
    {
        if (store is null)
        {
            return [];
        }

        string? last = await store.Load(DefaultName).WaitAsync(cancellation).ConfigureAwait(false);
        string? named =
            store.HasNames && MaySealUnder(key)
                ? await store.Load(ofRecord.NameFor(key)).WaitAsync(cancellation).ConfigureAwait(false)
                : null;
        return [.. new[] { named, last }.OfType<string>()];
    }
}
