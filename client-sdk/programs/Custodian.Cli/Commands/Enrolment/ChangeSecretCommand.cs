using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary><c>custody change-secret</c>.</summary>
internal static class ChangeSecretCommand
{
    private const string Details = """
        Asks for the old secret, then twice for the new one. With --secret-stdin, the old secret is line 1 and the new one line 2. The key,
        its label and its number of attempts stay as they are, unless you give new ones. But more than 10 attempts become 10: somebody who
        knew the old secret may have set them. If the command is interrupted, the old secret or the new one still gives a key back. Then run
        the command again.

        If you forgot the secret or have used all attempts, and this device still has the key: name the key with --key, and add --forgotten.
        Then custody asks only for the new secret. This works on a device where you ran custody enroll after custody setup. If custody or
        the app made your key and you have a vault, it works on any device: the vault keeps the owner key. Otherwise use --owner-key instead
        of --forgotten, with the file that custody enroll --owner-key wrote. With --secret-stdin, the new secret is then line 1. An owner
        key cannot read the label, so give it again with --label. A content type that an app had set is lost.

        With another private key, your custodians destroy the one that they kept. With the old secret, this command first writes that one
        beside the new key's file, such as new.pem.2. With --forgotten or --owner-key it cannot: without the old secret, nobody can read
        it. So custody refuses unless it knows that the file is the present key, or you add --replace-key. It knows that on a device that
        has enrolled, checked or recovered the key since the last change. Elsewhere, custody start-over is safe, because it destroys
        nothing.

        If you have a vault, begin with custody vault change-root: otherwise the vault does not open with the new key. So custody asks the
        vault, and refuses if it may need the present key or does not answer.

        An interrupted change can leave several versions of the key. A change is refused while one of them may hold another key. Then name
        the key to keep with --key. All other versions are removed.

        Each change makes a new owner key. If custody does not keep it on this device, write it to a file with --new-owner-key.
        """;

    private static readonly InterruptionHint Interrupted = new(
        "the old secret still gives the key back; run the same command again to change it",
        "one of the two secrets gives the key back: try custody check with the new one. If it is right, custody check also finishes the "
            + "change, as soon as all custodians answer"
    );

    internal static Command Build(CommandEnvironment environment)
    {
        KeyOptions key = new(isFirst: false);
        Option<string> ownerKey = new("--owner-key")
        {
            Description = "the present owner key, a file that custody wrote, in place of the old secret; needs --key",
            HelpName = "FILE",
        };
        Option<string> newOwnerKey = new("--new-owner-key") { Description = "write the new owner key there, mode 0600", HelpName = "FILE" };
        Option<bool> force = new("--force") { Description = "replace the --new-owner-key file if it is there" };
        Option<bool> forgotten = StoredOwnerKey.NewOption();
        Option<bool> replaceKey = new(Objections.ReplaceKey)
        {
            Description = "with --forgotten or --owner-key: your custodians shall destroy the present key, even if --key names another",
        };
        DocumentedCommand command = new("change-secret", "give the key a new secret", Details)
        {
            forgotten,
            ownerKey,
            newOwnerKey,
            force,
            replaceKey,
        };
        key.AddTo(command);
        command.Check(result =>
        {
            StoredOwnerKey.RefuseBeside(result, forgotten, ownerKey);
            if ((result.GetResult(ownerKey) is not null || result.GetValue(forgotten)) && !key.IsGiven(result))
            {
                result.AddError("without the old secret, --key must name the key to be kept");
            }
        });
        KeyCommandRunner.Attach(command, environment, key.Apply, takesSecret: true, Interrupted, async (call, cancellation) =>
        {
            call.RequireDistinctFiles([newOwnerKey], ownerKey, key.File);
            await call.AllowDepositAsync(cancellation);
            using PrivateFile? newOwner = call.ClaimForOwnerKey(newOwnerKey, call.Parsed.GetValue(force));
            await call.RequireLoginAsync(cancellation);
            ChangeByOwnerKey blind = new(call, key);
            using EnrollResult changed =
                call.Parsed.GetValue(forgotten) ? await blind.WithStoredOwnerKeyAsync(cancellation)
                : call.Parsed.GetValue(ownerKey) is { } path ? await blind.WithOwnerKeyFileAsync(path, cancellation)
                : await ChangeWithSecretAsync(call, key, cancellation);
            if (call.Parsed.GetValue(key.File) is { } file)
            {
                EnrollCommand.RememberFile(call, file);
            }

            if (call.Parsed.GetResult(ownerKey) is not null)
            {
                key.WarnOfLostText(call);
            }

            call.Report(
                changed,
                NewRecordCause.Change,
                newOwner,
                keptFile: key.IsGiven(call.Parsed.CommandResult) ? key.NameOf(call.Parsed) : null
            );
        });
        return command;
    }

