using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Folders;

/// <summary>The result of a command that has edited folders, names or the trash.</summary>
internal static class FolderEditReport
{
    /// <summary>Applies edits. It fails if another device has just changed an item or a folder that they name.</summary>
    internal static async Task<FolderReport> EditAsync(VaultCommandContext call, FolderEdit[] edits, CancellationToken cancellation)
    {
        FolderReport report = await call.Folders.EditAsync(edits, cancellation);
        return report is { SkippedItems: [], SkippedFolders: [] }
            ? report
            : throw new CommandFailedException(
                ExitCode.Conflict,
                "outdated",
                $"another device has just changed what you named, so only {Wording.Count(report.Changes.Count, "item")} changed",
                "custody vault list shows what is there now"
            );
    }

    /// <param name="ids">The items that the command has changed.</param>
    /// <param name="says">The rest of a line that begins with an item's name.</param>
    /// <param name="end">The last lines.</param>
    internal static void Write(VaultCommandContext call, IEnumerable<AttributeId> ids, Func<VaultItem, string> says, string end = "")
    {
        VaultItem[] items = [.. call.ListWithTrash().IntersectBy(ids, item => item.Id)];
        call.Reporter.Result(
            new JsonObject { ["items"] = VaultReport.List(items, VaultReport.ToJson) },
            string.Concat(items.Select(item => $"{Wording.Line(item.Card.Name)} {says(item)}\n")) + end
        );
    }
}
