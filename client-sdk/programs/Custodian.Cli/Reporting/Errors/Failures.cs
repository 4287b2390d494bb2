using Custodian.Protocol.Sets;
using Custodian.Vault;

namespace Custodian.Cli.Reporting.Errors;

/// <summary>The texts for people and the codes for scripts, for each kind of failure. The reader may just have lost a phone.</summary>
internal static class Failures
{
    internal const string OutOfOrder =
        "a custodian is out of order; the key is still kept. Tell the app or company, and wait until they have repaired it";

    internal const string NoIntermediate =
        "tell the app or company that the server's certificate file may lack its intermediate. If every server fails in this way, a proxy "
        + "may stand in between: try another network";

    internal const string SetClock = "set this device's date, time and time zone, and run the command again";

    private const string Charged =
        "the key is still kept. Wait, and tell the app or company if custody status shows no cause: each such try uses up an attempt, also "
        + "with the right secret, and only a recovery gives those back";

    private const string NewTokens = "log in again with custody login, or name new token files with --tokens, one for each custodian";

    private const string Untrusted =
        "somebody may stand between you and a custodian, such as a company's proxy or a virus scanner that ends TLS: try another network. "
        + "If that fails too, the set file may be old: get it again from the app";

    internal static CommandFailedException Of(Exception error) =>
        error switch
        {
            CommandFailedException known => known,
            OperationCanceledException => Interrupted("run the same command again"),
            CustodianSetException set => OfSet(set),
            WrongSecretException wrong => AttemptFailures.OfWrongSecret(wrong, [], now: null),
            LockedException locked => AttemptFailures.OfLocked(locked, forgotten: null),
            EnrollmentRefusedException refused => OfEnrollment(refused),
            TokenRejectedException tokens => TokenRefused(NodeReport.Lines(tokens.Nodes)),
            RecordNotFoundException none => NoRecord(none.Remains, NodeReport.Lines(none.Nodes)),
            AlreadyEnrolledException { IsPending: false } there => AlreadyEnrolled(NodeReport.Lines(there.Nodes)),
            KeyTooLargeException large => KeyTooLarge(large.Excess),
            SeveralKeysException { Count: 1, Leftovers.Length: > 0 } other => LeftoverReport.Refusal(other),
            SeveralKeysException several => SeveralKeys.Refusal(several.Count, several.Nodes),
            CustodyException custody => SheetFailures.Of(custody) ?? OfCustody(custody),
            LoginException login => OfLogin(login),
            VaultException vault => VaultFailures.Of(vault),
            TemporaryFileException temporary => VaultFailures.Of(temporary),
            TooLargeException large => CommandFailedException.Usage(large.Message),
            ArgumentException misuse => CommandFailedException.Usage(Wording.Of(misuse)),
            _ => new(ExitCode.Failed, "failed", Wording.Of(error)),
        };

    /// <summary>The command was interrupted; the hint says what holds now.</summary>
    internal static CommandFailedException Interrupted(string hint) => new(ExitCode.Interrupted, "interrupted", "interrupted", hint);

    /// <summary>Tokens are missing or were rejected.</summary>
    internal static CommandFailedException TokenRefused(ImmutableArray<NodeLine> nodes) =>
        new(ExitCode.TokenRefused, "token_refused", "the access tokens are missing or were rejected", NewTokens) { Nodes = nodes };

    /// <summary>Names a token's input that is too large, because a new login does not help. The client keeps only the error's text.</summary>
    internal static CommandFailedException OrTokenTooLarge(CommandFailedException failure)
    {
        const string NoToken = "no token: ";
        string[] texts = [.. failure.Nodes.Select(node => node.Explanation).Where(IsTooLarge)];
        bool isCause = texts.Length > 0 && (failure.ExitCode == ExitCode.TokenRefused || texts.Length == failure.Nodes.Length);
        return isCause ? CommandFailedException.Usage($"{texts[0][NoToken.Length..]}; {failure.Message}") : failure;

        static bool IsTooLarge(string text) =>
            text.StartsWith(NoToken, StringComparison.Ordinal) && text.Contains(TooLargeException.Phrase, StringComparison.Ordinal);
    }

    /// <summary>The account has a key, which an enrolment does not replace.</summary>
    internal static CommandFailedException AlreadyEnrolled(ImmutableArray<NodeLine> nodes) =>
        new(
            ExitCode.Conflict,
            "already_enrolled",
            "a key is enrolled already for this account",
            "if you never enrolled one, do not type your secret: somebody with your login would learn whether they guessed it. Change the "
                + "password of your login, and run custody start-over FILE. If the key is yours, custody change-secret gives it a new secret, "
                + "custody change-secret --key FILE puts another key in its place, and custody delete removes it; if its secret is forgotten or locked, run "
                + AttemptFailures.WithoutSecret
        )
        {
            Nodes = nodes,
        };

