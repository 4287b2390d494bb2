using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary><c>custody delete</c>.</summary>
internal static class DeleteCommand
{
    private const string Details = """
        Removes the key from every custodian. Nobody can get it back from them afterwards, you included: make sure that you have it elsewhere.
        Needs the secret. If it is forgotten, --forgotten works on the device where you ran custody enroll after custody setup; elsewhere,
        give the owner key, the file that --owner-key of custody enroll wrote.

        If this key opens your vault, the vault is lost with the last file that has the key. So custody asks the vault, and refuses if it
        may need the key or does not answer, unless you add --without-vault.
        With the secret, the recovery sheets that hold this key are deleted too.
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
        VaultGuard vaults = new();
        vaults.AddTo(command);
        command.Check(result =>
        {
            StoredOwnerKey.RefuseBeside(result, forgotten, ownerKey);
            StoredOwnerKey.RefuseBeside(result, forgotten, yes);
        });
        KeyCommandRunner.Attach(command, environment, adjust: null, takesSecret: true, Interrupted, async (call, cancellation) =>
        {
            using SecretBytes? stored = call.Parsed.GetValue(forgotten)
                ? (await StoredOwnerKey.FindAsync(call, cancellation)).OwnerKey ?? throw Failures.NoOwnerKeyHere()
                : null;
            List<KnownVault> unsure = vaults.BeforeDeletion(call);
            bool hasSecret = stored is null && call.Parsed.GetValue(ownerKey) is null;
            await vaults.AskVaultAsync(call, keys: [], hasUnread: !hasSecret, staying: null, cancellation);
            bool hasVault = hasSecret && await vaults.HasVaultAsync(call, cancellation);
            SheetsAtDeletion sheets = await SheetsAtDeletion.FindAsync(call, hasSecret, cancellation);
            List<string> doubts = [.. vaults.Doubts(unsure), .. sheets.Plan];
            if (call.Parsed.GetValue(yes))
            {
                doubts.ForEach(doubt => call.Reporter.Warn(doubt));
            }
            else
            {
                string what =
                    $"this removes your key from all {Wording.Count(call.Set.Nodes.Length, "custodian")} of {call.Set.Id}, for good";
                await TypedConfirmation.RequireAsync(call.Environment, string.Join('\n', [what, .. doubts]), "delete", cancellation);
            }

            DeleteResult deleted =
                stored is not null ? await call.Client.DeleteAsync(stored, call.Progress, cancellation)
                : call.Parsed.GetValue(ownerKey) is { } path ? await WithOwnerKeyAsync(call, path, cancellation)
                : await WithSecretAsync(call, hasVault ? vaults : null, sheets, cancellation);
            if (deleted.IsComplete)
            {
                call.State?.Forget(call.Reporter);
            }

            Report(call, deleted, sheets.Left);
        });
        return command;
    }

    private static async Task<DeleteResult> WithOwnerKeyAsync(KeyCommandContext call, string path, CancellationToken cancellation)
    {
        using SecretBytes ownerKey = OwnerKeyFile.Read(path);
        return await call.Client.DeleteAsync(ownerKey, call.Progress, cancellation);
    }

    /// <param name="vaults">The guard that asks the vault before the deletion; null if no vault can need the key.</param>
    private static async Task<DeleteResult> WithSecretAsync(
        KeyCommandContext call,
        VaultGuard? vaults,
        SheetsAtDeletion sheets,
        CancellationToken cancellation
    )
    {
        using SecretText secret = await call.Secrets.AskAsync("secret", cancellation);
        using RecoverResult? recovered = vaults is not null || sheets.AreDeleted ? await TryRecoverAsync(call, secret, cancellation) : null;
        if (recovered is not null)
        {
            await SettlementWait.AwaitAllAndWarnAsync(call, recovered, ForeignAttempts.Advice, cancellation);
            SecretBytes[] keys = [recovered.PrivateKey, .. recovered.OtherKeys.Select(other => other.PrivateKey)];
            bool hasUnread = LeftoverRemoval.Unread(call, (await recovered.Settlement).Leftovers, recovered.PrivateKey).Length > 0;
            if (vaults is not null)
            {
                await vaults.AskVaultAsync(call, keys, hasUnread, staying: null, cancellation);
            }

            await sheets.DeleteAsync(recovered.PrivateKey, cancellation);
        }

        return await call.Client.DeleteAsync(secret.Span, call.Progress, cancellation);
    }

    /// <summary>Recovers the key. Returns null if too few nodes hold its record, as after an interrupted deletion.</summary>
    private static async Task<RecoverResult?> TryRecoverAsync(KeyCommandContext call, SecretText secret, CancellationToken cancellation)
    {
        try
        {
            return await call.Client.RecoverAsync(secret.Span, call.Progress, cancellation);
        }
        catch (RecordNotFoundException)
        {
            return null;
        }
    }

    // The deletion has failed if the remaining nodes reach the lowest threshold that the set ever had, because they could still recover a
    // record from that time.
    private static void Report(KeyCommandContext call, DeleteResult deleted, int[] sheets)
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
            call.Reporter.Warn($"not reached: {remaining}", "too few to give the key back; run the command again to delete their parts");
        }

        string end =
            sheets.Length > 0 ? $"{SheetReport.Names(sheets)} may still give the key back"
            : call.Set.Id.FreshStartOf is null ? "the key cannot be recovered any more"
            : "this copy of the key cannot be recovered any more";
        if (call.Set.Id.FreshStartOf is not null)
        {
            call.Reporter.Warn(
                "you made a fresh start, so your custodians may keep another copy of the key",
                "custody status --started-over 0 shows the first copy, and custody delete --started-over 0 deletes it with its own secret"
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
