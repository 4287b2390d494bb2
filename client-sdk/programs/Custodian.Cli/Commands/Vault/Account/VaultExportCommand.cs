using Custodian.Cli.Commands.Vault.Items;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault export</c>.</summary>
internal static class VaultExportCommand
{
    private const string Details = """
        Writes everything that is in your vault, with its folders and the trash, your consents and those that you got from others, their receipts,
        and your history. If something cannot be read, it writes the rest, and then says what is missing. Anybody who gets the folder can read it,
        without this program. custody vault import stores it in a vault again. For an encrypted copy, use custody vault backup.

        With --json, a failure has rest_is_written if the folder has everything except what the message names. With --from, the result
        has backup_time.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> folder = FileArgument.Argument<string>("FOLDER", "a new or empty folder");
        Option<string> from = new("--from")
        {
            Description = "unpack this file from custody vault backup; that needs your key, but not the vault's server",
            HelpName = "FILE",
        };
        DocumentedCommand command = new("export", "write everything into a folder, not encrypted", Details) { folder, from };
        VaultAccess access = new();
        access.AddTo(command);
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            Caller caller = new(parsed, environment, reporter);
            string path = NewFolder(parsed.GetRequiredValue(folder));
            JsonObject result = new() { ["folder"] = path };
            if (parsed.GetValue(from) is { } file)
            {
                result["backup_time"] = await UnpackAsync(caller, access, file, path, cancellation);
            }
            else
            {
                await VaultCommandRunner.RunAsync(
                    caller,
                    access,
                    root: null,
                    (call, stop) => WriteAsync(call.Client, reporter, path, stop),
                    cancellation
                );
            }

            reporter.Result(result, $"everything is in {path}; it is not encrypted, so keep it where only you can read it\n");
        });
        return command;
    }

    /// <exception cref="CommandFailedException">Something is there.</exception>
    internal static void RequireEmpty(string path)
    {
        if (File.Exists(path) || (Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any()))
        {
            throw new CommandFailedException(ExitCode.Output, "output", $"{path} is not empty", "name a new folder");
        }
    }

    /// <summary>Makes the folder, and writes everything into it.</summary>
    /// <exception cref="CommandFailedException">Something is missing.</exception>
    internal static Task WriteAsync(VaultClient client, Reporter reporter, string path, CancellationToken cancellation) =>
        WriteAsync(path, () => client.ExportAsync(path, new TransferProgress(reporter), cancellation));

    /// <exception cref="CommandFailedException">It is no new or empty folder.</exception>
    private static string NewFolder(string typed)
    {
        if (typed == KeyOutput.StandardOutput)
        {
            throw CommandFailedException.Usage(
                "an export is a folder, so it cannot go to standard output",
                "custody vault backup - writes everything there, encrypted"
            );
        }

        string path = Path.GetFullPath(typed);
        RequireEmpty(path);
        return path;
    }

    /// <returns>The time of the backup.</returns>
    private static async Task<DateTime> UnpackAsync(
        Caller caller,
        VaultAccess access,
        string file,
        string path,
        CancellationToken cancellation
    )
    {
        if (!BackupInput.IsBackup(file))
        {
            throw new CommandFailedException(
                ExitCode.Usage,
                "backup_refused",
                $"{Wording.Line(file)} is no backup of a vault",
                "name a file from custody vault backup, as it was written"
            );
        }

        using VaultRoot root = await RootAsync(caller, access, cancellation);
        using EncryptedBackup backup = await BackupInput.OpenAsync(caller.Reporter, file, root, cancellation);
        await WriteAsync(path, () => backup.ExportAsync(path, cancellation));
        return backup.Time.UtcDateTime;
    }

    /// <summary>After a disaster, the setup, the login or the custodians may be gone too.</summary>
    private static async Task<VaultRoot> RootAsync(Caller caller, VaultAccess access, CancellationToken cancellation)
    {
        const string WithFile = "if you have your key as a file, --root FILE needs no setup and no server";
        try
        {
            return await access.RootAsync(caller, cancellation);
        }
        catch (Exception error) when (caller.Parsed.GetResult(VaultAccess.RootName) is null)
        {
            CommandFailedException failure = Failures.Of(error);
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                failure.Message,
                failure.Hint is { } hint ? $"{hint}; {WithFile}" : WithFile
            )
            {
                Nodes = failure.Nodes,
                Details = failure.Details,
            };
        }
    }

    private static async Task WriteAsync(string path, Func<Task> export)
    {
        PrivateFolder.Create(path);
        try
        {
            await export();
        }
        catch (VaultException missing) when (missing.IsPartial)
        {
            throw Incomplete(missing, path);
        }
        catch (Exception stopped)
            when (stopped
                    is VaultException
                        or IOException
                        or UnauthorizedAccessException
                        or OperationCanceledException
                        or CommandFailedException
            )
        {
            throw Unfinished(stopped, path);
        }
    }

    private static CommandFailedException Incomplete(VaultException missing, string path)
    {
        CommandFailedException failure = Failures.Of(missing);
        string next =
            $"the rest is in {path}, which is not encrypted; list.json there names all that is missing. Do not delete your vault, and "
            + "send this message to the makers of the app";
        return new CommandFailedException(failure.ExitCode, failure.Code, failure.Message, next)
        {
            Details = [new("folder", path), new("rest_is_written", true)],
        };
    }

    /// <summary>The person may delete the vault after an export. So they must not take this folder for a whole one.</summary>
    private static CommandFailedException Unfinished(Exception stopped, string path)
    {
        CommandFailedException failure = stopped is (IOException or UnauthorizedAccessException) and not TemporaryFileException
            ? PrivateFile.Unwritable(path, stopped)
            : Failures.Of(stopped);
        string delete = $"first delete {path}, which is not encrypted";
        return new CommandFailedException(
            failure.ExitCode,
            failure.Code,
            $"the export is unfinished: {failure.Message}",
            $"{delete}; then {failure.Hint ?? "run the same command again"}"
        );
    }
}
