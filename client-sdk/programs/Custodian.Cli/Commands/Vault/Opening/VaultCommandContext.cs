using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>The parts that every command of a vault uses.</summary>
/// <param name="Environment">Input, output and clock.</param>
/// <param name="Reporter">How the command speaks.</param>
/// <param name="Client">The user's account at the vault.</param>
/// <param name="Folders">Its folders, names and trash.</param>
internal sealed record VaultCommandContext(
    ParseResult Parsed,
    CommandEnvironment Environment,
    Reporter Reporter,
    VaultClient Client,
    VaultFolders Folders
)
{
    /// <summary>The person or script that runs the command.</summary>
    internal Caller Caller => new(Parsed, Environment, Reporter);

    /// <summary>The items outside the trash, under the names that the user gave them.</summary>
    internal IReadOnlyList<VaultItem> List() => Folders.List();

    internal IReadOnlyList<VaultItem> ListWithTrash() => [.. Folders.List(), .. Folders.ListTrash()];

    /// <summary>The newest version of the item that a person means.</summary>
    /// <param name="name">Its path, name or id: see <see cref="ItemNames.Match"/>.</param>
    /// <param name="orInTrash">Whether an item in the trash will do.</param>
    /// <exception cref="CommandFailedException">There is none, or there are several.</exception>
    internal VaultItem Find(string name, bool orInTrash = false)
    {
        VaultItem[] found = ItemNames.Match(ListWithTrash(), name);
        if (!orInTrash && !found.Any(item => item.Id.ToString() == name))
        {
            RequireFolders();
        }

        return !orInTrash && found.Length > 0 && found.All(item => item.Trashed is not null)
            ? throw NotFound($"{name} is in the trash", "custody vault trash --undo NAME takes it out")
            : OnlyOne(found, name) ?? throw NothingCalled(name);
    }

    /// <summary>Without the index, every item seems to be live and at the top, so a name could lead to another secret.</summary>
    /// <exception cref="CommandFailedException">The index cannot be read.</exception>
    internal void RequireFolders() => Caller.Object(Folders.State == FoldersState.Ready ? [] : [Objections.FoldersUnreadable]);

    /// <summary>
    /// As <see cref="Find"/>, for a deletion. It prefers no item to its namesakes: a command that is repeated would delete the next one.
    /// </summary>
    internal VaultItem FindToDelete(string name) =>
        OnlyOne([.. ListWithTrash().Where(item => ItemNames.Match([item], name).Length > 0)], name) ?? throw NothingCalled(name);

    /// <summary>The same for an item in the trash. The result is the item as it would be outside the trash.</summary>
    internal VaultItem FindInTrash(string name) =>
        OnlyOne(ItemNames.Match([.. Folders.ListTrash().Select(item => item with { Trashed = null })], name), name)
        ?? throw NotFound($"there is nothing called {name} in the trash", "custody vault list --trash shows what is there");

    /// <summary>The path of the folder that a person means.</summary>
    /// <exception cref="CommandFailedException">There is none.</exception>
    internal string FindFolder(string typed) =>
        Folders.ListFolders().FirstOrDefault(path => IsName(path, ItemNames.Folder(typed)))
        ?? throw NotFound($"there is no folder called {typed} in your vault", "custody vault list shows the folders");

    /// <summary>
    /// The item under the name on its card, for a consent. A reader keeps the consent, and must not learn a name from the index. This warns
    /// if the names differ, because the user may have forgotten the former one.
    /// </summary>
    internal VaultItem AsReaderSees(VaultItem item)
    {
        VaultItem stored = Client.List().First(listed => listed.Id == item.Id);
        if (stored.Card.Name != item.Card.Name)
        {
            Reporter.Warn(
                $"a reader of {Wording.Line(item.Card.Name)} sees its former name, {Wording.Line(stored.Card.Name)}",
                "to avoid that, first store it again under its new name with custody vault put"
            );
        }

        return stored;
    }

    /// <summary>Distinguishes an item from others of its name.</summary>
    internal static string Describe(VaultItem item) =>
        $"{item.Id} (/{Wording.Line(ItemNames.PathOf(item))}, {VaultWording.Size(item.Size)}, {Wording.Time(item.Changed)}"
        + (item.Trashed is null ? ")" : ", in the trash)");

    /// <summary>The user's contacts, as they are now.</summary>
    internal ContactNames ReadContacts() => new(Client.Contacts);

    /// <summary>Claims the place of a result. A file that the command reads is refused, also with <c>--force</c>.</summary>
    /// <param name="use">The option that names it.</param>
    /// <param name="overwrite">Whether a file of that name may be replaced.</param>
    /// <param name="forEverybody">Whether other users may read it.</param>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal PrivateFile Claim(string use, string path, bool overwrite, bool forEverybody = false)
    {
        DistinctFiles.Require([new NamedFile(use, path)], [.. Environment.Redirected, .. VaultAccess.Inputs(Parsed, Environment)]);
        return PrivateFile.Claim(path, overwrite, forEverybody);
    }

    /// <summary>
    /// Whether a person means this name. Letter case and blanks at the ends do not count, nor how a system writes an umlaut.
    /// </summary>
    internal static bool IsName(string name, string typed) => string.Equals(Plain(name), Plain(typed), StringComparison.OrdinalIgnoreCase);

    /// <summary>A name as it is stored: macOS writes ü as two characters, and other systems as one.</summary>
    /// <remarks>The runtime cannot normalise U+FFFE, which an imported name may have.</remarks>
    internal static string Plain(string name) =>
        string.Join('\uFFFE', name.Trim().Split('\uFFFE').Select(part => part.Normalize(NormalizationForm.FormC)));

    /// <summary>The failure for a name that could mean several things.</summary>
    internal static CommandFailedException Unclear(string message, string hint) =>
        new(ExitCode.NameUnclear, Objections.NameUnclear.Name, message, hint);

    private static VaultItem? OnlyOne(VaultItem[] found, string name) =>
        found switch
        {
            [] => null,
            [var one] => one,
            _ => throw Unclear(
                $"{found.Length} items are called {name}",
                $"use the id, or a path that only one has: {string.Join(", ", found.Select(Describe))}"
            ),
        };

    private static CommandFailedException NothingCalled(string name) =>
        NotFound($"there is nothing called {name} in your vault", "custody vault list shows what is there");

    private static CommandFailedException NotFound(string message, string hint) => new(ExitCode.NoRecord, "not_found", message, hint);
}
