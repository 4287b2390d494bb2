using System.Globalization;
using Custodian.Client;
using Custodian.Client.Transport;

namespace Custodian.Vault;

/// <summary>Why an operation of a <see cref="VaultClient"/> did not succeed.</summary>
public enum VaultFailure
{
    /// <summary>The vault was not reached, or is busy. The same call may succeed soon.</summary>
    Unavailable,

    /// <summary>The vault refused; the message says why.</summary>
    Refused,

    /// <summary>
    /// The vault's answer contradicts the owner's signatures, or data that this device saw before. For example, it has older data, another
    /// item's key, a foreign manifest. Do not trust it, and tell its operator. If the operator restored a backup, see
    /// <see cref="VaultOptions.DiscardStore"/>.
    /// </summary>
    Untrustworthy,

    /// <summary>The root does not open this account.</summary>
    WrongRoot,

    /// <summary>
    /// Another device is changing the root. This one can read; recover the new root to change anything. See also
    /// <see cref="VaultCause.FormerKeys"/>.
    /// </summary>
    RootIsChanging,

    /// <summary>
    /// The account was deleted. If neither its owner nor the operator did that, the vault hides it. With
    /// <see cref="VaultOptions.DiscardStore"/>, the device begins again.
    /// </summary>
    AccountGone,

    /// <summary>The account has no such item, version, grant or contact.</summary>
    NotFound,

    /// <summary>The grant was withdrawn, has expired or has not begun.</summary>
    GrantEnded,

    /// <summary>The account or the item would be larger than the vault allows.</summary>
    TooLarge,

    /// <summary>Other devices changed the account each time that this one tried.</summary>
    Contended,

    /// <summary>
    /// A reset has set the account aside, and another one began in its place. Anybody who has the user's login can do that.
    /// <see cref="VaultClient.UndoResetAsync"/> brings the account back.
    /// </summary>
    Replaced,

    /// <summary>
    /// Another device of the user has changed the account, and the user does not know that yet. Nothing was done. Show the user the newest
    /// state, and ask again.
    /// </summary>
    Outdated,

    /// <summary>
    /// The account's keys were replaced, and the user has not confirmed this contact since. See
    /// <see cref="VaultClient.UnconfirmedContacts"/>. Or the user has not confirmed one of <see cref="OpenedRequest.Warnings"/>.
    /// </summary>
    Unconfirmed,

    /// <summary>A business's request must not be answered. <see cref="VaultException.Cause"/> says why.</summary>
    RequestRefused,
}

/// <summary>An operation of a <see cref="VaultClient"/> did not succeed.</summary>
public sealed class VaultException : Exception
{
    private const int MostNames = 20;

    internal VaultException(VaultFailure failure, string message, Exception? cause = null)
        : base(ForeignText.Line(message), cause) => Failure = failure;

    /// <summary>The kind of failure.</summary>
    public VaultFailure Failure { get; }

    /// <summary>The cause of the failure, if the user can do something about it.</summary>
    public VaultCause Cause { get; private init; }

    /// <summary>Whether the same call may succeed soon, although nobody changes anything.</summary>
    public bool IsTransient => Failure is VaultFailure.Unavailable or VaultFailure.Contended;

    /// <summary>
    /// Whether the vault may have made the change, although the operation failed: the vault's answer was lost. Call
    /// <see cref="VaultClient.RefreshAsync"/>, and look before you repeat the operation.
    /// </summary>
    public bool MayHaveChanged { get; private init; }

    /// <summary>
    /// Whether only some parts of the operation failed, and all others succeeded. The message names those that failed. False if the
    /// operation ended before its last part.
    /// </summary>
    public bool IsPartial { get; private init; }

    /// <summary>Whether the vault says that a bound login is too old. The user must log in again.</summary>
    public bool IsLoginEnded { get; private init; }

    /// <summary>
    /// How far the device's clock is ahead of the vault's, if the vault refused a token for that; negative if it is behind. Otherwise null.
    /// </summary>
    public TimeSpan? ClockAhead => Outcome?.Refusal?.ClockAhead;

    /// <summary>Whether the vault lacks changes that this device saw. A vault that was restored from a backup does that.</summary>
    internal bool LacksChanges { get; init; }

    /// <summary>Why the vault refused; null if it did not.</summary>
    internal RefusalReason? Reason => Outcome?.Refusal?.Reason;

