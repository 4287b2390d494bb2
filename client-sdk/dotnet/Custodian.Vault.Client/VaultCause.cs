namespace Custodian.Vault;

/// <summary>The cause of a <see cref="VaultFailure"/>, if the user can do something about it. More may be added.</summary>
public enum VaultCause
{
    /// <summary>The failure and its message say all that is known.</summary>
    Other,

    /// <summary>
    /// The access token has expired, or is not one for this vault and user. The user should log in again, unless they hold a recovery sheet
    /// or <see cref="VaultException.ClockAhead"/> shows that the device's clock is wrong.
    /// </summary>
    TokenRejected,

    /// <summary>The server is not trusted. A proxy may be reading along, or the vault has another certificate now.</summary>
    ServerUntrusted,

    /// <summary>The account has reached its quota. Removing items or old versions makes room.</summary>
    AccountFull,

    /// <summary>One content is larger than the vault allows. Even an empty account would not take it.</summary>
    ContentTooLarge,

    /// <summary>
    /// The text has no link to a request, several, or one that is cut off, changed or too long. The user should copy it again.
    /// </summary>
    LinkDamaged,

    /// <summary>The request has expired. The user needs a new link.</summary>
    RequestExpired,

    /// <summary>The request is for the users of another vault.</summary>
    OtherVault,

    /// <summary>The request comes from the device itself. See <see cref="VaultOptions.AllowLocalRequests"/>.</summary>
    LocalRequest,

    /// <summary>The website that the request names does not confirm it. The request may be forged.</summary>
    DomainMismatch,

    /// <summary>The website that the request names was not reached. The same link may work soon.</summary>
    DomainUnreachable,

    /// <summary>The account still has the keys that its root replaces. See <see cref="VaultClient.HasFormerKeys"/>.</summary>
    FormerKeys,

    /// <summary>A recovery sheet has opened the account, and this needs the owner's login.</summary>
    OpenedWithSheet,

    /// <summary>
    /// The vault does not have the pass of this recovery sheet. The owner has stopped or deleted the sheet, replaced the key, or deleted
    /// the account. Or the sheet is for another vault.
    /// </summary>
    PassRejected,

    /// <summary>An export is damaged or unsafe, or is none. Nothing was imported.</summary>
    ExportRefused,

    /// <summary>The vault's operator has suspended the account. Nothing is deleted, and only the operator can end this.</summary>
    Suspended,

    /// <summary>The account is from before the root. See <see cref="VaultClient.IsFromBeforeNewKey"/>.</summary>
    BeforeNewKey,

    /// <summary>The vault shows no hybrid key of the reader, and the <see cref="VaultOptions"/> do not allow the classical one.</summary>
    NoHybridKey,

    /// <summary>The account has uploaded several times its quota lately. Deleting does not help, but waiting does.</summary>
    UploadLimit,

    /// <summary>The vault's copy of one content is damaged or forged. Other items may be fine, and its operator may have a backup.</summary>
    ContentDamaged,

    /// <summary>The user must first confirm or withdraw their paused shares. See <see cref="VaultClient.IsPaused"/>.</summary>
    SharingPaused,

    /// <summary>A backup is cut or changed, or the file is no backup. The user needs another copy.</summary>
    BackupRefused,

    /// <summary>A backup is under another key than this root. The user needs the root that the vault had at that time.</summary>
    OtherBackupKey,

    /// <summary>A backup would replace a file that is no earlier backup of this account. The user should name another file.</summary>
    FileNotReplaced,
}