    /// <summary>The key does not fit into a record.</summary>
    /// <param name="excess">By how many bytes.</param>
    internal static CommandFailedException KeyTooLarge(int excess) =>
        new(
            ExitCode.Usage,
            "key_too_large",
            $"the key and its label are {Wording.Count(excess, "byte")} too large",
            "up to about 63 KiB fit; nothing was stored"
        );

    /// <summary>This device has no owner key for what the custodians hold.</summary>
    internal static CommandFailedException NoOwnerKeyHere() =>
        new(
            ExitCode.Conflict,
            "no_owner_key",
            "this device does not have the owner key: the key was enrolled, or its secret changed, on another one",
            "use the other device, or name the owner key's file with --owner-key FILE; custody recover brings the owner key here, but needs the "
                + "secret; if you have neither, custody start-over FILE enrols your key again under a new secret. If you replaced your "
                + "key on the other device, name the new key's file, because the former key no longer opens your vault"
        );

    private static CommandFailedException OfLogin(LoginException login) =>
        new(
            ExitCode.TokenRefused,
            "login_failed",
            Wording.Of(login),
            login.IsMisconfigured ? "tell the makers of the app"
                : login.IsEnded ? "run custody login"
                : "check your connection, and try again in a few minutes"
        );

    /// <summary>
    /// The account has no record that can be recovered. If some nodes still have a part of an old one, they take no new record.
    /// </summary>
    private static CommandFailedException NoRecord(ImmutableArray<NodeId> remains, ImmutableArray<NodeLine> nodes)
    {
        (string message, string hint) = remains.IsEmpty
            ? (
                "no key is enrolled for this account",
                "if you have enrolled one, keep your own copy of it, and check that you logged in as the same user, with the set file of "
                    + "the same app; if a service or only you keep the key of your vault, custody vault takes --service or --root"
            )
            : (
                $"the key was deleted, or custodians have lost it: only a part that nobody can use is still at {NodeReport.Join(remains)}",
                "unless you deleted it yourself, keep your own copy of the key, because it may be the only one. To enrol it again, first "
                    + "remove that part: run custody delete on the device that has deleted or enrolled the key, or custody delete "
                    + "--owner-key FILE; if that fails, ask the operators to run custodian account destroy"
            );
        return new CommandFailedException(ExitCode.NoRecord, "no_record", message, hint) { Nodes = nodes };
    }

    /// <summary>Whether a node was lost to its token rather than to an outage.</summary>
    internal static bool IsTokenFailure(NodeOutcome outcome) =>
        outcome.Condition == NodeCondition.NoToken || outcome.Refusal?.Reason is RefusalReason.TokenRejected or RefusalReason.ScopeMissing;

    private static CommandFailedException OfCustody(CustodyException error)
    {
        (int exit, string code, string message, string? hint) = error switch
        {
            OutdatedSetException outdated => (
                ExitCode.TooFewNodes,
                "too_few_nodes",
                $"nothing was changed: your key is also with {NodeReport.Join(outdated.UnknownNodes)}, which this device does not know",
                RenewalWarnings.OutdatedSet
            ),
            RecordLostException lost => (
                ExitCode.TooFewNodes,
                "key_lost",
                $"no secret gives your key back, because too many of its custodians have closed: {NodeReport.Join(lost.Gone)}",
                "look for the key's file or a device that has the key, and at your recovery kit. Or try a recovery sheet with custody "
                    + "sheet claim. With the key, custody start-over FILE gives it to your present custodians"
            ),
            TooFewNodesException few => (
                ExitCode.TooFewNodes,
                "too_few_nodes",
                $"{few.Needed} custodians are needed and {few.Answered} did what was asked"
                    + (
                        few.CostAttempt ? "; this cost an attempt"
                        : few.MayHaveCostAttempt ? "; this may have cost an attempt"
                        : ""
                    ),
                HintFor(error)
            ),
            AlreadyEnrolledException { IsPending: true, IsTransient: true } => (
                ExitCode.Conflict,
                "enrolment_unfinished",
                "a key may be stored already for this account: custodians that could hold it do not answer",
                "try again when all custodians answer; --replace-pending gives that key up for ever"
            ),
            AlreadyEnrolledException { IsPending: true } => (
                ExitCode.Conflict,
                "enrolment_unfinished",
                "an enrolment for this account was interrupted, or is still going on",
                "to finish it, run custody recover with its secret; to give that key up for ever, add --replace-pending"
            ),
            OwnerKeyRejectedException => (
                ExitCode.Conflict,
                "owner_key_refused",
                "the owner key is an old one: the secret or the key was changed since, on this or another device",
                "use the owner key that the last change wrote, or the secret"
            ),

            UnsupportedSecretException => (ExitCode.Usage, "unsupported_secret", error.Message, "no attempt was spent"),
            TooLittleMemoryException => (
                ExitCode.Failed,
                "too_little_memory",
                error.Message,
                "close other programs and try again, or use another device; the key is still kept"
            ),
            DamagedRecordException => (
                ExitCode.Failed,
                "damaged_record",
                error.Message,
                "try a newer version of custody; if that cannot read it either, only the device that enrolled the key still has it"
            ),
            _ => (ExitCode.Failed, "failed", Wording.Of(error), (string?)null),
        };
        return new CommandFailedException(exit, code, message, hint) { Nodes = NodeReport.Lines(error.Nodes) };
    }

