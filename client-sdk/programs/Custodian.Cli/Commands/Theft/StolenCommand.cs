using Custodian.Cli.Commands.Enrolment;
using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Theft;

/// <summary><c>custody stolen</c>.</summary>
internal static class StolenCommand
{
    private const string Details = """
        First change the password of your login, and sign out everywhere. Then run this, on any device after custody setup. It first ends
        your older logins at the custodians and the vault. That needs no secret, and works also while custodians are missing.

        It then asks for your secret and a new one. It makes a new key, and has your custodians keep it in place of the stolen one. If you
        have a vault, it ends all permissions, and replaces every key in it. It deletes the recovery sheets of the stolen key. It cannot
        take back what the thief has read. The thief may have read every item, and no history shows that, so change every password and
        key that is stored in your vault.

        The new key goes into new-key.pem and the former one into former-key, beside your key's file or in the present folder. No file is
        replaced. If an app must make your keys, make a new one there, and name it with --key.

        If the command is interrupted, run it again, on this device or another one. With --secret-stdin, the former secret is line 1 and the
        new one line 2, in every run.

        Afterwards, confirm each contact again, and share again what they should still read: see custody vault contact. On your other
        devices, get the new key with custody recover. Look with custody notices for a mail address that the thief has added.

        If a service keeps your key, this command cannot replace it: press "My device was stolen" in the app.

        A script needs tokens from after the change of the password. With --json, the result has key_file, former_key_files, vault, resumed
        and logins. For the vault and each custodian, logins says ended or failed. If custodians are missing, the failure has logins and
        sharing_ended. After the errors former_record and logins_not_ended, run it again. The exit status is 11 if the key is replaced, but
        a server has not ended the logins, or a sheet of the stolen key is left. To go on after other_records, add --remove-others; after
        former_key_needed, --discard-former-key; after vault_needs_key, --without-vault.
        """;

    private static readonly InterruptionHint Interrupted = new(
        "the stolen key is not fully replaced yet; run custody stolen again",
        "the stolen key is not fully replaced yet; run custody stolen again with the new secret, or with the former one if that is wrong"
    );

    internal static Command Build(CommandEnvironment environment)
    {
        KeyOptions key = new(isFirst: false);
        Option<string> newKey = new(FirstKey.OptionName) { Description = "where the new key is written, mode 0600", HelpName = "FILE" };
        Option<bool> removeOthers = new(Objections.RemoveOthers)
        {
            Description = "also destroy other versions of your key that your secret does not open, without asking",
        };
        Option<bool> discardFormer = new(TheftChoices.DiscardFormerName)
        {
            Description = "write no copy of the former key before your custodians destroy it",
        };
        Option<bool> loginsOnly = new("--logins-only")
        {
            Description = "only end the older logins of your other devices; needs no secret, and changes no key",
        };
        DocumentedCommand command = new("stolen", "a device was stolen: replace your key, your secret and the keys of your vault", Details)
        {
            newKey,
            removeOthers,
            discardFormer,
            loginsOnly,
        };
        key.AddTo(command);
        VaultAccess access = new();
        access.AddPlaceTo(command);
        command.RefuseIf(result => key.IsGiven(result) && result.GetResult(newKey) is not null, "use either --key or --new-key");
        KeyCommandRunner.Attach(command, environment, key.Apply, takesSecret: true, Interrupted, async (call, cancellation) =>
        {
            ParseResult parsed = call.Parsed;
            call.RequireDistinctFiles([newKey], key.File);

            TheftFiles? files = parsed.GetValue(loginsOnly)
                ? null
                : new(call, key.IsGiven(parsed.CommandResult) ? key.PathBeside(parsed) : parsed.GetValue(newKey));
            await call.RequireLoginAsync(cancellation);
            await using VaultForKeyCommand? vault = VaultGuard.IsWaived(call) ? null : VaultForKeyCommand.FindToProtect(call, access);
            TheftReport.Prepare(call.Reporter, isVaultUnknown: vault is null && !VaultGuard.IsWaived(call));
            await LogInAgainAsync(call, cancellation);
            UserServers servers = new()
            {
                Custodians = call.Client,
                Vault = vault?.Options,
                Progress = call.Progress,
            };
            if (files is null)
            {
                await EndLoginsAsync(call, servers, cancellation);
                return;
            }

            bool usesSaved = vault is not null && !access.NamesVault(parsed);
            TheftChoices choices = new(key, parsed.GetValue(discardFormer), usesSaved);
            using TheftDialogue dialogue = new(call, choices, files);
            await dialogue.RunAsync(servers, cancellation);
        });
        return command;
    }

    /// <summary>
    /// Has the person log in again. The servers end only logins that are older than this device's login, and the thief may have logged in
    /// more recently.
    /// </summary>
    private static async Task LogInAgainAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        if (call.Caller.CanBeAsked && call.Login?.Renewal is { } renewal)
        {
            await LeftoverRemoval.AskAsync(
                call,
                "when you have changed the password and signed out everywhere, press Enter: ",
                cancellation
            );
            await renewal.RenewAsync("only a new login ends the thief's", cancellation, reauthenticates: true);
        }
    }

    /// <exception cref="CommandFailedException">A server has not ended the older logins.</exception>
    private static async Task EndLoginsAsync(KeyCommandContext call, UserServers servers, CancellationToken cancellation)
    {
        LockOut safe = await servers.LockOutAsync(root: null, cancellation);
        if (safe.Vault == LoginsEnded.Failed || safe.Nodes.Values.Contains(LoginsEnded.Failed))
        {
            new LockOutReport(call).Tell(safe);
            throw new CommandFailedException(
                ExitCode.TooFewNodes,
                "logins_not_ended",
                "your older logins have not ended everywhere",
                "run it again when all servers answer"
            )
            {
                Details = [new("logins", LockOutReport.ToJson(safe))],
            };
        }

        call.Reporter.Result(
            new JsonObject { ["logins"] = LockOutReport.ToJson(safe) },
            $"your older logins have ended at {LockOutReport.Servers(safe, LoginsEnded.Ended)}\n"
        );
        call.Reporter.Step($"next: {TheftReport.CheckAddresses}");
    }
}
