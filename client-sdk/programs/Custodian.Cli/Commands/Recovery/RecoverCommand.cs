using Custodian.Cli.Commands.Sheets;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Recovery;

/// <summary><c>custody recover</c>.</summary>
internal static class RecoverCommand
{
    private const string Details = """
        On a new device, after custody setup. Before the secret is asked for, it says how many attempts are left and makes sure that the key
        can be written. The key is written with mode 0600, whole or not at all. If you have a vault, this device opens it with that file.

        A wrong secret costs an attempt; the right one gives all of them back. If you are not sure of the secret, see custody status first.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<string> output = new("--out")
        {
            Description = "where the key is written, mode 0600; - for standard output",
            HelpName = "FILE",
        };
        Option<bool> force = new("--force")
        {
            Description = "replace a file that is there; another key in it gets a name such as private.pem.2",
        };
        Option<string> ownerKey = new("--owner-key")
        {
            Description = "write the owner key there too: a file that can change the secret or delete the key, but not open it",
            HelpName = "FILE",
        };
        DocumentedCommand command = new("recover", "get the key back with your secret", Details) { output, force, ownerKey };
        FileArgument.AddTo(command, output, "where the key is written; - for standard output; the same as --out");
        command.RefuseIf(
            result => result.GetValue(output) == KeyOutput.StandardOutput && OutputOptions.IsJson(result),
            "--json and --out - both want standard output"
        );
        KeyCommandRunner.Attach(command, environment, adjust: null, takesSecret: true, interrupted: null, async (call, cancellation) =>
        {
            call.RequireDistinctFiles([output, ownerKey]);
            bool overwrite = call.Parsed.GetValue(force);
            using KeyOutput key = KeyOutput.Claim(call.Parsed.GetRequiredValue(output), overwrite, environment);
            using PrivateFile? owner = call.ClaimForOwnerKey(ownerKey, overwrite);
            await RunAsync(call, key, owner, cancellation);
        });
        return command;
    }

    private static async Task RunAsync(KeyCommandContext call, KeyOutput output, PrivateFile? ownerKeyFile, CancellationToken cancellation)
    {
        DateTimeOffset begun = call.Environment.Time.GetUtcNow();
        await using BackgroundSheetQuery sheets = new(call, cancellation);
        using RecoverySession session = await call.Client.PrepareRecoveryAsync(call.Progress, cancellation);
        sheets.Tell();
        call.RefuseLocked(session);
        call.Reporter.Step(
            InterruptedChange.Text(session.Account.Attempts, call.Environment.Time.GetUtcNow())
                ?? $"your key is there: {Wording.AttemptsLeft(session.AttemptsLeft, session.AttemptsLater)}"
                    + RenewalWarnings.ButNoneAt(session.Account)
        );
        call.Progress.Pause();
        using SecretText secret = await call.Secrets.AskAsync("secret", cancellation);
        using RecoverResult recovered = await session.RecoverAsync(secret.Span, cancellation);

        // No renewal is offered if the key goes to standard output, because the renewal's report would be appended to the key.
        bool mayRenew = output.Path is not null && RenewalOffer.MayCome(call, session);
        if (!mayRenew)
        {
            secret.Dispose();
        }

        try
        {
            WriteKey(call, output, recovered);
        }
        catch
        {
            // The key could not be written, but the secret was right. The command waits for the Confirms before it fails, because the
            // attempt would otherwise stay used up.
            _ = await SettlementWait.AwaitAndWarnAsync(call, recovered, cancellation);
            throw;
        }

        string? ownerKeyPath = OwnerKeyFile.WriteOrWarn(ownerKeyFile, recovered.OwnerKey, call.Reporter);
        if (ownerKeyPath is not null)
        {
            call.Reporter.Step($"the owner key is in {ownerKeyPath}");
        }

        // The other keys are written after the owner key. With --force, the owner key could otherwise overwrite a file that holds one of
        // them.
        JsonArray others = OtherKeys.Write(call, output.Path, recovered);
        call.State?.Keep(call.Reporter, recovered);
        call.NoteAndWarn(recovered);
        call.WarnOfKeptRecords(!session.Account.Leftovers.IsEmpty);
        if (output.Path is { } file && recovered is { IsOlderRecord: false, OtherKeys.IsEmpty: true })
        {
            call.RememberFile(file);
        }

        await SheetPassRepair.AfterAsync(call, sheets, recovered, cancellation);
        using SecretBytes? ownerKey = await LeftoverRemoval.OwnerKeyForAsync(call, recovered, cancellation);

        // The key is zeroed now, unless a renewal may need it. Slow nodes can keep the process alive for seconds, and a core dump in that
        // time would contain the key.
        if (!mayRenew)
        {
            recovered.Dispose();
        }

        // The key is already written. So from here on, Ctrl-C only ends the wait for slow custodians, and the command still succeeds.
        call.Reporter.Step("the key is written; waiting for slow custodians");
        SettlementReport? settlement = await SettlementWait.AwaitAndWarnAsync(call, recovered, cancellation);
        sheets.Tell();
        RenewalWarnings.Warn(call.Reporter, call.Set, session.Account, recovered);
        Report(call, recovered, settlement, output.Path, others, ownerKeyPath);
        await RecentEventsNotice.TellAsync(call, begun, cancellation);
        bool isDue = mayRenew && settlement?.IsRenewalDue == true;
        bool isRenewed = isDue && await RenewalOffer.OfferAsync(call, recovered, secret, ownerKeyPath, cancellation);
        if (!isRenewed)
        {
            await LeftoverRemoval.OfferAsync(call, ownerKey, recovered, settlement, cancellation);
        }
    }

    private static void WriteKey(KeyCommandContext call, KeyOutput output, RecoverResult recovered)
    {
        string? former = output.NameForFormer(recovered.PrivateKey);
        try
        {
            call.Reporter.WarnIfUnsynced(output.Write(recovered.PrivateKey, former));
        }
        catch (CommandFailedException failure) when (!output.IsCommitted)
        {
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                $"the secret is right, but the key is not written: {failure.Message}",
                "the key is still kept; make room or name another file, and recover again"
            );
        }
        finally
        {
            if (former is not null && output.IsCommitted)
            {
                call.Reporter.Warn($"{output.Path} had another content; that is in {former} now");
            }
        }
    }

    private static void Report(
        KeyCommandContext call,
        RecoverResult recovered,
        SettlementReport? settlement,
        string? path,
        JsonArray others,
        string? ownerKeyPath
    )
    {
        IReadOnlyDictionary<NodeId, int> foreign = settlement?.ForeignAttempts ?? recovered.ForeignAttempts;
        RecoveryReport.WarnOfOtherRecords(call.Reporter, recovered, settlement);
        RecoveryReport.Settled(call.Reporter, settlement, recovered.Record.Threshold);
        RecoveryReport.WarnOfMissing(
            call.Reporter,
            call.Set,
            recovered.MissingAt,
            recovered.IsOlderRecord,
            isHeld: settlement?.IsHeld != false
        );
        JsonObject members = RecoveryReport.ToJson(recovered.Record, foreign, recovered.IsOlderRecord, settlement);
        members["missing_at"] = RecordReport.Names(recovered.MissingAt);
        members["leftovers"] = LeftoverReport.ToJson(RecoveryReport.Leftovers(recovered, settlement));
        members["out"] = path;
        members["other_keys"] = others;
        members["owner_key_file"] = ownerKeyPath;
        members["label"] = recovered.Label;
        members["content_type"] = recovered.ContentType;
        if (settlement is null)
        {
            members["nodes"] = Reporter.ToJson(NodeReport.Lines(recovered.Nodes));
        }

        string label = recovered.Label.Length == 0 ? "the key" : $"the key \"{recovered.Label}\"";
        call.Reporter.Result(members, path is null ? "" : $"recovered {label} to {path}\n");
    }
}
