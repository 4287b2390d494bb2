using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>Sends Changes, and finds out whether the vault has applied them.</summary>
internal static class ChangeDelivery
{
    /// <summary>
    /// Sends a Change, and reads the newest state. If the vault's answer is lost, the newest state shows whether the Change was applied.
    /// </summary>
    /// <returns>False if another device was faster.</returns>
    internal static async Task<bool> ApplyAsync(
        VaultSession session,
        SignedChange change,
        bool deletesAccount,
        CancellationToken cancellation
    )
    {
        bool isApplied = false;
        VaultException? lost = null;
        try
        {
            isApplied = await TrySendAsync(session, change, cancellation).ConfigureAwait(false);
        }
        catch (VaultException unanswered) when (unanswered.Failure == VaultFailure.Unavailable)
        {
            lost = unanswered;
        }

        if (!isApplied || !deletesAccount)
        {
            try
            {
                isApplied |= await IsThereAsync(session, change, deletesAccount, isApplied || lost is not null, cancellation)
                    .ConfigureAwait(false);
            }
            catch (VaultException older) when (older.Failure == VaultFailure.Untrustworthy && lost is not null)
            {
                // The vault may have refused because it has noticed itself that its database is older. Its operator decides first.
                throw VaultException.Unknown(lost);
            }
        }

        return isApplied || lost is null ? isApplied : throw lost;
    }

    /// <summary>Sends a Change. False if another device was faster.</summary>
    internal static async Task<bool> TrySendAsync(VaultSession session, SignedChange change, CancellationToken cancellation)
    {
        if (FindPauseRefusal(session.Received.State, change) is { } refusal)
        {
            // Another device may have confirmed the grants since this one last looked.
            await session.ReadNewestAsync(cancellation).ConfigureAwait(false);
            return session.Received.State.Paused ? throw refusal : false;
        }

        try
        {
            await session.Calls.ChangeAsync(change, cancellation).ConfigureAwait(false);
            return true;
        }
        catch (VaultException refused) when (refused.Reason == RefusalReason.Changed)
        {
            return false;
        }
    }

    /// <summary>Refuses a Change that would revive paused grants, or that must wait until the pause has ended.</summary>
    private static VaultException? FindPauseRefusal(Protocol.Wire.AccountState state, SignedChange change) =>
        !state.Paused || !change.KeepsPause ? null
        : change.WaitsForPause ? VaultException.SharingPaused("nothing was shared or changed")
        : !state.CanKeepPause ? VaultException.SharingPaused("nothing was changed, because this vault is too old to keep a pause")
        : null;

    /// <summary>Reads the newest state. True if it has the Change.</summary>
    private static async Task<bool> IsThereAsync(
        VaultSession session,
        SignedChange change,
        bool deletesAccount,
        bool mayBeApplied,
        CancellationToken cancellation
    )
    {
        try
        {
            return await session.ReadNewestAsync(cancellation, ObjectHash.Of(change.Jws)).ConfigureAwait(false);
        }
        catch (VaultException gone) when (gone.Failure == VaultFailure.AccountGone && deletesAccount)
        {
            return true;
        }
        catch (VaultException unread) when (unread.Failure == VaultFailure.Unavailable && mayBeApplied)
        {
            throw VaultException.Unknown(unread);
        }
    }
}
