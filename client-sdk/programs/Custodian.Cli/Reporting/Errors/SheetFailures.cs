namespace Custodian.Cli.Reporting.Errors;

/// <summary>The texts for people and the codes for scripts, for the failures of recovery sheets.</summary>
internal static class SheetFailures
{
    private const string AskOwner = "if you can, ask the owner";

    /// <summary>Null if the failure is not one of a sheet.</summary>
    internal static CommandFailedException? Of(CustodyException error)
    {
        (int Exit, string Code, string Message, string Hint)? known = error switch
        {
            UnknownSheetException => (
                ExitCode.NoRecord,
                "no_sheet",
                "these custodians know no sheet with this code",
                "check that the address is the one on the sheet; the sheet may also be unfinished or deleted long ago, "
                    + "or its custodians have closed"
            ),
            SheetDeletedException => (ExitCode.NoRecord, "sheet_deleted", "this sheet was deleted", $"{AskOwner} for a new one"),
            SheetWornOutException => (
                ExitCode.NoRecord,
                "sheet_worn_out",
                "this sheet no longer works: too many of its custodians have closed",
                "look for a newer sheet; keep this one, and ask the makers of the app whether a custodian can come back"
            ),
            SheetStoppedException => (ExitCode.Conflict, "sheet_stopped", "the owner has stopped this sheet", $"{AskOwner} to resume it"),
            SheetNotClaimedException or SheetWaitingException => (
                ExitCode.Locked,
                "sheet_waiting",
                "the sheet is not open",
                "run the same command again: it says when the sheet opens"
            ),
            WrongClockException clock => (
                ExitCode.TokenRefused,
                "wrong_clock",
                $"this device's clock is {Wording.Duration(clock.ClockAhead.Duration())} {(clock.ClockAhead > TimeSpan.Zero ? "ahead of" : "behind")} the custodians'",
                "set its date, time and time zone"
            ),
            SheetRefusedException { Reason: SheetRefusal.NoFreeNumber } => (
                ExitCode.Conflict,
                "no_place_left",
                "you have nine recovery sheets already",
                "delete one with custody sheet delete NUMBER; only the custodians' operators can remove a sheet of a key that you lack"
            ),
            SheetRefusedException => (
                ExitCode.Conflict,
                "conflict",
                "another device has just made a sheet with this number",
                "run the same command again"
            ),
            _ => null,
        };
        return known is var (exit, code, message, hint) ? new(exit, code, message, hint) : null;
    }

    /// <summary>Custodians did not answer, or rejected the login.</summary>
    internal static CommandFailedException Unanswered(string message, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        nodes.Values.Any(Failures.IsTokenFailure)
        && nodes.Values.All(node => node.Condition == NodeCondition.Answered || Failures.IsTokenFailure(node))
            ? new(ExitCode.TokenRefused, "token_refused", message, "log in again with custody login, or name new token files with --tokens")
            {
                Nodes = NodeReport.Lines(nodes),
            }
            : new(ExitCode.TooFewNodes, "too_few_nodes", message, "check your connection, and run the same command again in a few minutes")
            {
                Nodes = NodeReport.Lines(nodes),
            };

    /// <summary>A change has not reached every custodian.</summary>
    /// <param name="done">The sheet's state after the change, such as "stopped".</param>
    internal static CommandFailedException Incomplete(SheetChange change, string done)
    {
        string effect = change.IsInEffect && done == "stopped" ? " is stopped, unless a custodian cheats: it" : "";
        string message = $"recovery sheet {change.Number}{effect} is not {done} at {NodeReport.Join(change.Missing)}";
        CommandFailedException failure = change.RetryAfter is { } wait
            ? new(ExitCode.Locked, "resume_delayed", message, $"a sheet can be resumed once a day; try again in {Wording.Duration(wait)}")
            : Unanswered(message, change.Nodes);
        return new(failure.ExitCode, failure.Code, message, failure.Hint)
        {
            Nodes = failure.Nodes,
            Details =
            [
                new("missing", RecordReport.Names(change.Missing)),
                new("in_effect", change.IsInEffect),
                Failures.RetryAfter(change.RetryAfter),
            ],
        };
    }
}