    /// <summary>Recovers with the old secret, and puts the same key or another one under the new secret.</summary>
    private static async Task<EnrollResult> ChangeWithSecretAsync(
        KeyCommandContext call,
        KeyOptions options,
        CancellationToken cancellation
    )
    {
        using SecretBytes? newKey = options.IsGiven(call.Parsed.CommandResult) ? await options.ReadKeyAsync(call, cancellation) : null;
        (SecretText old, SecretText next) = await call.Secrets.AskOldAndNewAsync("old secret", "new secret", cancellation);
        using (old)
        using (next)
        {
            using RecoverResult recovered = await call.Client.RecoverAsync(old.Span, call.Progress, cancellation);
            string advice = old.FixedTimeEquals(next) ? ForeignAttempts.Advice : ForeignAttempts.AdviceBeforeNewSecret;
            await SettlementWait.AwaitAllAndWarnAsync(call, recovered, advice, cancellation);
            SeveralKeys.Refuse(recovered, newKey);
            string[] former = newKey is null ? [] : await KeepFormerAsync(call, options, recovered, newKey, cancellation);
            bool isChanged = false;
            try
            {
                EnrollResult changed = await OwnerKeyInVault.ReplaceAsync(
                    call,
                    newKey ?? recovered.PrivateKey,
                    bytes =>
                        call.Client.ReplaceAsync(
                            recovered,
                            bytes,
                            next.Span,
                            options.Beside(call.Parsed, recovered) with
                            {
                                RemoveOtherRecords = newKey is not null,
                            },
                            call.Progress,
                            cancellation
                        ),
                    cancellation
                );
                isChanged = true;
                return changed;
            }
            catch (EnrollmentRefusedException refused)
            {
                throw ForeignRecords.Explain(call.Set, refused)
                    ?? Failures.OfEnrollment(refused, "so your secret is not changed; the old one still works");
            }
            finally
            {
                FormerKey.Tell(call, former, isChanged);
            }
        }
    }

    /// <summary>
    /// Before a change to another key: checks that no vault needs the keys that the custodians will destroy, and saves those keys as files.
    /// </summary>
    /// <returns>The files that were written.</returns>
    private static async Task<string[]> KeepFormerAsync(
        KeyCommandContext call,
        KeyOptions options,
        RecoverResult recovered,
        SecretBytes next,
        CancellationToken cancellation
    )
    {
        SecretBytes[] former =
        [
            .. recovered.OtherKeys.Select(other => other.PrivateKey).Prepend(recovered.PrivateKey).Where(key => !key.FixedTimeEquals(next)),
        ];
        LeftoverRecord[] unread = LeftoverRemoval.Unread(call, (await recovered.Settlement).Leftovers, next);
        KeyDestruction change = new([.. former], HasUnknownKey: unread is not [], [next]);
        Objection[] ofVaults = await VaultGuard.OfChangeAsync(call, change, unread is not [], cancellation);
        await call.ObjectAsync([.. ofVaults, .. LeftoverRemoval.ObjectionTo(unread)], cancellation);
        return FormerKey.Write(call, options.PathBeside(call.Parsed), former);
    }
}
