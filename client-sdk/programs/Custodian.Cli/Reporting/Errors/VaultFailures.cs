using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Reporting.Errors;

/// <summary>Messages for people and scripts when a vault refuses something, or cannot be trusted.</summary>
internal static class VaultFailures
{
    /// <summary>The way on from a vault that is from before the person's new key.</summary>
    internal const string AfterRestore =
        "check your items. To change them again, open your vault in the app, or run custody vault change-root --finish FILE with your new "
        + "key's file, and --own-root if you keep it yourself. If this file is from a move that you did not finish, use your former key";

    /// <summary>The ways back from a server that has lost the person's vault.</summary>
    internal const string AfterLoss =
        "If the server has lost your vault, ask its operator to restore it, or run custody vault import FILE with your backup";

    /// <summary>A thief who began a vault before its owner did can bring it back. The owner's device sees only a vault that is not its own.</summary>
    private const string Foreign =
        "somebody with your login may have put another vault in the place of yours: custody vault reset --help says what to do then";

    internal static CommandFailedException Of(VaultException error) =>
        error.ClockAhead is null
            ? OfCause(error.Cause, Wording.Of(error)) ?? OfFailure(error)
            : new(ExitCode.TokenRefused, "token_refused", Wording.Of(error), Failures.SetClock);

    internal static CommandFailedException Of(TemporaryFileException error)
    {
        bool isTemporary = error.Folder == Path.TrimEndingDirectorySeparator(Path.GetTempPath());
        string variable = OperatingSystem.IsWindows() ? "TMP" : "TMPDIR";
        return new CommandFailedException(
            ExitCode.Failed,
            "failed",
            Wording.Of(error),
            isTemporary
                ? $"set {variable} to a folder that has room for the whole file, and run the same command again"
                : "make room there for the whole file, and run the same command again"
        );
    }

    private static CommandFailedException? OfCause(VaultCause cause, string message) =>
        cause switch
        {
            VaultCause.TokenRejected => new(
                ExitCode.TokenRefused,
                "token_refused",
                message,
                "log in again with custody login, or get a new token for the vault; if that does not help, first sign out at your "
                    + "login's website, and check the clock of this device"
            ),
            VaultCause.ServerUntrusted => new(
                ExitCode.Failed,
                "vault_refused",
                message,
                Failures.LacksIntermediate(message)
                    ? Failures.NoIntermediate
                    : "somebody may stand between you and the vault, such as a company's proxy or a virus scanner that ends TLS: try another "
                        + "network. If that fails too, the vault's file may be old: get it again from the app"
            ),
            VaultCause.AccountFull => new(
                ExitCode.Failed,
                "too_large",
                message,
                "custody vault list --versions shows what takes the room; custody vault remove NAME frees it, or with --old-versions that "
                    + "of old versions; custody vault trash --empty frees that of the trash"
            ),
            VaultCause.UploadLimit => new(
                ExitCode.Failed,
                "too_large",
                message,
                "try again then; removing items does not help. If you did not upload that much, somebody else may have your login"
            ),
            VaultCause.ContentTooLarge => new(
                ExitCode.Failed,
                "too_large",
                message,
                "compress the file, or split it into parts and store each; removing other items does not help"
            ),
            VaultCause.ContentDamaged => new(
                ExitCode.Failed,
                "vault_untrustworthy",
                message,
                "this item is damaged in the vault, but the others may be fine. If you have the original, store it again; otherwise send "
                    + "this message to the makers of the app, who may have a backup"
            ),
            VaultCause.FormerKeys => new(
                ExitCode.Conflict,
                "root_is_changing",
                message,
                "open your vault in the app, and finish the move there; or run custody vault change-root --finish FILE with this key's file, "
                    + "and --own-root if you keep it yourself. If you saw the move finish, the vault shows older data: tell the makers of the app"
            ),
            VaultCause.NoHybridKey => new(
                ExitCode.Conflict,
                "no_hybrid_key",
                message,
                "ask the reader to publish one; or accept classical encryption, without --hybrid-only"
            ),
            VaultCause.SharingPaused => new(ExitCode.Conflict, "sharing_paused", message, RestoredVault.Confirm),
            VaultCause.BeforeNewKey => new(ExitCode.Conflict, "root_is_changing", message, AfterRestore),
            VaultCause.Suspended => new(
                ExitCode.Failed,
                "account_suspended",
                message,
                "nothing in your vault is deleted; ask the makers of the app, or your help desk"
            ),
            VaultCause.ExportRefused => new(
                ExitCode.Usage,
                "export_refused",
                message,
                "name the file from custody vault backup, the folder from custody vault export, or the zip from the app, as it was written"
            ),
            VaultCause.BackupRefused => new(
                ExitCode.Usage,
                "backup_refused",
                message,
                "copy the file again from where you keep it, or use another backup; if a later release has written it, update custody"
            ),
            VaultCause.OtherBackupKey => new(
                ExitCode.Usage,
                "wrong_root",
                message,
                "run custody vault export FOLDER --from FILE --root KEY, with the key that your vault had at the time of the backup. "
                    + "custody recover gets your present key back, and a change of the key has saved the former one as a file"
            ),
            _ => OfRequest(cause, message),
        };

