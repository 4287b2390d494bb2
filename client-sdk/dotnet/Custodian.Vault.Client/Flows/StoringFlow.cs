using Custodian.Vault.Transport;
using Google.Protobuf;

namespace Custodian.Vault.Flows;

/// <summary>Puts contents into the vault and reads them back. Writes only ciphertext to the device's disk.</summary>
internal sealed class StoringFlow(VaultSession session, PendingFolder pending)
{
    /// <summary>Encrypts once, uploads until all has arrived, and only then changes the account.</summary>
    /// <param name="itemId">The item; null for a new one.</param>
    /// <param name="data">Read to its end.</param>
    /// <param name="card">The description of the content.</param>
    /// <param name="progress">Gets how many bytes are encrypted, then how many are uploaded.</param>
    /// <param name="cancellation">Cancels.</param>
    internal async Task<VaultItem> PutAsync(
        AttributeId? itemId,
        Stream data,
        VaultCard card,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        session.Calls.RequireLogin();
        InputCheck.Check(card);
        if (data.CanSeek)
        {
            await QuotaCheck.RequireAsync(session, Math.Max(0, data.Length - data.Position), cancellation).ConfigureAwait(false);
        }

        // If the stream never has to wait, all of it could otherwise be encrypted on an app's UI thread.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        await using FileStream ciphertext = pending.Create();
        using PendingPut put = await KeepAsync(
                itemId ?? AttributeId.Draw(),
                data,
                StoredFileName.Apply(card),
                changedMs: null,
                ciphertext,
                progress,
                cancellation
            )
            .ConfigureAwait(false);
        try
        {
            return await FinishAsync(put, ciphertext, progress, cancellation).ConfigureAwait(false);
        }
        catch (VaultException refused) when (refused.Failure == VaultFailure.TooLarge)
        {
            // The user makes room and stores it again. From a file that stays, it would be stored a second time.
            pending.Forget(ciphertext);
            throw;
        }
    }

    /// <summary>
    /// Encrypts and uploads a content under a card that keeps its time. The caller makes the Change, and disposes the result.
    /// </summary>
    internal async Task<PendingPut> UploadAsync(
        AttributeId id,
        Stream data,
        Card card,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        await using FileStream ciphertext = pending.Create();
        PendingPut put = await KeepAsync(id, data, new(card.Name, card.Type, card.File), card.Changed, ciphertext, progress, cancellation)
            .ConfigureAwait(false);
        try
        {
            await session
                .Calls.UploadAsync(ciphertext, put.Content, VaultProgress.Of(VaultStage.Uploading, progress), cancellation)
                .ConfigureAwait(false);
            return put;
        }
        catch
        {
            put.Dispose();
            throw;
        }
    }

    /// <summary>Reads one of the owner's versions.</summary>
    internal Task GetAsync(VaultItem item, Stream destination, IProgress<VaultProgress>? progress, CancellationToken cancellation) =>
        GetAsync(item, decrypt => decrypt(destination), progress, cancellation);

    /// <summary>The same, for a destination that must not be opened before the whole content has arrived and was checked.</summary>
    /// <param name="deliver">Opens the destination, and passes it to the function that it gets.</param>
    internal async Task GetAsync(
        VaultItem item,
        Func<Func<Stream, Task>, Task> deliver,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        using ArrivingCiphertext ciphertext = new(Ciphertext.Create);
        using ItemKey key = await StaleStateRetry
            .UseAsync(session, () => DownloadAsync(item, ciphertext, progress, cancellation), cancellation)
            .ConfigureAwait(false);
        Stream whole = ciphertext.Read(session.State.Held(item.Id, item.Version).Content);
        await deliver(destination =>
                Ciphertext.DecryptAsync(whole, destination, key, session.Account.Vault, item.Id, progress, cancellation)
            )
            .ConfigureAwait(false);
    }

    /// <summary>The key of one of the owner's versions; the caller disposes it.</summary>
    internal Task<ItemKey> FindKeyAsync(VaultItem item, CancellationToken cancellation) =>
        StaleStateRetry.UseAsync(
            session,
            async () =>
            {
                PutItem held = session.State.Held(item.Id, item.Version);
                using Keyring keyring = session.OpenKeyring();
                long size = Content.SizeOf(item.Size);
                ReadStart start = await session.Calls.ReadStartAsync(item.Id, item.Version, size, cancellation).ConfigureAwait(false);
                return OpenKey(held, start, keyring.Own);
            },
            cancellation
        );

    internal static ReadRequest RequestOf(AttributeId itemId, uint version) =>
        new() { Attribute = ByteString.CopyFrom(itemId.ToArray()), Version = version };

