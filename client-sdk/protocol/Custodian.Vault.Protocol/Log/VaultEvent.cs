namespace Custodian.Vault.Protocol;

/// <summary>The kinds of events in a vault's log. The values are stored: never renumber.</summary>
public enum VaultEvent : byte
{
    /// <summary>A version of an item was stored, or its manifest and key replaced.</summary>
    Put = 1,

    /// <summary>A version of an item was deleted.</summary>
    Removed = 2,

    /// <summary>The owner let another account read a version.</summary>
    Granted = 3,

    /// <summary>The owner ended a grant.</summary>
    Withdrawn = 4,

    /// <summary>
    /// A reader read a granted version. One entry is in the owner's chain, another in the reader's. Or the holder of a recovery sheet
    /// opened the account, or read a version.
    /// </summary>
    Read = 5,

    /// <summary>The account has new public keys. The first Change brings the first ones.</summary>
    KeysChanged = 6,

    /// <summary>
    /// A Change brought only a new keyring, for example after a contact was added. Or a passkey or a pass was added or removed. Or the
    /// operator acted: see <see cref="OperatorAct"/>.
    /// </summary>
    KeyringChanged = 7,

    /// <summary>The account's data was deleted: by its owner, a year after a reset, or by the operator.</summary>
    Deleted = 8,

    /// <summary>Somebody with a token of the account asked for a reset.</summary>
    ResetAsked = 9,

    /// <summary>A Change ended the reset before the account was set aside.</summary>
    ResetCancelled = 10,

    /// <summary>The account was set aside after a reset.</summary>
    SetAside = 11,

    /// <summary>The old signing key brought the account back.</summary>
    Restored = 12,

    /// <summary>The log begins, or continues from a copy of the database. This event is about no account.</summary>
    LogContinued = 13,
}
