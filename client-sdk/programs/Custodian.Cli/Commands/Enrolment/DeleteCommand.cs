using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary><c>custody delete</c>.</summary>
internal static class DeleteCommand
{
    private const string Details = """
        Removes the key from every custodian. Nobody can get it back from them afterwards, you included: make sure that you have it elsewhere.
        Needs the secret. If it is forgotten, --forgotten works on the device where you ran custody enroll after custody setup; elsewhere,
        give the owner key, the file that --owner-key of custody enroll wrote.

        If this key opens your vault, the vault is lost with the last file that has the key. So custody asks the vault, and refuses if it
        may need the key or cannot be asked, unless you add --without-vault. After a fresh start, you can delete one copy if this device
        knows that another copy opens the vault.

        With the secret, the recovery sheets that hold this key are deleted too, unless you go on using another copy. If a custodian does
        not answer, run the command again on this device when it is back. That needs no secret, if too few parts are left to give the key
        back. While a part is left, the exit status is 11, and with --json, complete is false.
        """;

    private static readonly InterruptionHint Interrupted = new(
        "nothing was deleted; to delete the key, run the same command again",
        "some custodians may have deleted the key already, so do not rely on them; run the same command again to delete the rest"
    );

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> yes = new("--yes") { Description = "do not ask for confirmation" };
        Option<string> ownerKey = new("--owner-key")
        {
            Description = "the owner key, a file that custody wrote, in place of the secret",
            HelpName = "FILE",
        };
        Option<bool> forgotten = StoredOwnerKey.NewOption();
        DocumentedCommand command = new("delete", "remove the key from the custodians, for good", Details) { yes, forgotten, ownerKey };
        command.Add(VaultGuard.NewOption());
        command.Check(result =>
        {
            StoredOwnerKey.RefuseBeside(result, forgotten, ownerKey);
            StoredOwnerKey.RefuseBeside(result, forgotten, yes);
        });
        KeyCommandRunner.Attach(command, environment, adjust: null, takesSecret: true, Interrupted, async (call, cancellation) =>
        {
            if (!call.Parsed.GetValue(yes) && !call.Parsed.GetValue(forgotten))
            {
                TypedConfirmation.RequireTerminal(call.Environment);
            }

            using Deletion deletion = new(call, call.Parsed.GetValue(yes));
            DeleteResult deleted =
                call.Parsed.GetValue(forgotten) ? await deletion.WithForgottenSecretAsync(cancellation)
                : call.Parsed.GetValue(ownerKey) is { } path ? await deletion.WithOwnerKeyAsync(path, cancellation)
                : await deletion.WithSecretAsync(cancellation);
            int? inUse = call.State is { } state ? state.FreshStart ?? 0 : null;
            if (deleted.IsComplete)
            {
                call.State?.Forget(call.Reporter);
            }

            Report(call, deleted, deletion, inUse);
        });
        return command;
    }

    // The deletion has failed if the remaining nodes reach the lowest threshold that the set ever had, because they could still recover a
    // record from that time.
    private static void Report(KeyCommandContext call, DeleteResult deleted, Deletion deletion, int? inUse)
    {
        string remaining = NodeReport.Join(deleted.Remaining);
        if (deleted.Remaining.Length >= call.Set.MinThreshold)
        {
            throw new CommandFailedException(
                ExitCode.TooFewNodes,
                "too_few_nodes",
                $"deleted at {Wording.Count(deleted.Empty.Length, "custodian")}, but {remaining} may still give the key back",
                "run the command again when these custodians answer"
            )
            {
                Nodes = NodeReport.Lines(deleted.Nodes),
            };
        }

        if (!deleted.IsComplete)
        {
            string again = call.State is null
                ? "custody delete --owner-key FILE"
                : $"custody delete{call.State.Options} again on this device";
            call.Reporter.LeaveUndone(
                $"not reached: {remaining}",
                $"their parts are too few to give the key back, but they store no new key until you run {again}, or their operators "
                    + "remove these parts"
            );
        }

        string end =
            deletion.SheetsLeft is [_, ..] sheets ? $"{SheetReport.Names(sheets)} may still give the key back"
            : deletion.OtherCopies.Count == 0 ? "the key cannot be recovered any more"
            : "this copy of the key cannot be recovered any more";
        foreach (int number in deletion.OtherCopies.Keys.Where(n => n != inUse && deletion.OtherCopies[n].Record is not null).Order())
        {
            call.Reporter.Warn(
                $"there was a fresh start, so your custodians still keep copy {number}",
                $"custody status --started-over {number} shows it, and custody delete --started-over {number} deletes it with its secret"
            );
        }

        call.Reporter.Result(
            new JsonObject
            {
                ["empty"] = RecordReport.Names(deleted.Empty),
                ["remaining"] = RecordReport.Names(deleted.Remaining),
                ["complete"] = deleted.IsComplete,
                ["nodes"] = Reporter.ToJson(NodeReport.Lines(deleted.Nodes)),
            },
            $"deleted at {Wording.Count(deleted.Empty.Length, "custodian")}; {end}\n"
        );
    }
}
