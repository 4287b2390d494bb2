using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.Commands.Recovery;

/// <summary><c>custody status</c>.</summary>
internal static class StatusCommand
{
    private const string Details = """
        Asks every custodian what it holds for you. Needs no secret, and costs no attempt. A key that is enrolled but locked is no failure
        here: the exit status is 0.

        With --check, the exit status is 10 if you must do something:

          your key      is locked, has had attempts from another device, or is kept in several versions
          a custodian   lacks your key or has left, or so few can be reached that not one more may fail
          their list    has changed, and nobody has confirmed that
          a sheet       is claimed, does not work, is losing custodians, or holds another key
          your vault    is being reset, has lost data, or is not known to open with the key that your custodians keep

        Only the vault knows of a reset, so give this command a token for it too. To notice lost data, it also needs the key's file.

        A job that gets its own tokens with --tokens-command can run this every day. A person's login may end after an hour, so people
        should get alerts by mail instead: see custody notices.

        With --json, the result has renewal_for, exhausted_at, unknown_nodes, vault_answered, vault_reset, and sheets as in custody sheet
        list. For each vault, vault_roots says whether the custodians' key opens it: kept if it does, parted if it once did, apart if it
        never did, own, or unknown.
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
        Task vault = call.GuardedVault is null ? Task.CompletedTask : VaultForKeyCommand.TryKeyringsAsync(call, cancellation);
        Task<AccountDescription> held = call.Client.DescribeAsync(call.Progress, cancellation);
        await Task.WhenAll(held, vault);
        AccountDescription account = await held;
        SheetOverview? overview = await sheets.Answer;
        bool isClaimed = sheets.Tell();
        if (account.Absence is { } absence)
        {
            throw absence;
        }

        using KnownKeys known = new(call.State, call.Environment);
        SecretBytes? key = known.Of(account.Record!.Id);
        if (key is not null && SheetReport.Live(overview) is not [])
        {
            // Only the key shows which key a sheet holds.
            overview = await BackgroundSheetQuery.AskAsync(call, cancellation, key) ?? overview;
        }

        ForeignAttempts.Warn(call.Reporter, account.ForeignAttempts, account.Record.Threshold);
        AccountReport.WarnOfMissing(call.Reporter, account.MissingAt, call.Set.Participants.Length);
        bool[] mustAct =
        [
            isClaimed,
            account.ForeignAttempts.Count > 0,
            !account.MissingAt.IsEmpty,
            WarnIfLocked(call, account),
            RenewalWarnings.Warn(call.Reporter, call.Set, account),
            AccountReport.WarnIfFew(call.Reporter, account),
            call.WarnOfUnconfirmedSet(),
            SheetWarnings.OfUnreliable(call.Reporter, overview),
            VaultCommandRunner.WarnOfReset(call.Reporter, call.Keyrings?.ResetTime),
            WarnOfVaults(call, account.Record.Id, key),
            key is not null && call.Keyrings is not null && await VaultLossCheck.WarnAsync(call, key, cancellation),
        ];
        bool hasLeftover = LeftoverReport.Warn(call.Reporter, account.Leftovers);
        Report(call, account, overview);
        await RecentEventsNotice.TellAsync(call, begun: null, cancellation);
        hasLeftover = hasLeftover && !await OfferRemovalAsync(call, account, cancellation);
        if (isCheck && (hasLeftover || mustAct.Contains(true)))
        {
            call.Reporter.ExitStatus = ExitCode.NeedsYou;
        }
    }

    private static bool WarnIfLocked(KeyCommandContext call, AccountDescription account)
    {
        if (account.Attempts[0].IsExhausted)
        {
            string command = StoredOwnerKey.ChangeCommand(call.State, account.Attempts) ?? AttemptFailures.WithoutSecret;
            call.Reporter.Warn("your key is locked, so no secret gives it back", $"on a device that has the key, run {command}");
        }

        return account.Attempts[0].IsExhausted;
    }

    /// <summary>With the key in hand, the vault's answer also shows a root that another device has changed.</summary>
    private static bool WarnOfVaults(KeyCommandContext call, RecordId record, SecretBytes? key) =>
        key is not null && call.Keyrings is { HasAccount: true } && call.State?.IsKeyInUse != false
            ? RootReport.Warn(call.Reporter, KnownVault.All(call.Environment), call.Roots.NoteKey(record, key, call.Keyrings), $"{record}")
            : call.WarnOfVaults(record);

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
        IEnumerable<KnownVault> vaults = call.IsKeyInUse ? KnownVault.All(call.Environment) : [];
        members["vault_roots"] = RootReport.ToJson(vaults, call.Roots.Comparisons, account.Record!.Id.ToString());
        members["leftovers"] = LeftoverReport.ToJson(account.Leftovers);
        members["vault_answered"] = call.Keyrings is not null;
        members["vault_reset"] = SheetReport.Iso(call.Keyrings?.ResetTime);
        members["sheets"] = SheetReport.ToJson(sheets?.Sheets ?? []);
        string named = SheetReport.Live(sheets) is { Length: > 0 } live
            ? $"you have {SheetReport.Names(live)}: see custody sheet list\n"
            : "";
        call.Reporter.Result(members, AccountReport.Text(account, call.Set, call.Environment.Time.GetUtcNow()) + named);
    }
}
