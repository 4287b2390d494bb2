using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Folders;

/// <summary>The result of a command that has edited folders, names or the trash.</summary>
internal static class FolderEditReport
{
    /// <summary>Applies edits. It fails if another device has just changed an item or a folder that they name.</summary>
    /// <param name="arriving">The items that get another path or leave the trash, as they will be. It fails if such a path is taken.</param>
    internal static async Task<FolderReport> EditAsync(
        VaultCommandContext call,
        FolderEdit[] edits,
        VaultItem[] arriving,
        CancellationToken cancellation
    )
    {
        if (ItemNames.FindTwin(call.List(), arriving) is { } twin)
        {
            throw new CommandFailedException(
                ExitCode.Conflict,
                "name_taken",
                $"nothing was changed: two items would have the path {Wording.Line(ItemNames.PathOf(twin))}",
                "choose another name or folder, or first give the other item another name with custody vault rename"
            );
        }

        FolderReport report = await EditUniquelyAsync(call, edits, [], cancellation);
        return report is { SkippedItems: [], SkippedFolders: [] }
            ? report
            : throw new CommandFailedException(
                ExitCode.Conflict,
                "outdated",
                $"another device has just changed what you named, so only {Wording.Count(report.Changes.Count, "item")} changed",
                "custody vault list shows what is there now"
            );
    }

    /// <summary>Applies edits, and gives a number to each changed or new item whose name another device has just taken.</summary>
    internal static async Task<FolderReport> EditUniquelyAsync(
        VaultCommandContext call,
        IEnumerable<FolderEdit> edits,
        IEnumerable<AttributeId> stored,
        CancellationToken cancellation
    )
    {
        FolderReport report = await call.Folders.EditAsync([.. edits, FolderEdit.MakeUnique(stored)], cancellation);
        foreach (string name in report.Numbered)
        {
            call.Reporter.LeaveUndone(
                $"another item has taken the name meanwhile, so this one is called {Wording.Line(name)}",
                "check which of the two you need; custody vault rename changes a name"
            );
        }

        return report;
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
