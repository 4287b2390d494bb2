using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>How a person names items and folders.</summary>
internal static class ItemNames
{
    /// <summary>The name with its folder, as a list shows it.</summary>
    internal static string PathOf(VaultItem item) => item.Folder.Length == 0 ? item.Card.Name : $"{item.Folder}/{item.Card.Name}";

    internal static string Where(VaultItem item) => item.Folder.Length == 0 ? "at the top" : $"in {Wording.Line(item.Folder)}";

    /// <summary>
    /// The path of a folder as it is stored. Blanks around its names do not count, nor slashes at its ends. Empty for the top.
    /// </summary>
    internal static string Folder(string typed) =>
        string.Join('/', typed.Split('/').Select(VaultCommandContext.Plain).Where(name => name.Length > 0));

    /// <summary>The items that have this id or this path. If none has, those that have this name in any folder.</summary>
    internal static VaultItem[] Match(IReadOnlyList<VaultItem> items, string typed) =>
        items.Where(item => item.Id.ToString() == typed || VaultCommandContext.IsName(PathOf(item), typed)).ToArray() is [_, ..] exact
            ? exact
            : [.. items.Where(item => VaultCommandContext.IsName(item.Card.Name, typed))];
}
