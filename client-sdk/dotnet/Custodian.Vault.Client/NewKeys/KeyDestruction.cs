using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Whether a vault needs a key that is about to be destroyed.</summary>
public enum VaultNeed
{
    /// <summary>It opens with a key that stays, or with none of the destroyed keys.</summary>
    None,

    /// <summary>It may open with a destroyed key, and is not known to open with a key that stays.</summary>
    Possible,

    /// <summary>It opens with a destroyed key, and is not known to open with a key that stays.</summary>
    Certain,
}

/// <summary>What a deletion or a change does to the keys that the custodians keep. Pure. It disposes none of the keys.</summary>
/// <param name="Destroyed">The keys of the records that are destroyed, as far as the device knows them.</param>
/// <param name="HasUnknownKey">Whether a record is destroyed whose key the device does not know.</param>
/// <param name="Staying">The keys that the custodians keep afterwards.</param>
public sealed record KeyDestruction(ImmutableArray<SecretBytes> Destroyed, bool HasUnknownKey, ImmutableArray<SecretBytes> Staying)
{
    /// <summary>Whether the custodians may lose a key altogether.</summary>
    public bool MayLoseKey => HasUnknownKey || Destroyed.Any(key => !Staying.Any(key.FixedTimeEquals));

    /// <summary>Judges the present account at a vault, and each one that a reset has set aside. Returns the greatest need.</summary>
    public VaultNeed NeedOf(VaultKeyrings vault)
    {
        ArgumentNullException.ThrowIfNull(vault);
        string[][] accounts = [vault.Shown.Present, .. vault.Shown.OlderAccounts];
        return accounts.Max(keyrings =>
            keyrings is [] ? VaultNeed.None : NeedOf(key => vault.Shown.FitOf(key, keyrings) == KeyMatch.Opened)
        );
    }

    /// <summary>Judges one account.</summary>
    /// <param name="opensWith">Whether a key opens the account; null if that is unknown.</param>
    public VaultNeed NeedOf(Func<SecretBytes, bool?> opensWith)
    {
        if (Staying.Any(key => opensWith(key) == true))
        {
            return VaultNeed.None;
        }

        if (Destroyed.Any(key => opensWith(key) == true))
        {
            return VaultNeed.Certain;
        }

        return HasUnknownKey || Destroyed.Any(key => opensWith(key) is null) ? VaultNeed.Possible : VaultNeed.None;
    }
}