    /// <summary>How the call ended; null if no call failed.</summary>
    internal NodeOutcome? Outcome { get; private init; }

    /// <summary>Explains why a call failed.</summary>
    /// <param name="failure">How the call ended.</param>
    /// <param name="now">The device's time.</param>
    /// <param name="expired">When the token expired, if that is over by the device's clock.</param>
    internal static VaultException Of(Exception failure, DateTimeOffset now, DateTimeOffset? expired)
    {
        NodeOutcome outcome = LoginRefusal.Explain(FailureReading.Outcome(failure), now);
        VaultCause cause = CauseOf(outcome);
        string message = cause switch
        {
            VaultCause.ContentTooLarge => "this is larger than the vault allows",
            VaultCause.AccountFull => "your vault is full, or has as many items or permissions as it allows",
            VaultCause.UploadLimit => string.Create(
                CultureInfo.InvariantCulture,
                $"your account has uploaded as much as the vault allows for now; this upload fits in {Math.Ceiling(outcome.Refusal!.RetryAfter!.Value.TotalHours)} h"
            ),
            VaultCause.Suspended => "the vault's operator has suspended this account",
            VaultCause.TokenRejected when outcome.Refusal is { IsLoginEnded: true } or { ClockAhead: not null } =>
                $"the vault {outcome.Explanation}",
            VaultCause.TokenRejected when expired is { } time => string.Create(
                CultureInfo.InvariantCulture,
                $"the vault rejected your access token: it expired on {time.UtcDateTime:yyyy-MM-dd HH:mm} UTC"
            ),
            VaultCause.TokenRejected => $"the vault rejected your access token ({outcome.Refusal})",
            VaultCause.ServerUntrusted => $"the server at the vault's address is {outcome.Explanation}",
            _ when outcome.Refusal?.Reason == RefusalReason.GrantEnded => "this share has ended, or is paused",
            _ => $"the vault failed: {outcome.Explanation}",
        };
        return new VaultException(MeaningOf(outcome), message, failure)
        {
            Outcome = outcome,
            Cause = cause,
            IsLoginEnded = outcome.Refusal?.IsLoginEnded == true,
        };
    }

    /// <summary>The account has no room.</summary>
    internal static VaultException Full(string message) => new(VaultFailure.TooLarge, message) { Cause = VaultCause.AccountFull };

    /// <summary>A content is over the limit for one version.</summary>
    internal static VaultException TooLarge(string message) => new(VaultFailure.TooLarge, message) { Cause = VaultCause.ContentTooLarge };

    internal static VaultException ContentDamaged(string message) =>
        new(VaultFailure.Untrustworthy, message) { Cause = VaultCause.ContentDamaged };

    /// <summary>A business's request cannot be opened or answered.</summary>
    internal static VaultException OfRequest(VaultCause cause, string message, Exception? inner = null) =>
        new(cause == VaultCause.DomainUnreachable ? VaultFailure.Unavailable : VaultFailure.RequestRefused, message, inner)
        {
            Cause = cause,
        };

    /// <summary>An export cannot be imported.</summary>
    internal static VaultException OfExport(string why) =>
        new(VaultFailure.Refused, $"nothing was imported: {why}") { Cause = VaultCause.ExportRefused };

    internal static VaultException OfBackup(string why) =>
        new(VaultFailure.Refused, $"the backup does not open: {why}") { Cause = VaultCause.BackupRefused };

    internal static VaultException BackupDamaged() => OfBackup("it is cut short, or was changed");

    internal static VaultException OtherBackupKey() =>
        new(VaultFailure.WrongRoot, "the backup was made under another key") { Cause = VaultCause.OtherBackupKey };

    /// <summary>A backup must not replace the file that is there.</summary>
    internal static VaultException NotReplaced(string why) => new(VaultFailure.Refused, why) { Cause = VaultCause.FileNotReplaced };

    /// <summary>The account still has the keys that its root replaces.</summary>
    internal static VaultException FormerKeys() =>
        new(
            VaultFailure.RootIsChanging,
            "a move to this root has not finished: the vault still has keys that the former holder knows, so it can only be read"
        )
        {
            Cause = VaultCause.FormerKeys,
        };

    /// <summary>Only a key that the root carries opens the account.</summary>
    internal static VaultException BeforeNewKey() =>
        new(VaultFailure.RootIsChanging, "the vault is from before your new key, so it can only be read until its keys are replaced again")
        {
            Cause = VaultCause.BeforeNewKey,
        };

