using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>The item that gets a content.</summary>
/// <param name="IsNew">Whether the vault has yet to get its first version.</param>
/// <param name="Objection">Why the person may mean another item; null if the name is clear.</param>
internal sealed record PutTarget(AttributeId Id, bool IsNew, string Folder, string Name, Objection? Objection = null)
{
    internal string Path => ItemNames.Join(Folder, Name);

    internal static PutTarget Of(VaultItem item) => new(item.Id, IsNew: false, item.Folder, item.Card.Name);
}

/// <summary>Decides where <c>custody vault put</c> stores. Only an exact path makes a new version, and a near match is an objection.</summary>
/// <param name="live">The items outside the trash.</param>
internal sealed class PutTargets(IReadOnlyList<VaultItem> live)
{
    private readonly ILookup<string, VaultItem> _byPath = live.ToLookup(item => ItemNames.Loose(ItemNames.PathOf(item)));
    private readonly ILookup<string, VaultItem> _byName = live.ToLookup(item => ItemNames.Loose(item.Card.Name));

    /// <param name="typed">A path, or a bare name for an item at the top.</param>
    /// <param name="isFileName">Whether the name is only that of the file. Two different files may have one name.</param>
    /// <exception cref="CommandFailedException">The name is empty.</exception>
    internal PutTarget Find(string typed, bool isFileName)
    {
        (string folder, string name) = ItemNames.Split(typed);
        if (name.Length == 0)
        {
            throw CommandFailedException.Usage($"nothing was stored: \"{Wording.Line(typed)}\" does not end with a name");
        }

        PutTarget fresh = new(AttributeId.Draw(), IsNew: true, folder, name);
        string path = Wording.Line(fresh.Path);
        VaultItem[] near = [.. _byPath[ItemNames.Loose(typed)]];
        VaultItem[] exact = [.. near.Where(item => ItemNames.Exact(ItemNames.PathOf(item)) == fresh.Path)];
        if (exact is [var former] && !former.Card.Name.Contains('/', StringComparison.Ordinal))
        {
            return PutTarget.Of(former) with { Objection = isFileName ? Objections.NameOfFileTaken.About(path) : null };
        }

        VaultItem[] namesakes = typed.Contains('/', StringComparison.Ordinal) ? [] : [.. _byName[ItemNames.Loose(name)]];
        return fresh with
        {
            Objection = (exact, near, namesakes) switch
            {
                ([var lookAlike], _, _) => Objections.NameWithSlash.About(Wording.Argument($"/{path}"), lookAlike.Id),
                (not [], _, _) => Objections.NameUnclear.About(
                    exact.Length,
                    path,
                    string.Join(", ", exact.Select(VaultCommandContext.Describe))
                ),
                (_, not [], _) => Objections.NameInOtherSpelling.About(path, PathsOf(near)),
                (_, _, not []) => Objections.NameInFolder.About(path, PathsOf(namesakes)),
                _ => null,
            },
        };
    }

    private static string PathsOf(VaultItem[] items) => Wording.Line(string.Join(" and ", items.Select(ItemNames.PathOf)));
}
