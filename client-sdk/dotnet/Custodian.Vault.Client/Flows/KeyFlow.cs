using Custodian.Vault.Transport;

namespace Custodian.Vault.Flows;

/// <summary>New keys for an account.</summary>
internal sealed class KeyFlow(VaultSession session)
{
    /// <summary>
    /// Makes a new key with which others encrypt for this account. Former keys stay in the keyring, to open earlier shares.
    /// </summary>
    internal async Task ChangeReadingKeyAsync(int rsaBits, CancellationToken cancellation)
    {
        using PrivateJwk key = await GenerateReadingAsync(rsaBits, cancellation).ConfigureAwait(false);
        await ChangeAsync(
                async draft =>
                {
                    long counter = await NextCounterAsync(draft, cancellation).ConfigureAwait(false);
                    draft.Keyring = draft.Keyring with { Reading = [key.Copy(), .. draft.Keyring.Reading] };
                    draft.PublishKeys(counter);
                },
                cancellation
            )
            .ConfigureAwait(false);
    }

    /// <summary>Ends all grants in a single Change.</summary>
    internal Task WithdrawAllAsync(CancellationToken cancellation) => session.ChangeAsync(draft => draft.WithdrawAll(), cancellation);

    /// <summary>
    /// After a theft: one Change replaces every key of the account, wraps the items' keys again and ends all grants. It cannot take
    /// back anything that the thief has already read.
    /// </summary>
    internal async Task ReplaceAllAsync(int rsaBits, CancellationToken cancellation)
    {
        // Replacing the keys invalidates the published hybrid (post-quantum) key, so a new hybrid key is published afterwards. A crash in
        // between leaves the account without a hybrid key.
        var hybrid = new HybridKeyFlow(session);
        bool wasPublished = await hybrid.FindAsync(cancellation).ConfigureAwait(false) is not null;
        using PrivateJwk signing = PrivateJwk.GeneratePoint();
        using PrivateJwk reading = await GenerateReadingAsync(rsaBits, cancellation).ConfigureAwait(false);
        byte[] own = Pinned.Bytes(ItemKey.Size);
        RandomNumberGenerator.Fill(own);
        try
        {
            await ChangeAsync(draft => DrawAsync(draft, own, signing, reading, cancellation), cancellation).ConfigureAwait(false);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(own);
        }

        await hybrid.PublishIfWantedAsync(wasPublished, cancellation).ConfigureAwait(false);
    }

    /// <summary>Changes the account. If another device has changed it meanwhile, reads the newer state and tries again.</summary>
    private async Task ChangeAsync(Func<ChangeDraft, Task> draw, CancellationToken cancellation) =>
        await StaleStateRetry
            .UseAsync(
                session,
                async () =>
                {
                    try
                    {
                        await session.ChangeAsync(draw, cancellation).ConfigureAwait(false);
                        return true;
                    }
                    catch (VaultFormatException wrong)
                    {
                        throw VaultException.Of(wrong);
                    }
                },
                cancellation
            )
            .ConfigureAwait(false);

    private async Task DrawAsync(ChangeDraft draft, byte[] own, PrivateJwk signing, PrivateJwk reading, CancellationToken cancellation)
    {
        // No new key may be encrypted under the former root, which the thief may have. So the account must have only one root. Another
        // device can add a root between retries, so each retry checks again.
        session.RequireSettledRoot();

        // The device does not store the wrapped keys, so it reads the whole account.
        long counter = await NextCounterAsync(draft, cancellation).ConfigureAwait(false);
        OpenAnswer everything = await session.Calls.OpenAsync(since: 0, cancellation).ConfigureAwait(false);
        byte[] former = draft.Keyring.Own;
        draft.Keyring = draft.Keyring with
        {
            Own = Pinned.Copy(own),
            FormerOwn = [.. draft.Keyring.ConsentKeys.Take(AccountKeys.MaxReadingKeys)],
            Signing = signing.Copy(),
            Reading = [reading.Copy(), .. draft.Keyring.Reading.Take(AccountKeys.MaxReadingKeys - 1)],
        };
        draft.PublishKeys(counter);
        draft.ForgetKeyrings = true;
        PutItem[] versions = [.. session.State.Index.Versions.Values];
        string[] wrapped = ParallelWork.Select(versions, item => Rewrap(item, everything, former, own));
        foreach ((PutItem item, string key) in versions.Zip(wrapped))
        {
            draft.Put(item with { Key = draft.Add(key) });
        }

        draft.WithdrawAll();
    }

    /// <summary>Finding an RSA key can take seconds, and the caller's thread may be an app's UI thread.</summary>
    private static Task<PrivateJwk> GenerateReadingAsync(int rsaBits, CancellationToken cancellation) =>
        Task.Run(() => PrivateJwk.GenerateReading(rsaBits), cancellation);

    private static string Rewrap(PutItem item, OpenAnswer everything, byte[] former, byte[] own)
    {
        using ItemKey key = Synchronisation.OpenKey(item, everything.Find(item.Manifest), everything.Find(item.Key), former, out _);
        return key.WrapForOwner(own);
    }

    /// <exception cref="VaultFormatException">The vault shows other keys than the account's.</exception>
    private async Task<long> NextCounterAsync(ChangeDraft draft, CancellationToken cancellation)
    {
        string keys = (await session.Calls.GetKeysAsync(session.Account, cancellation).ConfigureAwait(false)).Keys;
        var own = new Contact("this account", session.Account, draft.Keyring.Signing.Public.Thumbprint, Counter: 0);
        return own.Check(keys).Counter + 1;
    }
}
