using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Cli.Secrets;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Folders;

/// <summary><c>custody vault trash</c>.</summary>
internal static class VaultTrashCommand
{
    private const string Details = """
        Contacts can no longer read what goes into the trash, also if you take it out again. It stays there, and takes room, until you empty the
        trash. custody vault list --trash shows it. --undo refuses if another item has the path by now.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string[]> names = FileArgument.Argument<string[]>("NAME", "what you stored, by its name", ArgumentArity.ZeroOrMore);
        Option<bool> folder = new("--folder") { Description = "NAME is a folder: delete it, and put all that is in it into the trash" };
        Option<bool> undo = new("--undo") { Description = "take NAME out of the trash, into the folder where it lay" };
        Option<bool> empty = new("--empty") { Description = "delete all that is in the trash, for good" };
        Option<bool> yes = new("--yes") { Description = "with --empty: do not ask for confirmation" };
        DocumentedCommand command = new("trash", "put items into the trash, take them out, or empty it", Details)
        {
            names,
            folder,
            undo,
            empty,
            yes,
        };
        command.RefuseIf(
            result => result.GetValue(names) is { Length: > 0 } == result.GetValue(empty),
            "say either what, as in custody vault trash NAME, or --empty; custody vault list --trash shows the trash"
        );
        command.RefuseIf(
            result => new[] { folder, undo, empty }.Count(result.GetValue) > 1,
            "--folder, --undo and --empty exclude each other"
        );
        VaultCommandRunner.Attach(command, environment, (call, cancellation) =>
        {
            string[] named = call.Parsed.GetValue(names) ?? [];
            return call.Parsed.GetValue(empty) ? EmptyAsync(call, call.Parsed.GetValue(yes), cancellation)
                : call.Parsed.GetValue(undo) ? RestoreAsync(call, [.. named.Select(call.FindInTrash)], cancellation)
                : call.Parsed.GetValue(folder) ? TrashFoldersAsync(call, [.. named.Select(call.FindFolder)], cancellation)
                : TrashAsync(call, [FolderEdit.Trash(named.Select(name => call.Find(name).Id))], end: "", cancellation);
        });
        return command;
    }

    private static Task TrashFoldersAsync(VaultCommandContext call, string[] paths, CancellationToken cancellation) =>
        TrashAsync(
            call,
            // A folder goes before the one above it, which would take it along.
            [.. paths.Distinct().OrderByDescending(path => path.Length).Select(FolderEdit.TrashFolder)],
            string.Concat(paths.Select(path => $"the folder {Wording.Line(path)} is deleted\n")),
            cancellation
        );

    private static async Task TrashAsync(VaultCommandContext call, FolderEdit[] edits, string end, CancellationToken cancellation)
    {
        ILookup<AttributeId, string> readers = VaultWithdrawCommand
            .Open(call)
            .ToLookup(share => share.Attribute, share => Wording.Line(share.Reader.Name));
        FolderReport report = await FolderEditReport.EditAsync(call, edits, arriving: [], cancellation);
        FolderEditReport.Write(
            call,
            report.Changes.Select(change => change.After.Id),
            item =>
                "is in the trash"
                + (readers[item.Id].Any() ? $"; {string.Join(", ", readers[item.Id].Distinct())} can no longer read it" : ""),
            $"{end}custody vault trash --undo NAME takes an item out again\n"
        );
    }

    private static async Task RestoreAsync(VaultCommandContext call, VaultItem[] items, CancellationToken cancellation)
    {
        AttributeId[] ids = [.. items.Select(item => item.Id)];
        await FolderEditReport.EditAsync(call, [FolderEdit.Restore(ids)], items, cancellation);
        FolderEditReport.Write(call, ids, item => $"is {ItemNames.Where(item)} again");
    }

    private static async Task EmptyAsync(VaultCommandContext call, bool isConfirmed, CancellationToken cancellation)
    {
        IReadOnlyList<VaultItem> seen = call.Folders.ListTrash();
        if (!isConfirmed && seen.Count > 0)
        {
            string lines = string.Concat(seen.Select(item => $"  {Wording.Line(ItemNames.PathOf(item))}\n"));
            string what = $"{lines}this removes {Wording.Count(seen.Count, "item")} from your vault, for good";
            await TypedConfirmation.RequireAsync(call.Environment, what, "empty", cancellation);
        }

        IReadOnlyList<VaultItem> removed = seen.Count == 0 ? [] : await call.Folders.EmptyTrashAsync(seen, cancellation);
        call.Reporter.Result(
            new JsonObject { ["removed"] = VaultReport.List(removed, VaultReport.ToJson) },
            $"removed {Wording.Count(removed.Count, "item")} from the trash\n"
        );
    }
}