    private static CommandFailedException? OfRequest(VaultCause cause, string message) =>
        cause switch
        {
            VaultCause.LinkDamaged => new(ExitCode.Usage, "link_damaged", message, "put the whole link in quotes, or into a file"),
            VaultCause.RequestExpired => new(ExitCode.Failed, "request_expired", message, "begin again on the business's page"),
            VaultCause.OtherVault => new(ExitCode.Usage, "other_vault", message, "if you use that vault too, name its file with --vault"),
            VaultCause.LocalRequest => new(
                ExitCode.Usage,
                "local_request",
                message,
                "if you run that site yourself, add --allow-localhost"
            ),
            VaultCause.DomainMismatch => new(
                ExitCode.Failed,
                "domain_mismatch",
                message,
                "the link may be forged: do not answer it; if it came from the business's own page, send them this message"
            ),
            VaultCause.DomainUnreachable => new(
                ExitCode.Failed,
                "domain_unreachable",
                message,
                "check your connection, and try again in a few minutes; nothing is shared"
            ),
            _ => null,
        };

    private static CommandFailedException OfFailure(VaultException error)
    {
        string message = Wording.Of(error);
        return error.Failure switch
        {
            VaultFailure.Unavailable when error.MayHaveChanged => new(
                ExitCode.TooFewNodes,
                "vault_unavailable",
                message,
                "custody vault list shows whether it did; look before you try again"
            ),
            VaultFailure.Unavailable => new(
                ExitCode.TooFewNodes,
                "vault_unavailable",
                message,
                "check your connection, and try again in a few minutes; if you have a backup, custody vault export FOLDER --from FILE opens it "
                    + "without the server"
            ),
            VaultFailure.Untrustworthy when error.InnerException is VaultFormatException { Fault.Field: "keys.signing" } => new(
                ExitCode.Failed,
                "vault_untrustworthy",
                message,
                "add their new invitation with custody vault contact add. If they have none, tell the makers of the app"
            ),
            VaultFailure.Untrustworthy => new(
                ExitCode.Failed,
                "vault_untrustworthy",
                message,
                "if you deleted your vault on another device, or the makers of the app restored a backup, add --restored; else do not use "
                    + "this vault now, and send them this message; "
                    + Foreign
            ),
            VaultFailure.AccountGone => new(
                ExitCode.NoRecord,
                "account_gone",
                message,
                $"if you deleted it yourself or had it erased, add --restored to begin a new one. {AfterLoss}, and add --restored"
            ),
            VaultFailure.WrongRoot => new(
                ExitCode.Usage,
                "wrong_root",
                message,
                "if you ran custody stolen on another device, run custody recover new-key.pem here. Else "
                    + "name the vault's private key with custody vault setup FILE --root KEY; custody recover gets it back. If you gave your "
                    + "custodians another key without custody vault change-root, your vault still opens with the former one. So may a vault that "
                    + "its operator has restored. If no key of yours opens it, "
                    + Foreign
            ),
            VaultFailure.Replaced => new(
                ExitCode.Conflict,
                "vault_replaced",
                message,
                "custody vault undo-reset brings it back; if the reset was not yours, change the password of your login too"
            ),
            VaultFailure.RootIsChanging => new(
                ExitCode.Conflict,
                "root_is_changing",
                message,
                "if the app was changing your key, finish there; if custody stolen was interrupted, run it again; else run custody recover recovered.pem, and then custody vault change-root "
                    + "--finish recovered.pem"
            ),
            VaultFailure.NotFound => new(ExitCode.NoRecord, "not_found", message),
            VaultFailure.GrantEnded => new(
                ExitCode.Failed,
                "grant_ended",
                message,
                "the permission has ended, was withdrawn, or is paused until your contact confirms it; custody vault ask asks them for it again"
            ),
            VaultFailure.TooLarge => new(
                ExitCode.Failed,
                "too_large",
                message,
                "if you have thousands of contacts, custody vault contact remove NAME makes room"
            ),
            VaultFailure.Outdated => new(
                ExitCode.Conflict,
                "outdated",
                message,
                "custody vault list shows what is there now; then decide again"
            ),
            VaultFailure.Unconfirmed => new(ExitCode.Conflict, "unconfirmed_contact", message, "custody vault contact says how"),
            VaultFailure.RequestRefused => CommandFailedException.Usage(message),
            VaultFailure.Contended => new(ExitCode.Conflict, "conflict", message, "try again in a minute"),
            _ => new(ExitCode.Failed, "vault_refused", message, "if this happens again, send this message to the makers of the app"),
        };
    }
}