    /// <param name="otherwise">What holds now, if too few custodians took part.</param>
    internal static CommandFailedException OfEnrollment(
        EnrollmentRefusedException refused,
        string otherwise = "so it was not enrolled; a key that was kept before is unchanged"
    )
    {
        ImmutableArray<NodeLine> nodes = NodeReport.Lines(refused.Nodes);
        if (refused.IsOfReplacedRecord)
        {
            return new CommandFailedException(
                ExitCode.Conflict,
                "secret_replaced",
                "this is your old secret: an earlier change to a new one was interrupted before it was finished; nothing was changed now",
                "use the new secret: custody check with it finishes that change, as soon as all custodians answer; if you changed the key as "
                    + "well, first keep the former one with custody recover FILE"
            )
            {
                Nodes = nodes,
            };
        }

        if (refused.RetryAfter is { } wait)
        {
            return new CommandFailedException(
                ExitCode.Conflict,
                "enrolment_in_progress",
                "another enrolment for this account is in progress, or was interrupted",
                $"try again in {Wording.Duration(wait)}: then yours can replace it. A key that was kept before is unchanged"
            )
            {
                Nodes = nodes,
                Details = [RetryAfter(wait)],
            };
        }

        if (refused.Nodes.Values.All(n => n.Condition is NodeCondition.Answered or NodeCondition.NotAsked))
        {
            return new CommandFailedException(
                ExitCode.TooFewNodes,
                "too_few_nodes",
                "too few custodians can store the key, because some still keep an earlier enrolment of this account; nothing was changed",
                (refused.IsEnoughForPartialEnrolment ? "with --allow-missing, the others store it; " : "")
                    + "the operators of the named custodians can remove the earlier enrolment (custodian account destroy)"
            )
            {
                Nodes = nodes,
            };
        }

        bool tokens =
            refused.Nodes.Values.Any(IsTokenFailure)
            && refused.Nodes.Values.All(n => n.Condition == NodeCondition.Answered || IsTokenFailure(n));
        string hint =
            tokens ? NewTokens
            : refused.Nodes.Values.Any(n => n.Refusal is { Reason: RefusalReason.InvalidRequest, Field: "set_id" })
                ? "a custodian does not serve this set yet; its operator adds the set's name to the setting 'sets'"
            : refused.Nodes.Values.Any(n => LacksIntermediate(n.Explanation)) ? NoIntermediate
            : refused.Nodes.Values.Any(n => n.Condition == NodeCondition.Untrusted) ? Untrusted
            : refused.IsEnoughForPartialEnrolment
                ? "try again when all custodians answer; with --allow-missing, one more than a recovery needs is enough"
            : "try again when more custodians answer";
        return new CommandFailedException(
            tokens ? ExitCode.TokenRefused : ExitCode.TooFewNodes,
            tokens ? "token_refused" : "too_few_nodes",
            $"too few custodians could store the key, {otherwise}",
            hint
        )
        {
            Nodes = nodes,
        };
    }

    private static CommandFailedException OfSet(CustodianSetException set) =>
        new(
            ExitCode.Usage,
            "set",
            "the set of custodians cannot be used: " + string.Join("; ", set.Mistakes),
            set.Mistakes.All(mistake => mistake.Field.EndsWith(".ca_file", StringComparison.Ordinal))
                ? "get that file from where you got the set file"
                : "get the set file again from the app that you enrolled with"
        );

    internal static bool LacksIntermediate(string why) => why.Contains(CertificateCheck.NoIntermediate, StringComparison.Ordinal);

    private static string HintFor(CustodyException error) =>
        error is TooFewNodesException { CostAttempt: true } ? Charged
        : error.Nodes.Values.Any(n => n.Condition == NodeCondition.OutdatedSet) ? RenewalWarnings.OutdatedSet
        : error.Nodes.Values.Any(n => LacksIntermediate(n.Explanation)) ? NoIntermediate
        : error.Nodes.Values.Any(n => n.Condition == NodeCondition.Untrusted) ? Untrusted
        : error.Nodes.Values.Any(n => n.Refusal?.Reason is RefusalReason.StorageUnavailable or RefusalReason.HsmUnavailable) ? OutOfOrder
        : error.IsTransient ? "check your connection, and try again in a few minutes; the key is still kept"
        : "see above what each custodian said";

    internal static KeyValuePair<string, JsonNode?> RetryAfter(TimeSpan? wait) =>
        new("retry_after_seconds", wait is { } time ? (long)Math.Ceiling(time.TotalSeconds) : null);
}
