using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Folders;

/// <summary><c>custody vault rename</c>.</summary>
internal static class VaultRenameCommand
{
    private const string Details = """
        Nothing is uploaded, and contacts can read the same as before. They see the former name until you store and share a new version.
        A NEW_NAME with a slash is a whole path, so the item moves too. A path that is taken is refused.

        With --folder it renames or moves a folder. If a folder has the new path already, the two become one, unless a name is in both:
          custody vault rename --folder Taxes/2025 Archive/Taxes/2025
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> name = FileArgument.Argument<string>("NAME", "what you stored, by its name");
        Argument<string> next = FileArgument.Argument<string>("NEW_NAME", "its new name");
        Option<bool> folder = new("--folder") { Description = "both names are the whole paths of folders" };
        DocumentedCommand command = new("rename", "give an item or a folder another name", Details) { name, next, folder };
        VaultCommandRunner.Attach(command, environment, (call, cancellation) =>
            call.Parsed.GetValue(folder)
                ? RenameFolderAsync(call, call.Parsed.GetRequiredValue(name), call.Parsed.GetRequiredValue(next), cancellation)
                : RenameAsync(call, call.Parsed.GetRequiredValue(name), call.Parsed.GetRequiredValue(next), cancellation)
        );
        return command;
    }

    private static async Task RenameAsync(VaultCommandContext call, string former, string typed, CancellationToken cancellation)
    {
        VaultItem item = call.Find(former);
        (string folder, string name) = ItemNames.Split(typed);
        bool isMoved = typed.Contains('/', StringComparison.Ordinal);
        VaultItem renamed = item with { Folder = isMoved ? folder : item.Folder, Card = item.Card with { Name = name } };
        FolderEdit[] move = isMoved ? [FolderEdit.Move([item.Id], folder)] : [];
        await FolderEditReport.EditAsync(call, [.. move, FolderEdit.Rename(item.Id, name)], [renamed], cancellation);
        FolderEditReport.Write(call, [item.Id], now =>
            $"{(isMoved ? $"{ItemNames.Where(now)} " : "")}is the new name of {Wording.Line(item.Card.Name)}"
        );
    }

    private static async Task RenameFolderAsync(VaultCommandContext call, string former, string typed, CancellationToken cancellation)
    {
        (string path, string to) = (call.FindFolder(former), ItemNames.Folder(typed));
        IEnumerable<VaultItem> moved = call.List()
            .Where(item => $"{item.Folder}/".StartsWith($"{path}/", StringComparison.Ordinal))
            .Select(item => item with { Folder = to + item.Folder[path.Length..] });
        await FolderEditReport.EditAsync(call, [FolderEdit.MoveFolder(path, to)], [.. moved], cancellation);
        call.Reporter.Result(new JsonObject { ["folder"] = to }, $"the folder {Wording.Line(path)} is now {Wording.Line(to)}\n");
    }
}
