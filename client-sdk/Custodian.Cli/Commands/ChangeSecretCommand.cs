using Custodian.Cli.Secrets;
using Custodian.Cli.State;

namespace Custodian.Cli.Commands;

/// <summary><c>custody change-secret</c>.</summary>
internal static class ChangeSecretCommand
{
    private const string Details = """
        Asks for the old secret, then twice for the new one. With --secret-stdin, the old secret is line 1 and the new one line 2. The key,
        its label and its number of attempts stay as they are, unless you give new ones. But more than 10 attempts become 10: somebody who
        knew the old secret may have set them. If the command is interrupted, the old secret or the new one still gives a key back. Then run
        the command again.

        If you forgot the secret or have used all attempts, and this device still has the key: name the key with --key, and add --forgotten.
        Then custody asks only for the new secret. This works on a device where you ran custody enroll after custody setup. On another
        device, use --owner-key instead of --forgotten, with the file that custody enroll --owner-key wrote. With --secret-stdin, the new
        secret is then line 1. An owner key cannot read the label, so give it again with --label. A content type that an app had set is
        lost.

        With another private key, your custodians destroy the one that they kept. With the old secret, this command first writes that one
        beside the new key's file, such as new.pem.2. With --forgotten or --owner-key it cannot: without the old secret, nobody can read
        it. If you have a vault, begin with custody vault change-root: otherwise the vault does not open with the new key.

        An interrupted change can leave several keys under the old secret. Then name one of them with --key. The others are removed.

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
        Option<bool> withoutVault = FormerKey.NewWithoutVaultOption();
        DocumentedCommand command = new("change-secret", "give the key a new secret", Details)
        {
            forgotten,
            ownerKey,
            newOwnerKey,
            force,
            withoutVault,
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
        ClientCommand.Attach(command, environment, key.Apply, takesSecret: true, Interrupted, async (call, cancellation) =>
        {
            call.RequireDistinctFiles([newOwnerKey], ownerKey, key.File);
            using PrivateFile? newOwner = call.ClaimForOwnerKey(newOwnerKey, call.Parsed.GetValue(force));
            await call.RequireLoginAsync(cancellation);
            (SecretBytes? found, string? mark) = call.Parsed.GetValue(forgotten)
                ? await StoredOwnerKey.FindAsync(call, cancellation)
                : (call.Parsed.GetValue(ownerKey) is { } path ? OwnerKeyFile.Read(path) : null, (string?)null);
            using SecretBytes? owner = found;
            using SecretBytes? newKey = key.IsGiven(call.Parsed.CommandResult) ? key.ReadKey(call) : null;
            bool needsVault = !call.Parsed.GetValue(withoutVault);
            if (owner is not null && needsVault)
            {
                FormerKey.RequireVaults(call, newKey!, former: null);
            }

            if (call.Parsed.GetValue(forgotten))
            {
                bool isAnother = mark is not null && mark != KeyMark.Of(owner!, newKey!);
                await RequireWordAsync(call, key.NameOf(call.Parsed), isAnother, cancellation);
            }

            using EnrollResult changed = owner is null
                ? await ChangeWithSecretAsync(call, key, newKey, needsVault, cancellation)
                : await ReplaceAsync(call, key, owner, newKey!, cancellation);
            if (call.Parsed.GetResult(ownerKey) is not null)
            {
                key.WarnOfLostText(call);
            }

            call.Report(changed, NewRecordCause.Change, newOwner, keptFile: newKey is null ? null : key.NameOf(call.Parsed));
        });
        return command;
    }

    /// <param name="file">The file that the custodians will keep.</param>
    /// <param name="isAnother">Whether this device knows that they keep another key now.</param>
    private static Task RequireWordAsync(ClientCall call, string file, bool isAnother, CancellationToken cancellation) =>
        TypedWord.RequireAsync(
            call.CommandEnvironment,
            $"""
            {(isAnother ? $"{file} is not the file that your custodians have: they will destroy that one, and keep {file}"
                : $"your custodians will keep {file}, in place of the key that they have")}
            you choose a new secret for it; afterwards the old one opens nothing
            """,
            isAnother ? "replace" : "forgotten",
            "run it in a terminal",
            cancellation
        );

    /// <summary>Recovers with the old secret, and puts the same key or another one under the new secret.</summary>
    private static async Task<EnrollResult> ChangeWithSecretAsync(
        ClientCall call,
        KeyOptions options,
        SecretBytes? newKey,
        bool needsVault,
        CancellationToken cancellation
    )
    {
        (SecretText old, SecretText next) = await call.Secrets.AskOldAndNewAsync(
            "old secret",
            "new secret",
            options.AllowsWeakSecret(call.Parsed),
            cancellation
        );
        using (old)
        using (next)
        {
            using RecoverResult recovered = await call.Client.RecoverAsync(old.Span, call.Progress, cancellation);
            string advice = old.FixedTimeEquals(next) ? ForeignAttempts.Advice : ForeignAttempts.AdviceBeforeNewSecret;
            await SettlementWait.AwaitAllAndWarnAsync(call, recovered, advice, cancellation);
            SeveralKeys.Refuse(recovered, newKey);
            string[] former = newKey is null ? [] : KeepFormer(call, options, recovered, newKey, needsVault);
            bool isChanged = false;
            try
            {
                EnrollResult changed = await (newKey ?? recovered.PrivateKey).WithBytes(bytes =>
                    call.Client.ReplaceAsync(
                        recovered,
                        bytes,
                        next.Span,
                        options.Beside(call.Parsed, recovered),
                        call.Progress,
                        cancellation
                    )
                );
                isChanged = true;
                call.State?.KeepMark(changed.Record.Id, changed.OwnerKey, newKey ?? recovered.PrivateKey);
                return changed;
            }
            catch (EnrollmentRefusedException refused)
            {
                throw Failures.OfEnrollment(refused, "so your secret is not changed; the old one still works");
            }
            finally
            {
                FormerKey.Tell(call, former, isChanged);
            }
        }
    }

    /// <summary>Makes sure that nothing is lost with the keys that the custodians are about to destroy.</summary>
    /// <returns>The files with these keys. None with <c>--set</c>: scripts get no file that they did not name.</returns>
    private static string[] KeepFormer(ClientCall call, KeyOptions options, RecoverResult recovered, SecretBytes next, bool needsVault)
    {
        SecretBytes[] former =
        [
            .. recovered.OtherKeys.Select(other => other.PrivateKey).Prepend(recovered.PrivateKey).Where(key => !key.FixedTimeEquals(next)),
        ];
        if (needsVault)
        {
            FormerKey.RequireVaults(call, next, former);
        }

        return call.State is null ? [] : FormerKey.Write(call, options.PathBeside(call.Parsed), former);
    }

    private static async Task<EnrollResult> ReplaceAsync(
        ClientCall call,
        KeyOptions options,
        SecretBytes ownerKey,
        SecretBytes key,
        CancellationToken cancellation
    )
    {
        using SecretText secret = await call.Secrets.AskNewAsync("new secret", options.AllowsWeakSecret(call.Parsed), cancellation);
        EnrollResult changed = await key.WithBytes(bytes =>
            call.Client.ReplaceAsync(ownerKey, bytes, secret.Span, options.Beside(call.Parsed), call.Progress, cancellation)
        );
        call.State?.KeepMark(changed.Record.Id, changed.OwnerKey, key);
        return changed;
    }
}
