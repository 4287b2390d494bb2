namespace Custodian.Vault.Accounts;

/// <summary>Decides whether the user has moved past an upload that broke off.</summary>
internal static class UploadRule
{
    /// <summary>Compares the numbers of versions, because the clocks of two devices can disagree.</summary>
    /// <param name="follows">The item's newest version when the user stored the upload. See <see cref="PendingPut.Newest"/>.</param>
    /// <param name="changed">The time when the user stored the upload, in Unix ms.</param>
    /// <param name="account">The account as it is now.</param>
    internal static UploadState StateOf(AttributeId itemId, uint follows, long changed, DeviceState account)
    {
        uint newest = account.NewestVersion(itemId);
        if (newest == 0)
        {
            return follows == 0 ? UploadState.NewAttribute : UploadState.Removed;
        }

        // A stored upload may lack the number of the version that it follows. Then its time decides.
        bool isNext = follows == 0 ? account.Cards[(itemId, newest)].Changed < changed : newest == follows;
        return isNext ? UploadState.NextVersion : UploadState.Superseded;
    }
}
