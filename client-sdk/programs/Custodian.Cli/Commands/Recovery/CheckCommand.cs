using Custodian.Cli.Commands.Sheets;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.Commands.Recovery;

/// <summary><c>custody check</c>.</summary>
internal static class CheckCommand
{
    private const string Details = """
        Tests your secret as custody recover does, but writes no key. The right secret gives all attempts back. A wrong one costs an
        attempt. If a change of the secret was interrupted, this command finishes it, as soon as all custodians answer. If the older version
        may hold another key, it asks you first. If your custodians have changed, it offers to renew the key.

        If you have a vault, it also compares the vault's root with the key that your custodians keep. It warns if the vault's
        server has lost data that this device has seen.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        DocumentedCommand command = new("check", "see whether you still know the secret, without writing the key", Details);
        KeyCommandRunner.Attach(command, environment, adjust: null, takesSecret: true, interrupted: null, RunAsync);
        return command;
    }

    /// <returns>Whether the custodians keep no other record afterwards.</returns>
    internal static async Task<bool> RunAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        DateTimeOffset begun = call.Environment.Time.GetUtcNow();
        await call.RequireLoginAsync(cancellation);
        await using BackgroundSheetQuery sheets = new(call, cancellation);
        using SecretText secret = await call.Secrets.AskAsync("secret", cancellation);
        using RecoverySession session = await call.Client.PrepareRecoveryAsync(call.Progress, cancellation);
        using RecoverResult recovered = await session.RecoverAsync(secret.Span, cancellation);
        bool mayRenew = RenewalOffer.MayCome(call, session);
        if (!mayRenew)
        {
            secret.Dispose();
        }

        sheets.Tell();
        call.NoteAndWarn(recovered);
        call.WarnOfKeptRecords(!session.Account.Leftovers.IsEmpty);
        WarnOfBareRoot(call, recovered.PrivateKey);
        _ = await VaultLossCheck.WarnAsync(call, recovered.PrivateKey, cancellation);
        await SheetPassRepair.AfterAsync(call, sheets, recovered, cancellation);
        await OwnerKeyInVault.KeepAsync(call, recovered.PrivateKey, recovered.Record.Id, recovered.OwnerKey, cancellation);
        using SecretBytes? ownerKey = await LeftoverRemoval.OwnerKeyForAsync(call, recovered, cancellation);
        if (!mayRenew)
        {
            recovered.Dispose();
        }

        await SettlementWait.AwaitAllAndWarnAsync(call, recovered, ForeignAttempts.Advice, cancellation);
        SettlementReport settlement = await recovered.Settlement;
        sheets.Tell();
        Report(call, recovered, settlement, await session.FindLackingAsync(recovered, cancellation), session.Account);
        await RecentEventsNotice.TellAsync(call, begun, cancellation);
        bool isRenewed =
            mayRenew && settlement.IsRenewalDue && await RenewalOffer.OfferAsync(call, recovered, secret, ownerKeyPath: null, cancellation);
        bool isAlone = isRenewed || await LeftoverRemoval.OfferAsync(call, ownerKey, recovered, settlement, cancellation);
        if (!isRenewed && (!settlement.IsHeld || settlement.StillHoldingOld.Length >= recovered.Record.Threshold))
        {
            // The report has said that the key is not safely kept, or that a change is still unfinished.
            call.Reporter.ExitStatus = ExitCode.Partial;
        }

        return isAlone;
    }

    private static void WarnOfBareRoot(KeyCommandContext call, SecretBytes key)
    {
        if (key.WithBytes(BareRoot.Is) && KnownVault.All(call.Environment).Any(vault => vault.OpensWith(key) == Tristate.Yes))
        {
            BareRoot.Warn(call.Reporter);
        }
    }

    private static void Report(
        KeyCommandContext call,
        RecoverResult check,
        SettlementReport settlement,
        ImmutableArray<NodeId> missing,
        AccountDescription account
    )
    {
        RecoveryReport.WarnOfOtherRecords(call.Reporter, check, settlement);
        if (!check.OtherKeys.IsEmpty)
        {
            call.Reporter.Warn(SeveralKeys.Cause(1 + check.OtherKeys.Length), SeveralKeys.Writing);
        }

        RecoveryReport.Settled(call.Reporter, settlement, check.Record.Threshold);
        RecoveryReport.WarnOfMissing(call.Reporter, call.Set, missing, check.IsOlderRecord, settlement.IsHeld);
        RenewalWarnings.Warn(call.Reporter, call.Set, account, check);
        JsonObject members = RecoveryReport.ToJson(check.Record, settlement.ForeignAttempts, check.IsOlderRecord, settlement);
        members["missing_at"] = RecordReport.Names(missing);
        members["leftovers"] = LeftoverReport.ToJson(settlement.Leftovers);
        call.Reporter.Result(
            members,
            $"the secret is right; {Wording.Count(check.Record.MaxAttempts, "attempt")} left{RenewalWarnings.ButNoneAt(account)}\n"
        );
    }
}
