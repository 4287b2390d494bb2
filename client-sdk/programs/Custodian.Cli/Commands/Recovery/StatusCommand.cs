using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.Commands.Recovery;

/// <summary><c>custody status</c>.</summary>
internal static class StatusCommand
{
    private const string Details = """
        Asks every custodian what it holds for you. Needs no secret, and costs no attempt. A key that is enrolled but locked is no failure
        here: the exit status is 0.

        With --check, the exit status is 10 if you should do something: somebody has claimed a recovery sheet, attempts came from another
        device, a custodian lacks your key or has left, so few custodians can be reached that not one more may fail, they keep another
        version of your key too, or the key once opened your vault and may no longer do so. Let your system run this every day:
        custody status --check --quiet

        With --json, the result has renewal_for, exhausted_at, unknown_nodes, and sheets as in custody sheet list. For each vault,
        vault_roots says whether the custodians' key opens it: kept if it does, parted if it once did, apart if it never did, own, or
        unknown.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> check = new("--check") { Description = "exit with status 10 if you should do something" };
        DocumentedCommand command = new("status", "what the custodians hold for you, and how many attempts are left", Details) { check };
        KeyCommandRunner.Attach(command, environment, adjust: null, takesSecret: false, interrupted: null, (call, cancellation) =>
            RunAsync(call, call.Parsed.GetValue(check), cancellation)
        );
        return command;
    }

    private static async Task RunAsync(KeyCommandContext call, bool isCheck, CancellationToken cancellation)
    {
        await using BackgroundSheetQuery sheets = new(call, cancellation);
        AccountDescription account = await call.Client.DescribeAsync(call.Progress, cancellation);
        SheetOverview? overview = await sheets.Answer;
        bool isClaimed = sheets.Tell();
        if (account.Absence is { } absence)
        {
            throw absence;
        }

        ForeignAttempts.Warn(call.Reporter, account.ForeignAttempts, account.Record!.Threshold);
        AccountReport.WarnOfMissing(call.Reporter, account.MissingAt, call.Set.Participants.Length);
        bool needsRenewal = RenewalWarnings.Warn(call.Reporter, call.Set, account) || !account.MissingAt.IsEmpty;
        bool areFew = AccountReport.WarnIfFew(call.Reporter, account);
        bool isVaultAtRisk = call.WarnOfVaults(account.Record.Id);
        bool hasLeftover = LeftoverReport.Warn(call.Reporter, account.Leftovers);
        Report(call, account, overview);
        await RecentEventsNotice.TellAsync(call, begun: null, cancellation);
        hasLeftover = hasLeftover && !await OfferRemovalAsync(call, account, cancellation);
        if (isCheck && (isClaimed || areFew || isVaultAtRisk || hasLeftover || account.ForeignAttempts.Count > 0 || needsRenewal))
        {
            call.Reporter.ExitStatus = ExitCode.NeedsYou;
        }
    }

    /// <summary>The person must show that they know the secret of the version that stays. Returns whether no other one is left.</summary>
    private static async Task<bool> OfferRemovalAsync(KeyCommandContext call, AccountDescription account, CancellationToken cancellation)
    {
        const string Question = "remove the older version now? you need your latest secret; type yes, or press Enter for no: ";
        return LeftoverRemoval.Removable(call, account.Record!.Id, account.Leftovers).Length > 0
            && Wording.IsYes(await LeftoverRemoval.AskAsync(call, Question, cancellation))
            && await CheckCommand.RunAsync(call, cancellation);
    }

    private static void Report(KeyCommandContext call, AccountDescription account, SheetOverview? sheets)
    {
        JsonObject members = AccountReport.ToJson(account, call.Set);
        IEnumerable<KnownVault> vaults = call.State?.IsKeyInUse == true ? KnownVault.All(call.Environment) : [];
        members["vault_roots"] = RootReport.ToJson(vaults, call.Roots.Comparisons, account.Record!.Id.ToString());
        members["leftovers"] = LeftoverReport.ToJson(account.Leftovers);
        members["sheets"] = SheetReport.ToJson(sheets?.Sheets ?? []);
        string named = SheetReport.Live(sheets) is { Length: > 0 } live
            ? $"you have {SheetReport.Names(live)}: see custody sheet list\n"
            : "";
        call.Reporter.Result(members, AccountReport.Text(account, call.Set, call.Environment.Time.GetUtcNow()) + named);
    }
}
