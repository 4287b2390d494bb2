namespace Custodian.Vault.Flows;

/// <summary>Goes on with the uploads that earlier starts of the app began. One that is refused does not stop the others.</summary>
internal sealed class ResumingFlow(VaultSession session, PendingFolder pending, StoringFlow storing)
{
    /// <param name="outdated">What happens to uploads that the account has moved past.</param>
    /// <param name="progress">Gets how many bytes are uploaded.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The versions that were stored.</returns>
    /// <exception cref="VaultException">Some were not stored. The message names them.</exception>
    internal async Task<IReadOnlyList<VaultItem>> ResumeAsync(
        OutdatedUploads outdated,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        List<VaultItem> items = [];
        List<(string Name, VaultException Reason)> refusals = [];
        foreach ((FileStream ciphertext, string description) in pending.Read())
        {
            await using (ciphertext)
            using (PendingPut? put = PendingPut.Open(description, session))
            {
                try
                {
                    if (put is not null && await IsWantedAsync(put, ciphertext, outdated, cancellation).ConfigureAwait(false))
                    {
                        items.Add(await storing.FinishAsync(put, ciphertext, progress, cancellation).ConfigureAwait(false));
                    }
                }
                catch (VaultException refused) when (refused.Failure != VaultFailure.Unavailable)
                {
                    bool isWhole = await IsWholeAsync(ciphertext, put!.Content, cancellation).ConfigureAwait(false);
                    if (isWhole && refused.IsTransient)
                    {
                        throw;
                    }

                    refusals.Add((put.Name, isWhole ? refused : Damaged(refused)));
                    if (!isWhole || refused.Reason == RefusalReason.TooLarge)
                    {
                        // Even an empty vault would refuse it.
                        pending.Forget(ciphertext);
                    }
                }
            }
        }

        return refusals.Count == 0 ? items : throw VaultException.OfSome("not stored", refusals);
    }

    /// <summary>Compares an upload with the newest state of the account. False if the user no longer wants it.</summary>
    /// <exception cref="VaultException">The user must decide: the account has a newer version, or lost the attribute.</exception>
    private async Task<bool> IsWantedAsync(PendingPut put, FileStream ciphertext, OutdatedUploads outdated, CancellationToken cancellation)
    {
        await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        if (storing.FindVersion(put) is not null)
        {
            return true;
        }

        string? reason = WhyOutdated(put);
        if (reason is not null && outdated == OutdatedUploads.Keep)
        {
            throw new VaultException(VaultFailure.Outdated, reason);
        }

        if (reason is not null && outdated == OutdatedUploads.Forget)
        {
            pending.Forget(ciphertext);
            return false;
        }

        return true;
    }

    /// <summary>Why the account has moved past an upload; null if it has not.</summary>
    private string? WhyOutdated(PendingPut put)
    {
        uint newest = session.State.NewestVersion(put.Attribute);
        if (newest == 0)
        {
            return put.Newest == 0 ? null : "you have removed it";
        }

        // The newest version can be an older upload that broke off too, and that was sent before this one.
        bool isNewer = newest != put.Newest && session.State.Cards[(put.Attribute, newest)].Changed >= put.Changed;
        return isNewer ? "your vault has a newer version" : null;
    }

    /// <summary>After a power cut, the file can lack data.</summary>
    private static async Task<bool> IsWholeAsync(FileStream ciphertext, ObjectHash expected, CancellationToken cancellation)
    {
        ciphertext.Position = 0;
        byte[] hash = await SHA256.HashDataAsync(ciphertext, cancellation).ConfigureAwait(false);
        return ObjectHash.TryRead(hash, out ObjectHash found) && found == expected;
    }

    private static VaultException Damaged(VaultException refused) =>
        new(VaultFailure.Refused, "the encrypted file on this device is damaged; store it again", refused);
}
