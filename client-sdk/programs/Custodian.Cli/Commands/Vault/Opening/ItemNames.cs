using System.Text.RegularExpressions;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>The rules by which a name leads to an item. A name is a path, and a slash before it stands for the top.</summary>
internal static partial class ItemNames
{
    /// <summary>The ways to compare names, the strictest first. A vault may hold both <c>API_KEY</c> and <c>api_key</c>.</summary>
    private static readonly Func<string, string>[] Spellings = [path => path.TrimStart('/'), Exact, Loose];

    [GeneratedRegex(@"[\p{Cf}\uFE00-\uFE0F]")]
    private static partial Regex Invisible { get; }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces { get; }

    /// <summary>The name with its folder, as a list shows it.</summary>
    internal static string PathOf(VaultItem item) => Join(item.Folder, item.Card.Name);

    internal static string Join(string folder, string name) => folder.Length == 0 ? name : $"{folder}/{name}";

    internal static string Where(VaultItem item) => item.Folder.Length == 0 ? "at the top" : $"in {Wording.Line(item.Folder)}";

    /// <summary>
    /// The path of a folder as it is stored. Blanks around its names do not count, nor slashes at its ends. Empty for the top.
    /// </summary>
    internal static string Folder(string typed) =>
        string.Join('/', typed.Split('/').Select(VaultCommandContext.Plain).Where(name => name.Length > 0));

    /// <summary>The folder and the name in a path, as they are stored.</summary>
    internal static (string Folder, string Name) Split(string path) =>
        (Folder(path[..(path.LastIndexOf('/') + 1)]), VaultCommandContext.Plain(path[(path.LastIndexOf('/') + 1)..]));

    /// <summary>A path as it is stored: in NFC, and without spaces around its names.</summary>
    internal static string Exact(string path) => Join(Split(path).Folder, Split(path).Name);

    /// <summary>The same text for all paths that count as one (folders.md, section 3).</summary>
    internal static string Loose(string path) => Exact(Spaces.Replace(Invisible.Replace(path, ""), " ")).ToUpperInvariant();

    /// <summary>
    /// The items that an id or a name may mean. A live item with that path comes before all others. Without one, each item of that name
    /// counts, also in the trash, so that a script does not get a namesake in place of an item that was trashed.
    /// </summary>
    internal static VaultItem[] Match(IReadOnlyList<VaultItem> items, string typed)
    {
        if (items.FirstOrDefault(item => item.Id.ToString() == typed) is { } byId)
        {
            return [byId];
        }

        bool isFromTop = typed.TrimStart().StartsWith('/');
        foreach (Func<string, string> spell in Spellings)
        {
            string wanted = spell(typed);
            VaultItem[] atPath = [.. items.Where(item => spell(PathOf(item)) == wanted)];
            if (atPath.Any(item => item.Trashed is null))
            {
                return [.. atPath.Where(item => item.Trashed is null)];
            }

            VaultItem[] namesakes = [.. items.Where(item => !isFromTop && spell(item.Card.Name) == wanted)];
            if (atPath.Length + namesakes.Length > 0)
            {
                return [.. items.Where(item => Loose(PathOf(item)) == Loose(typed)).Union(namesakes)];
            }
        }

        return [];
    }

    /// <summary>The first of the arriving items whose path another item has; null if all paths are free.</summary>
    /// <param name="live">The items outside the trash.</param>
    /// <param name="arriving">Items with their new folders and names.</param>
    internal static VaultItem? FindTwin(IEnumerable<VaultItem> live, VaultItem[] arriving)
    {
        HashSet<string> taken = [.. live.ExceptBy(arriving.Select(item => item.Id), item => item.Id).Select(item => Loose(PathOf(item)))];
        return arriving.DistinctBy(item => item.Id).FirstOrDefault(item => !taken.Add(Loose(PathOf(item))));
    }
}
