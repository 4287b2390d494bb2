using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary><c>custody sheet stop</c>, <c>resume</c> and <c>delete</c>.</summary>
internal static class SheetChangeCommand
{
    private const string StopDetails = """
        Ends a claim, and refuses further ones. Needs only your login. The sheet is stopped when all custodians have done so: if some do not
        answer, run the command again. If you did not expect the claim, somebody has the code: then delete the sheet, too.

        With --json, the error too_few_nodes names the custodians in missing, and in_effect says whether the others are enough. So it does
        for resume and delete. These two can also fail with resume_delayed (exit status 4) and other_key (8).
        """;

    private const string ResumeDetails = """
        Lets a stopped sheet work again. A claim then begins with the whole wait. A sheet can be resumed once a day.
        """;

    private const string DeleteDetails = """
        Destroys a sheet at all custodians, so that its page is void. This needs your key: if this device has no file with it, custody asks
        for your secret. Without the key, you can only stop a sheet.
        """;

    private const string Stopped = "stopped";
    private const string Resumed = "resumed";
    private const string Again = "some custodians may have made the change; run the same command again";

    private static readonly InterruptionHint Interrupted = new(Again, Again);

    private delegate Task<UserSheetChange> Change(
        UserServers servers,
        SheetSummary sheet,
        SecretBytes? key,
        CancellationToken cancellation
    );

    internal static Command BuildStop(CommandEnvironment environment) =>
        Build(environment, new("stop", "end a claim, and refuse further ones", StopDetails), Stopped, (servers, sheet, key, cancellation) =>
            servers.StopSheetAsync(sheet, key, cancellation)
        );

    internal static Command BuildResume(CommandEnvironment environment) =>
        Build(environment, new("resume", "let a stopped sheet work again", ResumeDetails), Resumed, (servers, sheet, key, cancellation) =>
            servers.ResumeSheetAsync(sheet, key, cancellation)
        );

    internal static Command BuildDelete(CommandEnvironment environment) =>
        Build(
            environment,
            new("delete", "destroy a sheet, for good", DeleteDetails),
            "deleted",
            (servers, sheet, key, cancellation) => servers.DeleteSheetAsync(sheet, key!, cancellation),
            yes: new("--yes") { Description = "do not ask for confirmation" }
        );

    /// <param name="done">The sheet's state afterwards, in a sentence.</param>
    /// <param name="yes">For a deletion, which needs the key and a confirmation.</param>
    private static DocumentedCommand Build(
        CommandEnvironment environment,
        DocumentedCommand command,
        string done,
        Change change,
        Option<bool>? yes = null
    )
    {
        Argument<string> number = FileArgument.Argument<string>("NUMBER", "the sheet's number, 1 to 9; custody sheet list shows it");
        command.Add(number);
        command.RefuseIf(result => result.GetValue(number) is not (null or [>= '1' and <= '9']), "NUMBER must be 1 to 9");
        if (yes is not null)
        {
            command.Add(yes);
        }

        SheetOwner owner = new(command);
        KeyCommandRunner.Attach(
            command,
            environment,
            adjust: null,
            takesSecret: yes is not null,
            Interrupted,
            isFirst: yes is null,
            work: async (call, cancellation) =>
            {
                int which = call.Parsed.GetRequiredValue(number)[0] - '0';
                SheetSummary[] sheets = await FindAsync(call, which, cancellation);
                if (yes is not null && !call.Parsed.GetValue(yes))
                {
                    await TypedConfirmation.RequireAsync(
                        environment,
                        $"this makes recovery sheet {which} void, for good",
                        "delete",
                        cancellation
                    );
                }

                using SecretBytes? key = yes is null ? owner.FindKey(call) : await owner.RequireKeyAsync(call, cancellation);
                await using VaultForKeyCommand? vault = owner.FindVault(call);
                UserServers servers = SheetOwner.Servers(call, key is null ? null : vault);
                UserSheetChange[] changes = await ApplyAsync(call, sheets, sheet => change(servers, sheet, key, cancellation));
                if (key is null && vault is not null && done == Resumed)
                {
                    call.Reporter.LeaveUndone(
                        "the sheet may not open your vault yet",
                        "run custody check: it needs your secret, and tells your vault"
                    );
                }

                Report(call, sheets, changes, done);
            }
        );
        return command;
    }

    /// <summary>Custodians that disagree can show several sheets under one number.</summary>
    internal static async Task<SheetSummary[]> FindAsync(KeyCommandContext call, int number, CancellationToken cancellation)
    {
        using IDisposable wait = call.Reporter.Wait("your custodians");
        SheetOverview overview = await call.Client.SheetsAsync(default, cancellation);
        SheetSummary[] sheets = [.. SheetReport.Stored(overview).Where(sheet => sheet.Number == number)];
        return sheets.Length > 0 ? sheets
            : !overview.Silent.IsEmpty
                ? throw SheetFailures.Unanswered($"no custodian that answers has recovery sheet {number}", overview.Nodes)
            : throw new CommandFailedException(
                ExitCode.NoRecord,
                "no_sheet",
                $"you have no recovery sheet {number}",
                "custody sheet list shows your sheets"
            );
    }

    /// <summary>A sheet of another key does not keep the others from being deleted.</summary>
    private static async Task<UserSheetChange[]> ApplyAsync(
        KeyCommandContext call,
        SheetSummary[] sheets,
        Func<SheetSummary, Task<UserSheetChange>> change
    )
    {
        using IDisposable wait = call.Reporter.Wait("your servers");
        List<UserSheetChange> changes = [];
        foreach (SheetSummary sheet in sheets)
        {
            try
            {
                changes.Add(await change(sheet));
            }
            catch (OwnerKeyRejectedException) { }
        }

        return changes.Count == sheets.Length
            ? [.. changes]
            : throw new CommandFailedException(
                ExitCode.Conflict,
                "other_key",
                $"recovery sheet {sheets[0].Number} holds another key, and only that key can delete it",
                $"name that key's file with --key, or run custody sheet stop {sheets[0].Number}"
            );
    }

    private static void Report(KeyCommandContext call, SheetSummary[] sheets, UserSheetChange[] changes, string done)
    {
        int number = sheets[0].Number;
        if (done == Stopped)
        {
            Array.ForEach(sheets, sheet => SheetWarnings.OfOpening(call.Reporter, sheet));
        }

        // A custodian that has left may never answer. Only a stop goes on asking it.
        IEnumerable<NodeId> present = call.Client.Custodians.Participants.Select(node => node.Id);
        SheetChange[] partial = [.. changes.Select(change => change.AtNodes).Where(change => !change.IsComplete)];
        if (
            partial.FirstOrDefault(change => done == Stopped || !change.IsInEffect || change.Missing.Intersect(present).Any()) is { } failed
        )
        {
            throw SheetFailures.Incomplete(failed, done);
        }

        string rest = partial is []
            ? ""
            : $" but {NodeReport.Join(partial.SelectMany(change => change.Missing).Distinct())}, which is enough";

        if (changes.Select(change => change.VaultError).FirstOrDefault(error => error is not null) is { } silent)
        {
            SheetPassRepair.WarnOfVault(call.Reporter, silent);
            call.Reporter.ExitStatus = ExitCode.Partial;
        }
        call.Reporter.Result(
            new JsonObject { ["number"] = number, [done] = true },
            $"recovery sheet {number} is {done} at all custodians{rest}\n"
        );
    }
}