    internal static VaultException NoHybridKey() =>
        new(
            VaultFailure.Refused,
            "nothing was sent: the vault shows no hybrid key of the reader, so a quantum computer could read it later"
        )
        {
            Cause = VaultCause.NoHybridKey,
        };

    internal static VaultException SharingPaused(string outcome) =>
        new(VaultFailure.Refused, $"{outcome}: your shares are paused since a backup was restored, and you must confirm them first")
        {
            Cause = VaultCause.SharingPaused,
        };

    /// <summary>The root opens no keyring of the account.</summary>
    internal static VaultException WrongRoot() => new(VaultFailure.WrongRoot, "this root does not open the account");

    /// <summary>The holder of a recovery sheet wants more than to read.</summary>
    internal static VaultException OpenedWithSheet() =>
        new(VaultFailure.Refused, "a recovery sheet only lists, reads and exports the vault's own items; this needs the owner's login")
        {
            Cause = VaultCause.OpenedWithSheet,
        };

    /// <summary>The vault does not know the key that has signed a sheet's token.</summary>
    internal static VaultException PassRejected(VaultException refusal) =>
        new(
            VaultFailure.Refused,
            "the vault does not let this recovery sheet in: its owner has stopped it, or has no vault there under this key",
            refusal
        )
        {
            Cause = VaultCause.PassRejected,
        };

    /// <summary>The app's token cannot be sent.</summary>
    internal static VaultException NoToken(string why) =>
        new(VaultFailure.Refused, $"the access token that the app gave was not sent: {why}") { Cause = VaultCause.TokenRejected };

    /// <summary>Explains which parts of an operation failed. The others succeeded.</summary>
    /// <param name="what">What did not happen, such as "not stored".</param>
    /// <param name="failures">The parts.</param>
    internal static VaultException OfSome(string what, IReadOnlyList<(string Name, VaultException Reason)> failures)
    {
        string names = string.Join("; ", failures.Take(MostNames).Select(failure => $"{failure.Name} ({failure.Reason.Message})"));
        string others = failures.Count > MostNames ? $"; and {failures.Count - MostNames} more" : "";
        VaultException first = failures[0].Reason;
        return new VaultException(first.Failure, $"{what}: {names}{others}", first) { IsPartial = true, Cause = first.Cause };
    }

    /// <summary>Explains that nobody knows whether the vault has applied a Change.</summary>
    internal static VaultException Unknown(VaultException failure) =>
        new(failure.Failure, $"{failure.Message}; it may still have made the change", failure) { MayHaveChanged = true };

    /// <summary>Explains that an object from the vault is malformed or wrong.</summary>
    internal static VaultException Of(VaultFormatException wrong, VaultCause cause = VaultCause.Other) =>
        new(VaultFailure.Untrustworthy, $"the vault shows something wrong: {wrong.Message}", wrong) { Cause = cause };

    private static VaultCause CauseOf(NodeOutcome outcome) =>
        outcome.Condition == NodeCondition.Untrusted
            ? VaultCause.ServerUntrusted
            : outcome.Refusal?.Reason switch
            {
                RefusalReason.TokenRejected or RefusalReason.ScopeMissing => VaultCause.TokenRejected,
                RefusalReason.QuotaExceeded when outcome.Refusal.RetryAfter is not null => VaultCause.UploadLimit,
                RefusalReason.QuotaExceeded when outcome.Refusal.Field != "ask" => VaultCause.AccountFull,
                RefusalReason.TooLarge => VaultCause.ContentTooLarge,
                RefusalReason.WrongState => VaultCause.Suspended,
                _ => VaultCause.Other,
            };

    private static VaultFailure MeaningOf(NodeOutcome outcome) =>
        outcome.Condition is NodeCondition.Unreachable or NodeCondition.TimedOut
            ? VaultFailure.Unavailable
            : outcome.Refusal?.Reason switch
            {
                RefusalReason.Overloaded or RefusalReason.StorageUnavailable => VaultFailure.Unavailable,
                RefusalReason.RecordNotFound => VaultFailure.NotFound,
                RefusalReason.NotGranted or RefusalReason.GrantEnded => VaultFailure.GrantEnded,
                RefusalReason.Changed => VaultFailure.Contended,
                RefusalReason.TooLarge or RefusalReason.QuotaExceeded => VaultFailure.TooLarge,
                _ => VaultFailure.Refused,
            };
}
