using Custodian.Cli.Commands.Vault.Items;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault import</c>.</summary>
internal static class VaultImportCommand
{
    private const string Details = """
        Stores the files and facts of a backup or an export, with their versions, folders and names. It checks all of it first, and begins a vault
        if you have none. It replaces nothing, and leaves out what your vault has already. So if it is interrupted, run it again. Contacts and
        permissions are not imported.

        It skips a file that was added to the export, or whose size has changed. It gives a number to an item whose name is taken. In
        both cases it exits with 11. With --json, the result has the
        numbers stored and known; skipped, with name and why for each; and numbered, the new paths of items whose names were taken. A damaged
        or unsafe export fails with export_refused, a damaged backup with backup_refused, and nothing is stored.
        """;

    private const int MostWarnings = 20;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> export = FileArgument.Argument<string>(
            "EXPORT",
            "the file from custody vault backup, the folder from custody vault export, or the zip from the app"
        );
        DocumentedCommand command = new("import", "store all that a backup or an export has", Details) { export };
        VaultAccess access = new() { MayBegin = _ => true };
        access.AddTo(command);
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            (Caller caller, string path) = (new(parsed, environment, reporter), parsed.GetRequiredValue(export));

            // A backup is opened first, so that no vault is begun under a key that does not open it.
            using VaultRoot? root = BackupInput.IsBackup(path) ? await access.RootAsync(caller, cancellation) : null;
            using EncryptedBackup? backup = root is null ? null : await BackupInput.OpenAsync(reporter, path, root, cancellation);
            await VaultCommandRunner.RunAsync(caller, access, root, (call, stop) => RunAsync(call, path, backup, stop), cancellation);
        });
        return command;
    }

    private static async Task RunAsync(VaultCommandContext call, string path, EncryptedBackup? backup, CancellationToken cancellation)
    {
        IReadOnlyList<VaultItem> before = call.List();
        VaultImport done = await ImportAsync(call, path, backup, cancellation);
        await call.Folders.RefreshAsync(cancellation);
        HashSet<string> names = [.. done.Numbered];
        string[] numbered = [.. call.List().Except(before).Where(item => names.Contains(item.Card.Name)).Select(ItemNames.PathOf)];
        Warn(call.Reporter, done, numbered);
        call.Reporter.Result(
            new JsonObject
            {
                ["stored"] = done.Stored,
                ["known"] = done.Known,
                ["numbered"] = new JsonArray([.. numbered.Select(name => JsonValue.Create(name))]),
                ["skipped"] = VaultReport.List(done.Skipped, left =>
                    new() { ["name"] = left.Name, ["why"] = NodeReport.Name(left.Reason) }
                ),
            },
            $"imported {Wording.Count(done.Stored, "item")}{(done.Known == 0 ? "" : $"; your vault had {done.Known} already")}\n"
        );
    }

    private static async Task<VaultImport> ImportAsync(
        VaultCommandContext call,
        string path,
        EncryptedBackup? backup,
        CancellationToken cancellation
    )
    {
        if (backup is { IsUnderFormerKey: true } && call.Client.List().Count > 0)
        {
            await call.Caller.ObjectAsync([Objections.FormerKeyBackup], cancellation);
        }

        const string Again = "run the same command again: it stores only what is still missing";
        try
        {
            TransferProgress progress = new(call.Reporter);
            return backup is null
                ? await call.Client.ImportAsync(path, progress, cancellation)
                : await call.Client.ImportBackupAsync(backup, progress, cancellation);
        }
        catch (Exception error) when (error is (IOException or UnauthorizedAccessException) and not TemporaryFileException)
        {
            throw CommandFailedException.Unreadable(Wording.Line(path), error);
        }
        catch (Exception broken)
            when (broken
                    is OperationCanceledException
                        or VaultException { IsTransient: true }
                        or VaultException { Failure: VaultFailure.Outdated }
            )
        {
            CommandFailedException failure = Failures.Of(broken);
            throw new CommandFailedException(failure.ExitCode, failure.Code, $"the import is unfinished: {failure.Message}", Again);
        }
    }

    private static void Warn(Reporter reporter, VaultImport done, string[] numbered)
    {
        foreach (SkippedImport left in done.Skipped.Take(MostWarnings))
        {
            reporter.LeaveUndone($"not imported: {Wording.Line(left.Name)}: {Why(left.Reason)}");
        }

        if (done.Skipped.Count > MostWarnings)
        {
            reporter.Warn($"{done.Skipped.Count - MostWarnings} more were not imported", "with --json, the same command names all");
        }

        foreach (string name in numbered.Take(MostWarnings))
        {
            reporter.LeaveUndone(
                $"a name was taken in its folder, so the imported item is now {Wording.Line(name)}",
                "check which of the two you need; custody vault rename changes a name"
            );
        }

        if (!done.IsFiled)
        {
            reporter.LeaveUndone("your vault cannot take folders now, so everything lies at the top, also what was in the trash");
        }
    }

    private static string Why(ImportSkip reason) =>
        reason switch
        {
            ImportSkip.Absent => "the file is not in the export",
            ImportSkip.Changed => "the file was changed after the export; custody vault put stores it",
            ImportSkip.Unlisted => "the export's list does not name it; custody vault put stores it",
            ImportSkip.TooLarge => "it is larger than the vault allows",
            _ => "it could not be read when the export was made",
        };
}
