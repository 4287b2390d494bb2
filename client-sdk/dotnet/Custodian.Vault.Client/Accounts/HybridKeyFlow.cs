namespace Custodian.Vault.Accounts;

/// <summary>Publishes and removes the account's own hybrid key (hybrid.md, section 4).</summary>
internal sealed class HybridKeyFlow(VaultSession session)
{
    /// <summary>The signature does not prove that the key is the account's own: a thief of its keys can sign a foreign one.</summary>
    internal async Task<bool> IsPublishedAsync(CancellationToken cancellation)
    {
        string? slot = await FindAsync(cancellation).ConfigureAwait(false);
        using Keyring keyring = session.OpenKeyring();
        try
        {
            HybridKeySlot? shown = slot is null ? null : HybridKeySlot.Verify(slot, session.Account, keyring.Signing.Public);
            return shown is not null && shown.Key.Thumbprint == OwnKey(keyring).Thumbprint;
        }
        catch (VaultFormatException)
        {
            return false;
        }
    }

    internal async Task PublishAsync(CancellationToken cancellation)
    {
        session.Calls.RequireLogin();
        await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        await SlotDelivery.PutAsync(session, Sign, cancellation).ConfigureAwait(false);
    }

    /// <summary>Publishes the key if it is missing or foreign. The caller's own work matters more, so a failure throws nothing.</summary>
    /// <param name="wasPublished">Whether the account had a hybrid key before its keys were replaced.</param>
    /// <param name="cancellation">Cancels.</param>
    internal Task PublishIfWantedAsync(bool wasPublished, CancellationToken cancellation) =>
        (wasPublished || session.Options.PublishHybridKey) && !session.IsReadOnly && session.Options.Pass is null
            ? TryPublishAsync(isNewAccount: false, cancellation)
            : Task.CompletedTask;

    /// <summary>The same for an account that the session has just created, and that therefore has no hybrid key.</summary>
    internal Task PublishForNewAccountAsync(CancellationToken cancellation) =>
        session.Options.PublishHybridKeyIfNew ? TryPublishAsync(isNewAccount: true, cancellation) : Task.CompletedTask;

    internal async Task RemoveAsync(CancellationToken cancellation)
    {
        await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        if (await FindAsync(cancellation).ConfigureAwait(false) is { } slot)
        {
            using Keyring keyring = session.OpenKeyring();
            string removal = new SlotRemoval(session.Account, HybridKeySlot.IdOf(slot)).Sign(keyring.Signing);
            await session.Calls.RemoveSlotAsync(removal, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>The slot that the vault shows; null unless the account's present key has signed it.</summary>
    internal async Task<string?> FindAsync(CancellationToken cancellation)
    {
        session.Calls.RequireLogin();
        string slot = (await session.Calls.GetKeysAsync(session.Account, cancellation).ConfigureAwait(false)).HybridKey;
        using Keyring keyring = session.OpenKeyring();
        return slot.Length > 0 && Jws.IsSignedBy(HybridKeySlot.Type, slot, keyring.Signing.Public) ? slot : null;
    }

    private async Task TryPublishAsync(bool isNewAccount, CancellationToken cancellation)
    {
        try
        {
            if (isNewAccount || !await IsPublishedAsync(cancellation).ConfigureAwait(false))
            {
                await SlotDelivery.PutAsync(session, Sign, cancellation).ConfigureAwait(false);
            }
        }
        catch (Exception failure) when (failure is VaultException or OperationCanceledException)
        {
            // Others share with the classical key meanwhile. A client with PublishHybridKey tries again when it opens the account.
        }
    }

    private HybridPublicKey OwnKey(Keyring keyring) => new HybridPrivateKey(keyring.Own, session.Account.Vault).DerivePublic();

    private string Sign(Keyring keyring, ObjectHash change, long timeMs) =>
        new HybridKeySlot(session.Account, change, OwnKey(keyring), timeMs).Sign(keyring.Signing);
}
