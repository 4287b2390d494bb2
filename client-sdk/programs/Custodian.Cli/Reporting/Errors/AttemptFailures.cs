namespace Custodian.Cli.Reporting.Errors;

/// <summary>The messages for a wrong secret, and for a time in which no secret can be tried.</summary>
internal static class AttemptFailures
{
    /// <summary>How to set a new secret without the old one, on any device.</summary>
    internal const string WithoutSecret =
        "custody change-secret --forgotten --key FILE on a device where you ran custody enroll or custody recover, or on any device "
        + "if your vault keeps the owner key. Else use the owner key's file: custody change-secret --owner-key FILE --key FILE. If you "
        + "have no such file, run custody start-over FILE, which enrols the key again under a new secret";

    private const string Exhausted = "the key is still kept, and no secret opens it now; to set a new secret, run " + WithoutSecret;

    private const string Waiting =
        "no attempt was spent; wait, and type the next secret with care. A device that has the key and the owner key's file can set a "
        + "new secret now: custody change-secret --owner-key FILE --key FILE";

    /// <summary>No attempt is free now; see <see cref="Locked"/>.</summary>
    internal static CommandFailedException OfLocked(LockedException locked, string? forgotten) =>
        locked.IsOfNewerRecord
            ? OfNewerRecord(locked)
            : Locked(locked.Delay, locked.Until, locked.AttemptsLeft, locked.Attempts, NodeReport.Lines(locked.Nodes), forgotten);

    /// <summary>No attempt is free now.</summary>
    /// <param name="delay">How long until one is; null when none is left at all.</param>
    /// <param name="until">The same as a time, if it is known.</param>
    /// <param name="attemptsLeft">How many are left then.</param>
    /// <param name="attempts">The attempts of each version of the key; two after a change that was interrupted.</param>
    /// <param name="nodes">How the nodes fared.</param>
    /// <param name="forgotten">The command that sets a new secret on this device without the old one; null if none does.</param>
    internal static CommandFailedException Locked(
        TimeSpan? delay,
        DateTimeOffset? until,
        int attemptsLeft,
        ImmutableArray<RecordAttempts> attempts,
        ImmutableArray<NodeLine> nodes,
        string? forgotten
    )
    {
        DateTimeOffset? now = until - delay;
        string message = delay is { } wait
            ? $"locked after wrong secrets: the next attempt can be made {Wording.When(wait, now)}, "
                + Wording.AttemptsLeft(attemptsLeft, attempts is [var only] ? only.AttemptsLater : 0)
            : "locked: all attempts are used";
        string hint =
            delay is null ? ExhaustedHint(forgotten)
            : InterruptedChange.Text(attempts, now) is { } versions ? versions
            : forgotten is not null
                ? $"no attempt was spent; wait, and type the next secret with care. Or do not wait: {SetNewSecretHere(forgotten)}"
            : Waiting;
        return new CommandFailedException(ExitCode.Locked, "locked", message, hint)
        {
            Nodes = nodes,
            Details = [new("attempts_left", attemptsLeft), Failures.RetryAfter(delay), new("exhausted", delay is null)],
        };
    }

    /// <summary>The nodes that have an attempt left do not answer.</summary>
    internal static CommandFailedException NoAttemptAnswers(ImmutableArray<NodeLine> nodes) =>
        new(
            ExitCode.TooFewNodes,
            "too_few_nodes",
            "too few of the custodians that answer have an attempt left",
            "check your connection, and try again in a few minutes; the key is still kept"
        )
        {
            Nodes = nodes,
        };

    /// <summary>Too few nodes can evaluate a secret now.</summary>
    internal static CommandFailedException Unavailable(AccountDescription account) =>
        new(
            ExitCode.TooFewNodes,
            "too_few_nodes",
            "too few custodians can check a secret now; these cannot: "
                + NodeReport.Join(account.AtNodes.Where(node => node.Value.Any(at => at.IsUnavailable)).Select(node => node.Key)),
            $"no attempt was spent; {Failures.OutOfOrder}"
        )
        {
            Nodes = NodeReport.Lines(account.Nodes),
        };

