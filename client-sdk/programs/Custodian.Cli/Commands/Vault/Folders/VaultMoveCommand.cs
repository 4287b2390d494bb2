using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Folders;

/// <summary><c>custody vault move</c>.</summary>
internal static class VaultMoveCommand
{
    private const string Details = """
        Makes the folder if it is missing, and refuses if a name is taken there. Nothing is uploaded, and contacts can read the same as before.
        They see no folder.
          custody vault move Passport "Date of birth" --to Personal/Identity
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string[]> names = FileArgument.Argument<string[]>("NAME", "what you stored, by its name", ArgumentArity.OneOrMore);
        Option<string> to = new("--to")
        {
            Description = "the folder, such as Taxes/2026; / for the top",
            HelpName = "FOLDER",
            Required = true,
        };
        DocumentedCommand command = new("move", "put items into a folder", Details) { names, to };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            string folder = ItemNames.Folder(call.Parsed.GetRequiredValue(to));
            VaultItem[] moved = [.. call.Parsed.GetRequiredValue(names).Select(name => call.Find(name) with { Folder = folder })];
            AttributeId[] ids = [.. moved.Select(item => item.Id)];
            await FolderEditReport.EditAsync(call, [FolderEdit.Move(ids, folder)], moved, cancellation);
            FolderEditReport.Write(call, ids, item => $"is {ItemNames.Where(item)}");
        });
        return command;
    }
}
