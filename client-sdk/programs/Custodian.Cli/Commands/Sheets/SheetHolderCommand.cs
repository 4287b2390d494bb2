namespace Custodian.Cli.Commands.Sheets;

/// <summary><c>custody sheet check</c> and <c>custody sheet claim</c>, for whoever has the code.</summary>
internal static class SheetHolderCommand
{
    private const string CheckDetails = """
        Asks for the code of a sheet, and shows whether the sheet works and when it opens. It starts nothing, and the owner gets no message.
        You need no login. On a computer without custody setup, add --from with the address that the sheet shows.

        With --json, the result has number, state, kind, wait_seconds, created, opens, closes, own, can_open, margin, silent and
        unclaimed_at.
        """;

    private const string ClaimDetails = """
        Asks for the code of a sheet, and starts the wait. The owner is told, and can stop it. The exit status is 4 until the wait is over.
        Then run the same command again, within 30 days. It writes the key to FOLDER/private.pem, and all that is in the vault to FOLDER/vault.
        Neither is encrypted. You need no login. On a computer without custody setup, add --from with the address that the sheet shows.

        If you are logged in, the sheet for your own drawer opens at once. The command then writes only the key, and says how you choose a
        new secret.

        With --json, the result has number, key_file, vault (the folder, or null), issuer, subject, own and may_become_root. Enrol the key
        only if the last one is true. If you have no vault, that proves only that your login made the sheet. The errors, with their exit
        status, are mistyped_code (2), sheet_waiting (4, with opens and retry_after_seconds), too_few_nodes (5), wrong_clock (6), no_sheet,
        sheet_deleted and sheet_worn_out (7), and sheet_stopped (8).
        """;

    internal static Command BuildCheck(CommandEnvironment environment)
    {
        DocumentedCommand command = new("check", "I have a sheet: see whether it works, without starting anything", CheckDetails);
        SheetHolderOptions options = new(command);
        CommandBody.Attach(command, environment, (parsed, reporter, cancellation) => options.RunAsync(
                new Caller(parsed, environment, reporter),
                async call =>
                {
                    SheetStanding sheet = await CheckAsync(call, cancellation);
                    reporter.Result(
                        new JsonObject(Members(sheet)),
                        $"recovery sheet {sheet.Number}, {SheetReport.Kind(sheet.Kind)}, made on {Wording.Time(sheet.Created)}\n"
                            + $"{State(sheet)}\n{Margin(sheet)}\n"
                    );
                },
                cancellation
            ));
        return command;
    }

    internal static Command BuildClaim(CommandEnvironment environment)
    {
        Argument<string> folder = FileArgument.Argument<string>("FOLDER", "a new folder, for the key and the vault's content");
        DocumentedCommand command = new(
            "claim",
            "I have a sheet: start the wait, and get the key and the vault when it is over",
            ClaimDetails
        )
        {
            folder,
        };
        SheetHolderOptions options = new(command);
        CommandBody.Attach(command, environment, (parsed, reporter, cancellation) =>
        {
            SheetOutput output = new(parsed.GetRequiredValue(folder), options.Access);
            return options.RunAsync(
                new Caller(parsed, environment, reporter),
                call => ClaimAsync(call, output, cancellation),
                cancellation
            );
        });
        return command;
    }

    private static async Task<SheetStanding> CheckAsync(SheetHolderContext call, CancellationToken cancellation)
    {
        using IDisposable wait = call.Caller.Reporter.Wait("the custodians");
        return await call.Sheet.CheckAsync(cancellation);
    }

    private static async Task ClaimAsync(SheetHolderContext call, SheetOutput output, CancellationToken cancellation)
    {
        SheetStanding sheet = await CheckAsync(call, cancellation);
        using IDisposable wait = call.Caller.Reporter.Wait("the custodians");
        if (!sheet.CanOpen && await call.Sheet.ClaimAsync(cancellation) is { CanOpen: false } claimed)
        {
            throw NotOpen(claimed, call.Caller.Environment.Time.GetUtcNow());
        }

        using OpenedSheet opened = await call.Sheet.OpenAsync(cancellation);
        wait.Dispose();
        await output.WriteAsync(call, opened, cancellation);
    }

    private static CommandFailedException NotOpen(SheetStanding sheet, DateTimeOffset now)
    {
        if (sheet is not { State: SheetState.Waiting, Opens: { } opens })
        {
            return SheetFailures.Unanswered("the wait has not begun at enough custodians", sheet.Nodes);
        }

        string[] hints =
        [
            "run the same command again then, within 30 days; until then, the owner can stop the sheet",
            sheet.Unclaimed.IsEmpty ? "" : $"; also run it tomorrow, because the wait has not begun at {NodeReport.Join(sheet.Unclaimed)}",
            sheet.Kind == SheetKind.Drawer
                ? ". If you are the owner, it opens at once with your login: run custody setup and custody login, and leave --from out"
                : "",
        ];
        return new CommandFailedException(
            ExitCode.Locked,
            "sheet_waiting",
            $"the wait has begun: recovery sheet {sheet.Number} opens {Wording.When(opens - now, now)}",
            string.Concat(hints)
        )
        {
            Details = [.. Members(sheet), Failures.RetryAfter(opens > now ? opens - now : TimeSpan.Zero)],
        };
    }

    private static string State(SheetStanding sheet) =>
        sheet switch
        {
            { State: SheetState.Stopped } => "its owner has stopped it; it works again only if they resume it",
            { State: SheetState.Open, Closes: { } closes } => $"it is open until {Wording.Time(closes)}: run custody sheet claim FOLDER",
            { CanOpen: true } => "it works, and opens at once with your login: custody sheet claim FOLDER does that",
            { Opens: { } opens } => $"it is claimed, and opens on {Wording.Time(opens)}",
            _ => $"it works; it opens {Wording.Duration(sheet.Wait)} after custody sheet claim FOLDER",
        };

    private static string Margin(SheetStanding sheet) =>
        SheetReport.Margin(sheet.Margin)
        + (sheet.Silent.IsEmpty ? "" : $"; that includes {NodeReport.Join(sheet.Silent)}, which did not answer");

    private static KeyValuePair<string, JsonNode?>[] Members(SheetStanding sheet) =>
        [
            new("number", sheet.Number),
            new("state", NodeReport.Name(sheet.State)),
            new("kind", NodeReport.Name(sheet.Kind)),
            new("wait_seconds", (long)sheet.Wait.TotalSeconds),
            new("created", Wording.Iso(sheet.Created)),
            new("opens", SheetReport.Iso(sheet.Opens)),
            new("closes", SheetReport.Iso(sheet.Closes)),
            new("own", sheet.IsOwn),
            new("can_open", sheet.CanOpen),
            new("margin", sheet.Margin),
            new("silent", RecordReport.Names(sheet.Silent)),
            new("unclaimed_at", RecordReport.Names(sheet.Unclaimed)),
        ];
}
