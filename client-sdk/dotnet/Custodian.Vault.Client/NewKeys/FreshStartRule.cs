using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Whether a key is the user's present key. More values may be added.</summary>
public enum KeyStanding
{
    /// <summary>Nothing shows whether it is.</summary>
    Unconfirmed,

    /// <summary>It opens the user's vault. For a user without a vault, the custodians' record holds it.</summary>
    Confirmed,

    /// <summary>It opens the vault only with other line ends. An account does not try those after a recovery.</summary>
    OtherSpelling,

    /// <summary>It opens only an account that a reset has replaced. The user can still undo that reset.</summary>
    OpensFormerVault,

    /// <summary>The user has a vault, and the key does not open it.</summary>
    DoesNotOpenVault,

    /// <summary>The user has no vault, and the custodians' record holds another key.</summary>
    NotInRecord,
}

/// <summary>
/// Decides whether a key may get a fresh start (new-key.md section 7). Pure. Another device may have replaced the key. A user who enrolled
/// it anyway would take the former record for a spare copy, and might delete it.
/// </summary>
public static class FreshStartRule
{
    /// <summary>The vault's answer comes first, because the record may be a thief's, or may have missed a change of the key.</summary>
    /// <param name="key">The key to enrol.</param>
    /// <param name="vault">What the vault shows now; null if the app has no vault, or if the vault does not answer.</param>
    /// <param name="isInRecord">Whether the custodians' present record holds the key; null if the device cannot tell.</param>
    public static KeyStanding Judge(SecretBytes key, VaultKeyrings? vault, bool? isInRecord)
    {
        ArgumentNullException.ThrowIfNull(key);
        if (vault is { Shown.Present.Length: > 0 })
        {
            using SecretBytes? fitting = vault.Shown.SpellingOfAny(key);
            return fitting is null ? KeyStanding.DoesNotOpenVault
                : !fitting.FixedTimeEquals(key) ? KeyStanding.OtherSpelling
                : vault.OpensWith(key) ? KeyStanding.Confirmed
                : KeyStanding.OpensFormerVault;
        }

        return isInRecord is null ? KeyStanding.Unconfirmed
            : isInRecord.Value ? KeyStanding.Confirmed
            : KeyStanding.NotInRecord;
    }
}
