using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault change-root</c>.</summary>
internal static class VaultChangeRootCommand
{
    private const string Details = """
        After a theft, run custody stolen instead: it does all of this. For another private key, there are four steps:
          custody vault change-root new.pem                  from now on both keys open the vault
          custody change-secret --key new.pem                your custodians keep the new key
          custody recover recovered.pem                      check that they give it back
          custody vault change-root --finish recovered.pem   only the key that came back opens the vault

        The last step is refused unless your custodians are known to keep that key. If you keep the root yourself, add --own-root to it.

        With --stolen, the last step also replaces every key in the vault, and ends all permissions. Your contacts need your new invitation then.
        It does the same without --stolen if it finishes a move that the app began. If a service keeps your key, only the app can change it.
        """;

    private const string Confirm =
        "the thief may have changed your contacts: before you share, add each one's invitation again\n"
        + "the thief may have read every item: change every password and key that is stored in your vault\n";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> key = FileArgument.Argument<string>(
            "FILE",
            "the new private key; with --finish, the one that custody recover got back"
        );
        Option<bool> finish = new("--finish") { Description = "the custodians have given the new key back: forget the former one" };
        Option<bool> stolen = new("--stolen") { Description = "with --finish: replace every key, and end all permissions" };
        Option<bool> ownRoot = NewRoot.OwnRootOption();
        DocumentedCommand command = new("change-root", "have another private key open your vault", Details)
        {
            key,
            finish,
            stolen,
            ownRoot,
        };
        command.RefuseIf(result => result.GetValue(stolen) && !result.GetValue(finish), "--stolen goes with --finish");
        command.RefuseIf(result => result.GetValue(ownRoot) && !result.GetValue(finish), "--own-root goes with --finish");
        VaultAccess access = new();
        VaultCommandRunner.Attach(command, environment, access, async (call, cancellation) =>
        {
            using var root = VaultRoot.Read(call.Parsed.GetRequiredValue(key));
            if (call.Client.IsKeyHeldByPlatform || root.IsOfService)
            {
                throw ServiceOpening.OnlyInTheApp();
            }

            await WarnOfSheetsAsync(call, access, root, cancellation);
            await (
                call.Parsed.GetValue(finish)
                    ? FinishAsync(call, access, root, call.Parsed.GetValue(stolen), call.Parsed.GetValue(ownRoot), cancellation)
                    : BeginAsync(call, root, cancellation)
            );
        });
        return command;
    }

    /// <summary>
    /// Warns of recovery sheets that do not hold the new root. They will no longer open the vault, and deleting them needs the former key.
    /// </summary>
    private static async Task WarnOfSheetsAsync(
        VaultCommandContext call,
        VaultAccess access,
        VaultRoot root,
        CancellationToken cancellation
    )
    {
        SheetOverview? overview = await access.Custody(call.Caller).SheetsAsync(root, cancellation);
        if (SheetReport.Live(overview).Where(sheet => sheet.HoldsKey != true).ToArray() is { Length: > 0 } sheets)
        {
            call.Reporter.Warn(
                $"after the last step, your {SheetReport.Names(sheets)} cannot open your vault, but can still give the former key",
                "run custody sheet delete NUMBER --key FILE with the former key, and then make a new sheet"
            );
        }
    }

    private static async Task BeginAsync(VaultCommandContext call, VaultRoot root, CancellationToken cancellation)
    {
        call.Caller.Object(NewRoot.OfContent(root));
        await call.Client.ChangeRootAsync(root.Bytes, cancellation);
        if (BareRoot.Is(root.Bytes))
        {
            BareRoot.Warn(call.Reporter);
        }

        call.Reporter.Result(
            new JsonObject { ["finished"] = false },
            $"both private keys open your vault now\nnext: custody change-secret --key {Wording.Argument(root.Name)}\n"
                + "then: custody recover recovered.pem\n"
        );
    }

    private static async Task FinishAsync(
        VaultCommandContext call,
        VaultAccess access,
        VaultRoot root,
        bool isStolen,
        bool isOwn,
        CancellationToken cancellation
    )
    {
        bool isFormer = await call.Client.IsFormerRootAsync(root.Bytes, cancellation);
        if (isFormer && isStolen)
        {
            throw StolenKey(root.Name);
        }

        if (call.Client.IsFromBeforeNewKey && root.IsMadeForOwner)
        {
            call.Caller.Object(await access.Custody(call.Caller).OfAbandonedFileAsync(root, cancellation));
        }

        call.Caller.Object(isOwn ? [] : await access.Custody(call.Caller).OfLastRootAsync(root, cancellation));

        // The device saves the file's path before the vault drops the other root. The file already opens the vault, so the command can be
        // repeated if a later step fails.
        SaveRootPath(call, root);
        await call.Client.SettleRootAsync(root.Bytes, cancellation);
        Remember(call, access.Vault(call.Caller).Place.Id, root, isOwn);
        bool isReplacing = isStolen || call.Client.HasFormerKeys;
        if (isReplacing)
        {
            await ReplaceKeysAsync(call, cancellation);
        }

        ReportFinished(call, isFormer, isReplacing);
    }

    private static async Task ReplaceKeysAsync(VaultCommandContext call, CancellationToken cancellation)
    {
        try
        {
            await call.Client.ReplaceKeysAsync(cancellation);
        }
        catch (Exception failure) when (failure is VaultException or OperationCanceledException)
        {
            call.Reporter.Warn(
                "only half is done: the former private key no longer opens your vault, but the keys and permissions in it may be unchanged",
                "run the same command again; until it succeeds, a thief who has opened your vault can still use its keys"
            );
            throw;
        }
    }

    private static CommandFailedException StolenKey(string path) =>
        new(
            ExitCode.Conflict,
            "former_key",
            $"{path} is the key from before the theft, which the thief may have; nothing was changed",
            "your custodians still keep it: run custody change-secret --key with the new key's file, and custody recover again"
        );

    /// <summary>Remembers whether the custodians or the person keep the vault's root key from now on.</summary>
    private static void Remember(VaultCommandContext call, VaultId vault, VaultRoot root, bool isOwn)
    {
        var watch = RootWatch.OfLastUser(call.Environment);
        if (isOwn)
        {
            watch.Forget(vault);
        }

        watch.NoteRoot(vault, root.Bytes, isOnlyOne: KnownVault.Find(call.Environment, vault)?.Stores.Length == 1);
        if (Saved(call) is { } saved)
        {
            Save(call, root.Name, saved with { IsOwnRoot = isOwn });
        }
    }

    private static void ReportFinished(VaultCommandContext call, bool isFormer, bool isStolen) =>
        call.Reporter.Result(
            new JsonObject { ["finished"] = true, ["taken_back"] = isFormer },
            (
                isFormer
                    ? "the change is taken back: only your former private key opens your vault\n"
                    : "only this private key opens your vault now\n"
                        + "next: custody vault backup FILE, because your earlier backups may open only with the former key\n"
            ) + (isStolen ? "all permissions are ended; custody vault contact shows your new invitation for your contacts\n" + Confirm : "")
        );

    /// <summary>The vault that this device has saved; null if the command names another one.</summary>
    private static SavedVault? Saved(VaultCommandContext call) =>
        call.Parsed.GetResult(VaultAccess.VaultName) is null ? SavedVault.Find(call.Environment) : null;

    /// <summary>
    /// Points the device's saved vault settings to this root's file, because the file of the other root will no longer open the vault.
    /// </summary>
    private static void SaveRootPath(VaultCommandContext call, VaultRoot root)
    {
        if (call.Parsed.GetResult(VaultAccess.RootName) is not null || Saved(call) is not { RootPath: not null } saved)
        {
            return;
        }

        SavedVault next = saved.WithRoot(root.Name, root.Bytes);
        bool isSaved = Save(call, root.Name, next);
        if (next.RootPath is null)
        {
            NewRoot.WarnNotRemembered(call.Reporter, root.Name);
        }
        else if (isSaved)
        {
            call.Reporter.Step($"this device opens your vault with {next.RootPath} from now on: leave the file there");
        }
    }

    /// <summary>
    /// Saves the vault settings. After a failure the command goes on, because it must not delay a change of the root after a theft.
    /// </summary>
    private static bool Save(VaultCommandContext call, string path, SavedVault vault)
    {
        try
        {
            vault.Write(StateFolder.Required(call.Environment));
            return true;
        }
        catch (CommandFailedException failure)
        {
            call.Reporter.LeaveUndone(
                $"this device still names your former key: {failure.Message}",
                $"add --root {Wording.Argument(Path.GetFullPath(path))} to each command"
            );
            return false;
        }
    }
}