    private static CommandFailedException OfNewerRecord(LockedException locked) =>
        new(ExitCode.Locked, "locked", $"nothing was changed: {NewerRecord.Text(locked)}", NewerRecord.HintForChange)
        {
            Nodes = NodeReport.Lines(locked.Nodes),
            Details = [new("attempts_left", locked.AttemptsLeft), Failures.RetryAfter(locked.Delay), new("exhausted", false)],
        };

    private static bool NodeIsMissing(WrongSecretException wrong) => wrong.Nodes.Values.Any(n => n.Condition != NodeCondition.Answered);

    /// <summary>The secret was wrong.</summary>
    /// <param name="remarks">Hints about details of the secret that the person may have overlooked.</param>
    /// <param name="now">The time, if it is known.</param>
    /// <param name="forgotten">The command that sets a new secret on this device without the old one; null if none does.</param>
    internal static CommandFailedException OfWrongSecret(
        WrongSecretException wrong,
        ImmutableArray<string> remarks,
        DateTimeOffset? now,
        string? forgotten = null
    )
    {
        string what =
            wrong.IsCertain ? "wrong secret"
            : wrong.MayBeLocked ? "wrong secret, or one that is locked"
            : "wrong secret, or a custodian answered falsely";
        bool isExhausted = wrong.AttemptsLeft == 0 && wrong.Attempts.All(a => a.IsExhausted);
        IEnumerable<string> hints = isExhausted ? [.. remarks, ExhaustedHint(forgotten)] : HintsForNext(wrong, remarks, now);
        return new CommandFailedException(
            ExitCode.WrongSecret,
            "wrong_secret",
            $"{what}: {Wording.AttemptsLeft(wrong.AttemptsLeft, wrong.AttemptsLater)}",
            string.Join("; ", hints) + (forgotten is not null && !isExhausted ? $"; forgotten it? {SetNewSecretHere(forgotten)}" : "")
        )
        {
            Nodes = NodeReport.Lines(wrong.Nodes),
            Details = [new("attempts_left", wrong.AttemptsLeft), Failures.RetryAfter(wrong.Delay), new("certain", wrong.IsCertain)],
        };
    }

    /// <summary>Hints for the next attempt: what to check, and when to try again.</summary>
    private static IEnumerable<string> HintsForNext(WrongSecretException wrong, ImmutableArray<string> remarks, DateTimeOffset? now)
    {
        foreach (string remark in remarks)
        {
            yield return remark;
        }

        if (InterruptedChange.Text(wrong.Attempts, now) is { } versions)
        {
            yield return versions;
            yield break;
        }

        if (remarks.IsEmpty)
        {
            yield return "check the keyboard layout and capitals";
        }

        // Another device may have set a new secret. After a renewal this is a later day, on which the secret was in use, too.
        if (wrong.Attempts is [{ Record: { Created: { } created, Generation: var generation } }])
        {
            yield return $"the right one was in use on {Wording.Time(created)}"
                + (generation > 1 ? ": if you changed the secret on that day, type the new one" : "");
        }

        if (wrong.Delay is { } wait && wait > TimeSpan.Zero)
        {
            yield return $"the next attempt can be made {Wording.When(wait, now)}";
        }
        else if (!wrong.IsCertain && NodeIsMissing(wrong))
        {
            yield return "if you are sure of it, try again when more custodians answer";
        }
    }

    private static string SetNewSecretHere(string forgotten) =>
        $"this device can set a new secret, if it still has your private key: {forgotten}";

    private static string ExhaustedHint(string? forgotten) =>
        forgotten is not null ? $"the key is still kept, and no secret opens it now; {SetNewSecretHere(forgotten)}" : Exhausted;
}
