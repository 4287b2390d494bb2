using Custodian.Client;

namespace Custodian.Vault;

/// <summary>What the user must know. More may be added.</summary>
public enum AttentionKind
{
    /// <summary>No secret would bring the key back. This device may have the only copy.</summary>
    KeyNotKept,

    /// <summary>Somebody has claimed the sheet.</summary>
    Claim,

    /// <summary>Somebody has asked the vault for a reset. It sets the vault aside at the time.</summary>
    Reset,

    /// <summary>Somebody opened the sheet at the time, and may have the key.</summary>
    SheetOpened,

    /// <summary>The vault does not open, because of the error.</summary>
    VaultClosed,

    /// <summary>The vault is from before the user's new key: a restored backup, or a forgery. Let the user check the items first.</summary>
    BeforeNewKey,

    /// <summary>A walk to a new key has begun, and is not finished.</summary>
    UnfinishedWalk,

    /// <summary>Attempts came from other devices. Somebody may be guessing.</summary>
    UnknownAttempts,

    /// <summary>The custodians keep a second key, whose secret can replace or delete this one.</summary>
    Leftover,

    /// <summary>The custodians still keep a key, although only the user should have one.</summary>
    FormerKey,

    /// <summary>These nodes gave false answers.</summary>
    FaultyNodes,

    /// <summary>The key is with these nodes, which the app's set lacks. No change works until the app has the present set.</summary>
    OutdatedSet,

    /// <summary>
    /// These nodes lack the key, or have left, and the account has not renewed by itself. Name the custodians, who would get a share for
    /// the first time, and ask for the secret once.
    /// </summary>
    RenewalDue,

    /// <summary>The sheet gives the key, but opens no vault: the vault lacks its pass. If there is an error, it says why.</summary>
    SheetWithoutPass,

    /// <summary>The sheet has lost custodians.</summary>
    SheetWorn,

    /// <summary>These nodes have no address for warnings, although other servers have one.</summary>
    AddressesMissing,

    /// <summary>Nobody can read what the user shares until the next change of the vault.</summary>
    SharingPaused,

    /// <summary>Servers did not answer, so the list may lack entries.</summary>
    Unchecked,

    /// <summary>The account has renewed, and the key has not come back from the new record. This device may have the only copy.</summary>
    RenewalUnchecked,

    /// <summary>The custodians keep a record that the user cannot replace. The user must ask their operators to destroy it.</summary>
    ForeignRecord,

    /// <summary>The custodians did not store the key when this device sent it. The count says how many others may still close.</summary>
    SmallMargin,
}

/// <summary>The step that helps. More may be added.</summary>
public enum NextStep
{
    /// <summary>Call <see cref="UnlockedAccount.RenewAsync"/>.</summary>
    Renew,

    /// <summary>Call <see cref="UnlockedAccount.ChangeForgottenSecretAsync"/>.</summary>
    ChangeForgottenSecret,

    /// <summary>Call <see cref="AccountSheets.StopAsync"/>.</summary>
    StopSheet,

    /// <summary>Print a new sheet of this kind, wait and label. Delete this one when the user has handed the new one over.</summary>
    ReplaceSheet,

    /// <summary>Call <see cref="UnlockedAccount.UndoResetAsync"/>.</summary>
    UndoReset,

    /// <summary>Call <see cref="UnlockedAccount.OpenVaultAsync"/>.</summary>
    OpenVault,

    /// <summary>If the user expects this, call <see cref="UnlockedAccount.BelieveVaultAsync"/>.</summary>
    BelieveVault,

    /// <summary>
    /// Unlock with the secret or the key file that the user got last. After <see cref="AttentionKind.BeforeNewKey"/>: with the secret,
    /// because the move to the file was abandoned.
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

    /// <summary>Show <see cref="VaultClient.Shares"/>.</summary>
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

/// <summary>One entry of <see cref="UnlockedAccount.AttentionAsync"/>. Its kind says which of the other values it has.</summary>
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
    /// <summary>The custodians whose operators the user should hear of.</summary>
    public IReadOnlyList<CustodianNode> Custodians { get; init; } = [];
}
