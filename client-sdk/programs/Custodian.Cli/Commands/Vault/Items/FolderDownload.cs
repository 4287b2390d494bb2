using Custodian.Cli.Commands.Vault.Account;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault get</c> with a folder, which it writes under plain names (export.md, section 6).</summary>
internal static class FolderDownload
{
    /// <summary>Whether a name means a folder. An item of that name comes first, unless the name ends with a slash.</summary>
    internal static bool IsMeant(VaultCommandContext call, string typed) =>
        ItemNames.Match(call.ListWithTrash(), typed).Length == 0
        && (typed == "/" || call.Folders.ListFolders().Any(path => VaultCommandContext.IsName(path, ItemNames.Folder(typed))));

    internal static async Task RunAsync(
        VaultCommandContext call,
        string typed,
        string? output,
        uint? version,
        CancellationToken cancellation
    )
    {
        if (output is null or KeyOutput.StandardOutput || version is not null)
        {
            throw CommandFailedException.Usage(
                $"{Wording.Line(typed)} is a folder",
                "add --out with a new folder, and no --version; or name one item"
            );
        }

        string path = Path.GetFullPath(output);
        VaultExportCommand.RequireEmpty(path);
        PrivateFolder.Create(path);
        try
        {
            await call.Client.ExportPlainFolderAsync(
                typed == "/" ? "" : call.FindFolder(typed),
                path,
                new TransferProgress(call.Reporter),
                cancellation
            );
        }
        catch (VaultException missing) when (missing.IsPartial)
        {
            call.Reporter.LeaveUndone(Failures.Of(missing).Message, "MISSING.txt in the folder names all that is missing");
        }
        catch (Exception stopped)
            when (stopped is VaultException or IOException or UnauthorizedAccessException or OperationCanceledException)
        {
            call.Reporter.Warn($"{path} is unfinished, and not encrypted", "delete it before you try again");
            throw stopped is (IOException or UnauthorizedAccessException) and not TemporaryFileException
                ? PrivateFile.Unwritable(path, stopped)
                : Failures.Of(stopped);
        }

        call.Reporter.Result(
            new JsonObject { ["out"] = path },
            $"the newest versions are in {output}, not encrypted, and without the trash\n"
        );
    }
}
