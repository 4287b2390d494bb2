namespace Custodian.Cli.Reporting.Warnings;

/// <summary>
/// Reports the records that stay beside the present one (protocol.md section 14). People know them as other versions of their key.
/// </summary>
internal static class LeftoverReport
{
    /// <summary>The option that tries the secret at an older record with few attempts left.</summary>
    internal const string TryOlderName = "--try-older";

    private const string NameTheKey = "custody change-secret --key FILE keeps the key in FILE and removes every other version";

    /// <summary>Warns of each one that enough custodians hold. Returns whether there is any.</summary>
    internal static bool Warn(Reporter reporter, IEnumerable<LeftoverRecord> leftovers)
    {
        LeftoverRecord[] held = [.. leftovers.Where(leftover => leftover.IsHeld)];
        foreach (LeftoverRecord leftover in held)
        {
            reporter.Warn(
                $"your custodians also keep {Name(leftover)}: with its secret or its owner key, anybody who has your login can replace or "
                    + "delete your key",
                NextStep(leftover)
            );
        }

        return held.Length > 0;
    }

    /// <summary>Such as "an older version of your key, from 2026-01-31 12:00".</summary>
    internal static string Name(LeftoverRecord leftover) =>
        $"{(leftover.IsNewer ? "a newer" : "an older")} version of your key, from {RecordReport.Created(leftover.Record)}";

    /// <summary>Says what is lost with it.</summary>
    internal static string Content(LeftoverRecord leftover) =>
        leftover.Reason switch
        {
            LeftoverReason.SameKey => "it holds the same key",
            LeftoverReason.OtherKey => "it holds another key, which custody recover FILE writes too",
            LeftoverReason.Unreadable => "it holds a key that only a later version of custody can read",
            LeftoverReason.FewAttempts =>
                $"it may hold another key; it has few attempts left, so only {TryOlderName} tries your secret there",
            _ => "it may hold another key, which custody recover FILE writes if you type that version's secret",
        };

    /// <summary>A change that names no key would remove a record that may hold another one.</summary>
    internal static CommandFailedException Refusal(SeveralKeysException refused)
    {
        LeftoverRecord first = refused.Leftovers.FirstOrDefault(leftover => leftover.IsNewer) ?? refused.Leftovers[0];
        string next = first.IsNewer
            ? "if you were changing your secret, run the same command with the same new secret, or custody check with the new one; else"
            : "if you are sure that you do not need it,";
        return new CommandFailedException(
            ExitCode.Conflict,
            first.IsNewer ? "newer_key" : "former_record",
            $"nothing was changed: your custodians {(first.IsHeld ? "also" : "may also")} keep {Name(first)}, and a change would destroy it",
            $"{Content(first)}; {next} {NameTheKey}"
        )
        {
            Nodes = NodeReport.Lines(refused.Nodes),
            Details = [new("leftovers", ToJson(refused.Leftovers))],
        };
    }

    /// <summary>For scripts.</summary>
    internal static JsonArray ToJson(IEnumerable<LeftoverRecord> leftovers) => [.. leftovers.Select(ToJson)];

    private static JsonNode ToJson(LeftoverRecord leftover)
    {
        JsonObject members = RecordReport.ToJson(leftover.Record);
        members["reason"] = NodeReport.Name(leftover.Reason);
        members["newer"] = leftover.IsNewer;
        members["held"] = leftover.IsHeld;
        members["held_at"] = RecordReport.Names(leftover.Nodes);
        return members;
    }

    private static string NextStep(LeftoverRecord leftover) =>
        leftover switch
        {
            { Reason: LeftoverReason.SameKey } =>
                $"{Content(leftover)}; run custody check again when all custodians answer; if it still stays, run custody renew",
            { Reason: LeftoverReason.Unreadable } => $"{Content(leftover)}; update custody before you change anything",
            { IsNewer: true } => $"{Content(leftover)}; run custody check with your latest secret; if you do not know that, {NameTheKey}",
            _ => $"{Content(leftover)}; if you do not need it, custody check at a terminal offers to remove it, and {NameTheKey}",
        };
}
