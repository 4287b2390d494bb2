namespace Custodian.Vault.Flows;

/// <summary>Lists, finishes and drops the uploads that broke off. One that the vault refuses does not stop the others.</summary>
internal sealed class ResumingFlow(VaultSession session, PendingFolder pending, StoringFlow storing)
{
    /// <summary>The uploads that are not in the account, the oldest first.</summary>
    internal IReadOnlyList<WaitingUpload> List()
    {
        (ObjectHash Content, AttributeId Attribute, Card Card, UploadState State)[] found =
        [
            .. Read()
                .Where(upload => storing.FindVersion(upload.Put) is null)
                .Select(upload => (upload.Put.Content, upload.Put.Attribute, Card: upload.Put.OpenCard(), StateOf(upload.Put)))
                .OrderBy(upload => upload.Card.Changed),
        ];
        return
        [
            .. found.Select(upload =>
            {
                bool isLast = found.Last(other => other.Attribute == upload.Attribute).Content == upload.Content;
                return new WaitingUpload(upload.Content, upload.Attribute, upload.Card, isLast ? upload.State : UploadState.Superseded);
            }),
        ];
    }

    /// <summary>Finishes these uploads, and those that reached the account before the app ended.</summary>
    /// <returns>The versions that were stored.</returns>
    /// <exception cref="VaultException">Some were not stored. The message names them.</exception>
    internal async Task<IReadOnlyList<VaultItem>> ResumeAsync(
        IEnumerable<WaitingUpload> uploads,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        var chosen = uploads.DistinctBy(upload => upload.Content).ToDictionary(upload => upload.Content);
        List<VaultItem> items = [];
        List<(string Name, VaultException Reason)> refusals = [];
        foreach ((PendingPut put, FileStream ciphertext) in Read())
        {
            await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
            if (Choose(put, chosen.GetValueOrDefault(put.Content)) is not { } wanted)
            {
                continue;
            }

            try
            {
                items.Add(await storing.FinishAsync(wanted, ciphertext, progress, cancellation).ConfigureAwait(false));
            }
            catch (VaultException refused) when (refused.Failure != VaultFailure.Unavailable)
            {
                refusals.Add((put.OpenCard().Name, await ExplainAsync(refused, put, ciphertext, cancellation).ConfigureAwait(false)));
            }
        }

        return refusals.Count == 0 ? items : throw VaultException.OfSome("not stored", refusals);
    }

    /// <summary>Deletes an upload from the device. False if it is gone, or another process uses it.</summary>
    internal bool Drop(WaitingUpload upload)
    {
        foreach ((_, FileStream ciphertext) in Read().Where(waiting => waiting.Put.Content == upload.Content))
        {
            pending.Forget(ciphertext);
            return true;
        }

        return false;
    }

    /// <summary>Deletes the account, and then its uploads. Without the account's keys, nobody could list or drop them later.</summary>
    internal async Task DropAllAfterAsync(Func<Task> deleteAccount)
    {
        string[] files = [.. Read().Select(upload => upload.Ciphertext.Name)];
        await deleteAccount().ConfigureAwait(false);
        pending.Forget(files);
    }

    /// <summary>The uploads of this account. Each is open, and closed to other processes, until the next one is asked for.</summary>
    private IEnumerable<(PendingPut Put, FileStream Ciphertext)> Read()
    {
        foreach ((FileStream ciphertext, string description) in pending.Read())
        {
            using (ciphertext)
            using (PendingPut? put = PendingPut.Open(description, session))
            {
                if (put is not null)
                {
                    yield return (put, ciphertext);
                }
            }
        }
    }

    /// <summary>The upload as it is to be stored; null if it stays on the device.</summary>
    /// <param name="chosen">The upload as the user saw and chose it; null if they did not.</param>
    private PendingPut? Choose(PendingPut put, WaitingUpload? chosen)
    {
        if (storing.FindVersion(put) is not null)
        {
            return put;
        }

        // If it has become outdated since, the user has not decided about that.
        bool isWanted = chosen is not null && (chosen.IsOutdated || StateOf(put) == chosen.State);
        return isWanted ? put.With(chosen!.Card) : null;
    }

    private UploadState StateOf(PendingPut put) => UploadRule.StateOf(put.Attribute, put.Newest, put.OpenCard().Changed, session.State);

    /// <summary>Says why an upload was refused, and drops it if no vault of this kind will ever take it.</summary>
    /// <exception cref="VaultException">The next attempt may succeed.</exception>
    private async Task<VaultException> ExplainAsync(
        VaultException refused,
        PendingPut put,
        FileStream ciphertext,
        CancellationToken cancellation
    )
    {
        if (!await IsWholeAsync(ciphertext, put.Content, cancellation).ConfigureAwait(false))
        {
            pending.Forget(ciphertext);
            return new VaultException(VaultFailure.Refused, "the encrypted file on this device is damaged; store it again", refused);
        }

        if (refused.Cause == VaultCause.ContentTooLarge)
        {
            pending.Forget(ciphertext);
        }

        return refused.IsTransient ? throw refused : refused;
    }

    /// <summary>After a power cut, the file can lack data.</summary>
    private static async Task<bool> IsWholeAsync(FileStream ciphertext, ObjectHash expected, CancellationToken cancellation)
    {
        ciphertext.Position = 0;
        byte[] hash = await SHA256.HashDataAsync(ciphertext, cancellation).ConfigureAwait(false);
        return ObjectHash.TryRead(hash, out ObjectHash found) && found == expected;
    }
}
