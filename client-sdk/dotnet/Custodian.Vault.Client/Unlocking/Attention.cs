using Custodian.Client;

namespace Custodian.Vault;

/// <summary>The kinds of warning that an unlocked account has for its user, the most urgent first. More may be added.</summary>
public enum AttentionKind
{
    /// <summary>No secret would bring the key back. This device may have the only copy.</summary>
    KeyNotKept,

    /// <summary>
    /// The account has renewed the record, and then failed to recover the key from the new record. This device may have the only copy.
    /// </summary>
    RenewalUnchecked,

    /// <summary>
    /// Somebody has claimed the recovery sheet in <see cref="Attention.Sheet"/>, and gets the key when its waiting time is over.
    /// </summary>
    Claim,

    /// <summary>Somebody has asked for a reset of the vault. The reset sets the vault aside at <see cref="Attention.Time"/>.</summary>
    Reset,

    /// <summary>Somebody opened a recovery sheet at <see cref="Attention.Time"/>, and may have the key.</summary>
    SheetOpened,

    /// <summary>The vault does not open. <see cref="Attention.Error"/> says why.</summary>
    VaultClosed,

    /// <summary>The vault is from before the user's new key: a restored backup, or a forgery. Let the user check the items first.</summary>
    BeforeNewKey,

    /// <summary>A replacement of the user's key has begun, and is not finished.</summary>
    UnfinishedWalk,

    /// <summary>Attempts came from other devices. Somebody may be guessing.</summary>
    UnknownAttempts,

    /// <summary>The custodians keep a second record. Whoever knows its secret can replace or delete the present key.</summary>
    Leftover,

    /// <summary>
    /// This device has changed the secret, and the <see cref="Attention.Custodians"/> may still hold the former record. So the former
    /// secret may still give the key.
    /// </summary>
    FormerSecret,

    /// <summary>The user has switched to keeping their key only in a file, and the custodians still keep a former key.</summary>
    FormerKey,

    /// <summary>The nodes in <see cref="Attention.Nodes"/> gave false answers.</summary>
    FaultyNodes,

    /// <summary>
    /// The key's record names nodes that the app's set file lacks; see <see cref="Attention.Nodes"/>. No change works until the app has the
    /// present set file.
    /// </summary>
    OutdatedSet,

    /// <summary>The custodians keep a record that the user cannot replace. The user must ask their operators to destroy it.</summary>
    ForeignRecord,

    /// <summary>
    /// The nodes in <see cref="Attention.Nodes"/> lack the key or have left, and the account has not renewed the record by itself. Show
    /// <see cref="Attention.Custodians"/>, who would get a key share for the first time, and ask for the secret once.
    /// </summary>
    RenewalDue,

    /// <summary>
    /// Some custodians did not store their key share when this device sent it. <see cref="Attention.Count"/> says how many more custodians
    /// can be lost while the key stays recoverable.
    /// </summary>
    SmallMargin,

    /// <summary>
    /// A recovery sheet recovers the key, but cannot read the vault, because the vault has no permission stored for it.
    /// <see cref="Attention.Error"/> may say why.
    /// </summary>
    SheetWithoutPass,

    /// <summary>Some custodians no longer hold their part of a recovery sheet, so the sheet should be replaced.</summary>
    SheetWorn,

    /// <summary>
    /// The nodes in <see cref="Attention.Nodes"/> have no email address for warnings, although other servers have an address.
    /// </summary>
    AddressesMissing,

    /// <summary>Nobody can read what the user shares until the user confirms it.</summary>
    SharingPaused,

    /// <summary>Some servers did not answer, so the list of warnings may be incomplete.</summary>
    Unchecked,
}

/// <summary>The action that resolves a warning. More may be added.</summary>
public enum NextStep
{
    /// <summary>Call <see cref="UnlockedAccount.RenewAsync"/>.</summary>
    Renew,

    /// <summary>Call <see cref="UnlockedAccount.ChangeForgottenSecretAsync"/>.</summary>
    ChangeForgottenSecret,

    /// <summary>Call <see cref="AccountSheets.StopAsync"/>.</summary>
    StopSheet,

    /// <summary>
    /// Print a new recovery sheet with the same kind, waiting time and label. Delete the old sheet once the user has handed the new sheet
    /// to the person who keeps it.
    /// </summary>
    ReplaceSheet,

    /// <summary>Call <see cref="UnlockedAccount.UndoResetAsync"/>.</summary>
    UndoReset,

    /// <summary>Call <see cref="UnlockedAccount.OpenVaultAsync"/>.</summary>
    OpenVault,

    /// <summary>
    /// If the user expects the vault to be missing or to show older data, call <see cref="UnlockedAccount.BelieveVaultAsync"/>.
    /// </summary>
    BelieveVault,

    /// <summary>
    /// Unlock with the secret or the key file that the user got last. After <see cref="AttentionKind.BeforeNewKey"/>: with the secret,
    /// because the switch to a key file was abandoned.
    /// </summary>
    UnlockAgain,

    /// <summary>Call <see cref="UnlockedAccount.ReplaceKeyAsync"/> with <see cref="NewKeyGoal.Theft"/>.</summary>
    ReplaceKey,

    /// <summary>Call <see cref="UnlockedAccount.ReplaceKeyAsync"/> with <see cref="NewKeyGoal.Finish"/>.</summary>
    FinishWalk,

    /// <summary>Call <see cref="UnlockedAccount.ConfirmAsync"/> with the secret that the user chose last.</summary>
    Confirm,

    /// <summary>Call <see cref="UnlockedAccount.DestroyFormerKeyAsync"/>.</summary>
    DestroyFormerKey,

    /// <summary>Show <see cref="CustodianClient.HistoryAsync"/>.</summary>
    CheckHistory,

    /// <summary>Show <see cref="VaultClient.Shares"/>, and offer <see cref="VaultClient.ConfirmSharesAsync"/>.</summary>
    CheckShares,

    /// <summary>Only the operator can help.</summary>
    TellOperator,

    /// <summary>Get the newest version of the app, or of its set file.</summary>
    UpdateApp,

    /// <summary>Call <see cref="UnlockedAccount.AttentionAsync"/> again later.</summary>
    AskAgain,

    /// <summary>Show <see cref="AccountNotices.ToConfirmAsync"/>.</summary>
    ConfirmAddresses,

    /// <summary>Call <see cref="UnlockedAccount.FreshStartAsync"/>.</summary>
    FreshStart,
}

/// <summary>One warning of <see cref="UnlockedAccount.AttentionAsync"/>. Its kind says which of the optional values are set.</summary>
public sealed record Attention(
    AttentionKind Kind,
    NextStep Next,
    SheetSummary? Sheet = null,
    DateTimeOffset? Time = null,
    int? Count = null,
    IReadOnlyList<NodeId>? Nodes = null,
    Exception? Error = null
)
{
    /// <summary>The custodians that the warning is about. Show the user who operates them.</summary>
    public IReadOnlyList<CustodianNode> Custodians { get; init; } = [];
}