    private async Task<ItemKey> DownloadAsync(
        VaultItem item,
        ArrivingCiphertext ciphertext,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        PutItem held = session.State.Held(item.Id, item.Version);
        using Keyring keyring = session.OpenKeyring();
        ItemKey? key = null;
        ciphertext.Clear();
        try
        {
            await session
                .Calls.DownloadAsync(
                    RequestOf(item.Id, item.Version),
                    start =>
                    {
                        key ??= OpenKey(held, start, keyring.Own);
                        return item.Card.Name.Length > 0 ? Content.SizeOf(item.Size) : (long)start.Size;
                    },
                    ciphertext,
                    VaultProgress.Of(VaultStage.Downloading, progress),
                    cancellation
                )
                .ConfigureAwait(false);
            return key!;
        }
        catch
        {
            key?.Dispose();
            throw;
        }
    }

    /// <summary>Encrypts a content, and keeps it on the device for the upload. If that fails, nothing stays.</summary>
    private async Task<PendingPut> KeepAsync(
        AttributeId id,
        Stream data,
        VaultCard card,
        long? changedMs,
        FileStream ciphertext,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        PendingPut? put = null;
        try
        {
            put = await EncryptAsync(id, data, card, changedMs, ciphertext, progress, cancellation).ConfigureAwait(false);
            pending.Keep(ciphertext, put.Seal(session));
            return put;
        }
        catch (Exception failure)
        {
            put?.Dispose();
            pending.Forget(ciphertext);
            if (TemporaryFileException.IsDiskFull(failure))
            {
                throw TemporaryFileException.Of(Path.GetDirectoryName(ciphertext.Name)!, failure);
            }

            throw;
        }
    }

    private async Task<PendingPut> EncryptAsync(
        AttributeId id,
        Stream data,
        VaultCard card,
        long? changedMs,
        FileStream ciphertext,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        var key = ItemKey.Draw();
        try
        {
            EncryptedContent content = await Content
                .EncryptAsync(
                    data,
                    ciphertext,
                    key,
                    session.Account.Vault,
                    id,
                    RandomNumberGenerator.GetBytes(Content.RandomSize),
                    QuotaCheck.Watch(QuotaCheck.Of(session), VaultProgress.Of(VaultStage.Encrypting, progress)),
                    cancellation
                )
                .ConfigureAwait(false);
            var described = new Card(card.Name, card.Type, card.File, content.DataSize, changedMs ?? session.NowMs);
            return new PendingPut(id, session.State.NewestVersion(id), key, described.Seal(key), content.Hash);
        }
        catch
        {
            key.Dispose();
            throw;
        }
    }

    /// <summary>Uploads the bytes that the vault lacks, and then changes the account.</summary>
    internal async Task<VaultItem> FinishAsync(
        PendingPut put,
        FileStream ciphertext,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        uint version = FindVersion(put) ?? await SendAsync(put, ciphertext, progress, cancellation).ConfigureAwait(false);

        // After a crash before this line, the next start finds the version in the account, and only deletes the file.
        pending.Forget(ciphertext);
        return session.State.Find(put.Attribute, version);
    }

    /// <summary>The version that has this content already; null if there is none.</summary>
    internal uint? FindVersion(PendingPut put) =>
        session.State.Index.Versions.Values.FirstOrDefault(item => (item.Attribute, item.Content) == (put.Attribute, put.Content))?.Version;

    /// <returns>The number of the new version.</returns>
    private async Task<uint> SendAsync(
        PendingPut put,
        FileStream ciphertext,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        long size = put.OpenCard().Size;
        await QuotaCheck.RequireAsync(session, size, cancellation).ConfigureAwait(false);
        await session
            .Calls.UploadAsync(ciphertext, put.Content, VaultProgress.Of(VaultStage.Uploading, progress), cancellation)
            .ConfigureAwait(false);
        try
        {
            return await AddVersionAsync(put, cancellation).ConfigureAwait(false);
        }
        catch (VaultException full) when (full.Cause == VaultCause.AccountFull)
        {
            throw QuotaCheck.Explain(QuotaCheck.Of(session), size);
        }
    }

    private async Task<uint> AddVersionAsync(PendingPut put, CancellationToken cancellation)
    {
        uint version = 0;
        await session
            .ChangeAsync(
                draft =>
                {
                    // Another device may have stored a version in the meantime. Both versions stay. This one gets the next number, and its
                    // manifest is signed again.
                    version = session.State.NewestVersion(put.Attribute) + 1;
                    draft.Put(put.Attribute, version, put.Key, put.Card, put.Content);
                },
                cancellation
            )
            .ConfigureAwait(false);
        return version;
    }

    private static ItemKey OpenKey(PutItem held, ReadStart start, byte[] own)
    {
        try
        {
            return Synchronisation.OpenKey(held, start.Manifest, start.Key.ToStringUtf8(), own, out _);
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }
}
