namespace Custodian.Vault;

/// <summary>
/// Decides about an upload that broke off, if its attribute now has a newer version or was removed. Ask the user.
/// </summary>
public enum OutdatedUploads
{
    /// <summary>It stays on the device, and the call fails with <see cref="VaultFailure.Outdated"/>.</summary>
    Keep,

    /// <summary>It is stored, and becomes the newest version.</summary>
    Store,

    /// <summary>It is deleted from the device.</summary>
    Forget,
}
