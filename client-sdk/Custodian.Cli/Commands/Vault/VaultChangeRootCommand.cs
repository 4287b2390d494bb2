using System.Security.Cryptography;
using Custodian.Cli.State;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault change-root</c>.</summary>
internal static class VaultChangeRootCommand
{
    private const string Details = """
        For a new private key, or after somebody stole a device of yours. Four steps:
          custody vault change-root new.pem                  from now on both keys open the vault
          custody change-secret --key new.pem                your custodians keep the new key
          custody recover recovered.pem                      check that they give it back
          custody vault change-root --finish recovered.pem   only the key that came back opens the vault

        After a theft, add --stolen to the last step. It also replaces every key in the vault, and ends all permissions. Your contacts need your new
        invitation then.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> key = BareFile.Argument<string>(
            "FILE",
            "the new private key; with --finish, the one that custody recover got back"
        );
        Option<bool> finish = new("--finish") { Description = "the custodians have given the new key back: forget the former one" };
        Option<bool> stolen = new("--stolen") { Description = "with --finish: replace every key, and end all permissions" };
        DocumentedCommand command = new("change-root", "have another private key open your vault", Details) { key, finish, stolen };
        command.RefuseIf(result => result.GetValue(stolen) && !result.GetValue(finish), "--stolen goes with --finish");
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            string path = call.Parsed.GetRequiredValue(key);
            byte[] root = VaultAccess.ReadRoot(path);
            try
            {
                await (
                    call.Parsed.GetValue(finish)
                        ? FinishAsync(call, root, path, call.Parsed.GetValue(stolen), cancellation)
                        : BeginAsync(call, root, path, cancellation)
                );
            }
            finally
            {
                CryptographicOperations.ZeroMemory(root);
            }
        });
        return command;
    }

    private static async Task BeginAsync(VaultCall call, byte[] root, string path, CancellationToken cancellation)
    {
        await call.Client.ChangeRootAsync(root, cancellation);
        if (Saved(call) is { } saved)
        {
            // If this fails, the same command can be run again.
            (saved with { NewRootPath = Path.GetFullPath(path), FormerRootPath = saved.RootPath }).Write(
                StateFolder.Required(call.Environment)
            );
        }

        call.Reporter.Result(
            new JsonObject { ["finished"] = false },
            $"both private keys open your vault now\nnext: custody change-secret --key {path}, and then custody recover recovered.pem\n"
        );
    }

    private static async Task FinishAsync(VaultCall call, byte[] recovered, string path, bool isStolen, CancellationToken cancellation)
    {
        bool isFormer = await call.Client.IsFormerRootAsync(recovered, cancellation);
        RefuseOwnFile(call, path, isFormer);
        if (isFormer && isStolen)
        {
            throw new CommandFailedException(
                ExitCode.Conflict,
                "former_key",
                $"{path} is the key from before the theft, which the thief may have; nothing was changed",
                "your custodians still keep it: run custody change-secret --key with the new key's file, and custody recover again"
            );
        }

        // The file opens the vault already. If one of the next steps fails, the same command goes on with it.
        KeepPlace(call, path);
        await call.Client.SettleRootAsync(recovered, cancellation);
        if (isStolen)
        {
            await call.Client.ReplaceKeysAsync(cancellation);
        }

        if (Saved(call) is { NewRootPath: not null } saved)
        {
            Save(call, path, saved with { NewRootPath = null, FormerRootPath = null });
        }

        call.Reporter.Result(
            new JsonObject { ["finished"] = true, ["taken_back"] = isFormer },
            (
                isFormer
                    ? "the change is taken back: only your former private key opens your vault\n"
                    : "only this private key opens your vault now\n"
            ) + (isStolen ? "all permissions are ended; custody vault contact shows your new invitation for your contacts\n" : "")
        );
    }

    /// <summary>The vault that this device has saved; null if the command names another one.</summary>
    private static SavedVault? Saved(VaultCall call) =>
        call.Parsed.GetResult(VaultAccess.VaultName) is null ? SavedVault.Find(call.Environment) : null;

    /// <summary>
    /// Refuses the files that this device had before: the new key and the former one. Only a file that came back shows which key the
    /// custodians keep. With the other one, the vault could be lost with this device.
    /// </summary>
    private static void RefuseOwnFile(VaultCall call, string path, bool isFormer)
    {
        // A recovery may have written the new key over the former one's file.
        string? own = isFormer ? Saved(call)?.FormerRootPath : Saved(call)?.NewRootPath;
        bool isOwn = own is not null && FileIdentity.Of(own) is { } file && file == FileIdentity.Of(path);
        if (isOwn && SavedSetup.Find(call.Environment) is not null)
        {
            throw CommandFailedException.Usage(
                $"{path} was on this device before, so it does not show what your custodians keep",
                "run custody recover with the name of a new file, and name that file here; if you keep the key without custodians, name another "
                    + "copy of it"
            );
        }
    }

    /// <summary>The saved setup of the vault names the file of the former key, which will open nothing any more.</summary>
    private static void KeepPlace(VaultCall call, string path)
    {
        if (call.Parsed.GetResult(VaultAccess.RootName) is null && Saved(call) is { RootPath: not null } saved)
        {
            string full = Path.GetFullPath(path);
            if (Save(call, path, saved with { RootPath = full }))
            {
                call.Reporter.Step($"this device opens your vault with {full} from now on: leave the file there");
            }
        }
    }

    /// <summary>Returns false if it fails. After a theft, the change must not wait for this.</summary>
    private static bool Save(VaultCall call, string path, SavedVault vault)
    {
        try
        {
            vault.Write(StateFolder.Required(call.Environment));
            return true;
        }
        catch (CommandFailedException failure)
        {
            call.Reporter.Warn(
                $"this device still names your former key: {failure.Message}",
                $"add --root {Path.GetFullPath(path)} to each command"
            );
            return false;
        }
    }
}
