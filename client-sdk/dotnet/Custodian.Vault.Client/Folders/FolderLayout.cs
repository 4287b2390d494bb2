using System.Globalization;

namespace Custodian.Vault.Folders;

/// <summary>How the owner has filed an item.</summary>
/// <param name="Version">Its newest version.</param>
/// <param name="Card">The name on the card of that version.</param>
/// <param name="Name">The name that the owner sees.</param>
/// <param name="Folder">Its folder. In the trash: where it lay.</param>
/// <param name="Trashed">When it went into the trash, in Unix ms.</param>
internal sealed record ItemLocation(AttributeId Id, uint Version, string Card, string Name, string Folder, long? Trashed)
{
    internal bool IsKept => Trashed is null;

    /// <summary>The item as its owner sees it.</summary>
    internal VaultItem Describe(VaultItem item) =>
        item with
        {
            Card = item.Card with { Name = Name },
            Folder = Folder,
            Trashed = Trashed is { } ms ? VaultTime.Of(ms) : null,
        };
}

/// <summary>
/// What an index means for the items of an account, and its edits (folders.md, sections 2 and 3). Edits change it in place. They skip
/// an item or a folder that is gone, because another device may have been faster.
/// </summary>
internal sealed class FolderLayout
{
    private readonly SortedSet<string> _folders = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _spellings = [];
    private readonly Dictionary<AttributeId, ItemLocation> _places = [];

    // The items that another device is uploading, with their folders and the time in Unix ms when an edit may drop them.
    private readonly Dictionary<AttributeId, (string Folder, long Until)> _expected = [];
    private readonly Dictionary<AttributeId, ItemLocation> _placesBefore = [];
    private readonly List<string> _numbered = [];
    private readonly List<AttributeId> _skippedItems = [];
    private readonly List<string> _skippedFolders = [];

    /// <param name="index">The index.</param>
    /// <param name="newest">The newest version of each item.</param>
    internal FolderLayout(FolderIndex index, IEnumerable<VaultItem> newest)
    {
        FolderEntry[] listed = [.. index.Folders.DistinctBy(folder => folder.Path)];
        ILookup<AttributeId, string> filed = listed
            .SelectMany(folder => folder.Items, (folder, id) => (folder.Path, id))
            .ToLookup(entry => entry.id, entry => entry.Path);
        ILookup<AttributeId, NameEntry> names = index.Names.ToLookup(name => name.Id);
        ILookup<AttributeId, TrashEntry> trash = index.Trash.ToLookup(thrown => thrown.Id);
        foreach ((AttributeId id, uint version, VaultCard card, _, _) in newest)
        {
            (NameEntry? renamed, TrashEntry? thrown) = (names[id].FirstOrDefault(), trash[id].FirstOrDefault());
            string name = renamed?.Card == card.Name ? renamed.Name : card.Name;
            string folder = (thrown is null ? filed[id].FirstOrDefault() : thrown.Folder) ?? "";
            _places[id] = new ItemLocation(id, version, card.Name, name, folder, version <= thrown?.Version ? thrown.Time : null);
        }

        foreach ((AttributeId id, string name, string card) in names.Select(entries => entries.First()))
        {
            bool isExpected = card is "" && !_places.ContainsKey(id) && name.Length <= 15 && name.All(char.IsAsciiDigit);
            if (isExpected && filed[id].FirstOrDefault() is { } folder)
            {
                _expected[id] = (folder, long.Parse(name, CultureInfo.InvariantCulture));
            }
        }

        IEnumerable<string> used = _places.Values.Where(place => place.IsKept).Select(place => place.Folder);
        foreach (string path in listed.Select(folder => folder.Path).Union(used).SelectMany(FolderPath.WithParents))
        {
            Add(path);
        }
    }

    /// <summary>Every folder, each after the one above it.</summary>
    internal IReadOnlyCollection<string> Folders => _folders;

    internal IReadOnlyDictionary<AttributeId, ItemLocation> Places => _places;

    /// <summary>The index. It has no entry that means nothing, and its lists are sorted, so equal layouts give equal texts.</summary>
    internal FolderIndex ToIndex(long counter)
    {
        // Clients refuse unknown fields. So the time of an expectation is written as a name, which is valid for no readable card.
        IEnumerable<ItemLocation> coming = _expected.Select(entry => new ItemLocation(
            entry.Key,
            Version: 0,
            Card: "",
            $"{entry.Value.Until}",
            entry.Value.Folder,
            Trashed: null
        ));
        ItemLocation[] all = [.. _places.Values.Concat(coming).OrderBy(place => place.Id.ToString(), StringComparer.Ordinal)];
        ILookup<string, AttributeId> filed = all.Where(place => place.IsKept).ToLookup(place => place.Folder, place => place.Id);
        return new FolderIndex(
            counter,
            [.. _folders.Select(path => new FolderEntry(path, [.. filed[path]]))],
            [.. all.Where(place => place.Name != place.Card).Select(place => new NameEntry(place.Id, place.Name, place.Card))],
            [
                .. all.Where(place => !place.IsKept)
                    .Select(place => new TrashEntry(
                        place.Id,
                        place.Version,
                        place.Trashed!.Value,
                        place.Folder is "" ? null : place.Folder
                    )),
            ]
        );
    }

    /// <summary>Applies edits to a layout that none has changed yet.</summary>
    /// <param name="edits">The edits.</param>
    /// <param name="newest">The items that the layout was made for.</param>
    /// <param name="nowMs">The vault's time.</param>
    internal FolderReport Apply(FolderEdit[] edits, IEnumerable<VaultItem> newest, long nowMs)
    {
        string[] before = [.. _folders];
        _expected.Where(entry => entry.Value.Until <= nowMs).ToList().ForEach(entry => _expected.Remove(entry.Key));
        Array.ForEach(edits, edit => edit.Apply(this, nowMs));
        return new FolderReport
        {
            Changes =
            [
                .. newest
                    .Where(item => IsChanged(item.Id))
                    .Select(item => new ItemChange(_placesBefore[item.Id].Describe(item), _places[item.Id].Describe(item))),
            ],
            Numbered = _numbered,
            MadeFolders = [.. _folders.Except(before)],
            RemovedFolders = [.. before.Except(_folders)],
            SkippedItems = _skippedItems,
            SkippedFolders = _skippedFolders,
        };
    }

    /// <summary>Makes the folders that are missing, and returns the path in the spelling of those that exist.</summary>
    /// <exception cref="ArgumentException">The path is too long in that spelling.</exception>
    internal string Make(string path, string parameter) =>
        path.Length == 0
            ? ""
            : path.Split('/').Aggregate("", (above, name) => Add(FolderPath.Require(Existing(FolderPath.Join(above, name)), parameter)));

    internal void Move(IEnumerable<AttributeId> items, string to)
    {
        string folder = Make(to, nameof(to));
        Change(Choose(items, place => place.IsKept), place => place with { Folder = folder });
    }

    internal void Expect(AttributeId item, string folder, long untilMs)
    {
        if (!_places.ContainsKey(item))
        {
            _expected[item] = (Make(folder, nameof(folder)), untilMs);
        }
    }

    /// <summary>The folder of an item, or the one in which it is expected. Empty for the top.</summary>
    internal string FolderOf(AttributeId item) => _places.GetValueOrDefault(item)?.Folder ?? _expected.GetValueOrDefault(item).Folder ?? "";

    internal void Rename(AttributeId item, string name) => Change(Choose([item], _ => true), place => place with { Name = name });

    /// <summary>What lies in the trash follows its folder, so that it comes back to its neighbours.</summary>
    /// <exception cref="ArgumentException">The new path lies inside the folder, or makes a path below it too long.</exception>
    internal void MoveFolder(string path, string to)
    {
        string from = Spell(path);
        if (FolderPath.Fold(to).StartsWith($"{FolderPath.Fold(from)}/", StringComparison.Ordinal))
        {
            throw new ArgumentException("a folder cannot move into itself", nameof(to));
        }

        if (!_folders.Contains(from))
        {
            _skippedFolders.Add(from);
            return;
        }

        Dictionary<string, string> paths = TakeOut(from).ToDictionary(below => below, below => Make(Moved(below), nameof(to)));
        Change(Within(from), place => place with { Folder = paths.GetValueOrDefault(place.Folder) ?? Moved(place.Folder) });
        Array.ForEach(ExpectedWithin(from), id => _expected[id] = (paths[_expected[id].Folder], _expected[id].Until));

        string Moved(string below) => FolderPath.Require(to + below[from.Length..], nameof(to));
    }

    internal void Trash(IEnumerable<AttributeId> items, long nowMs) =>
        Change(Choose(items, place => place.IsKept), place => place with { Trashed = nowMs });

    internal void TrashFolder(string path, long nowMs)
    {
        string folder = Spell(path);
        if (TakeOut(folder).Length == 0)
        {
            _skippedFolders.Add(folder);
        }

        Trash(Within(folder).Where(place => place.IsKept).Select(place => place.Id), nowMs);
        Array.ForEach(ExpectedWithin(folder), id => _expected.Remove(id));
    }

    internal void Restore(IEnumerable<AttributeId> items) =>
        Change(Choose(items, place => !place.IsKept), place => place with { Folder = Make(place.Folder, nameof(items)), Trashed = null });

    /// <summary>The other items keep their names, and so does the first newcomer with a name that none of them has.</summary>
    internal void MakeUnique(IEnumerable<AttributeId> items)
    {
        HashSet<AttributeId> newcomers = [.. items, .. _placesBefore.Keys.Where(IsChanged)];
        ItemLocation[] named = [.. _places.Values.Where(place => place is { IsKept: true, Name: not "" })];
        var free = new FreeNames(named);
        HashSet<string> used = [.. named.Where(place => !newcomers.Contains(place.Id)).Select(FreeNames.KeyOf)];
        foreach (ItemLocation twin in named.Where(place => newcomers.Contains(place.Id) && !used.Add(FreeNames.KeyOf(place))))
        {
            _numbered.Add(free.Number(twin));
            Rename(twin.Id, _numbered[^1]);
        }
    }

    /// <summary>Files an imported item, unless the owner has filed it already (export.md, section 5).</summary>
    internal void Adopt(AttributeId item, string folder, string? name, long? trashed) =>
        Change(Choose([item], place => place is { IsKept: true, Folder: "" } && place.Name == place.Card), place =>
            place with
            {
                Folder = trashed is null ? Make(folder, nameof(folder)) : folder,
                Name = name ?? place.Card,
                Trashed = trashed,
            }
        );

    private string Add(string path)
    {
        if (_folders.Add(path))
        {
            _spellings[FolderPath.Fold(path)] = path;
        }

        return path;
    }

    /// <summary>Removes a folder and those below it, and returns their paths.</summary>
    private string[] TakeOut(string folder)
    {
        string[] paths = [.. _folders.Where(path => FolderPath.IsWithin(path, folder))];
        foreach (string path in paths)
        {
            _folders.Remove(path);
            _spellings.Remove(FolderPath.Fold(path));
        }

        return paths;
    }

    private string Spell(string path) => path.Split('/').Aggregate("", (above, name) => Existing(FolderPath.Join(above, name)));

    private string Existing(string path) => _folders.Contains(path) ? path : _spellings.GetValueOrDefault(FolderPath.Fold(path), path);

    /// <summary>Notes the other items as skipped.</summary>
    private IEnumerable<ItemLocation> Choose(IEnumerable<AttributeId> items, Func<ItemLocation, bool> isFit)
    {
        ILookup<bool, AttributeId> fitting = items.ToLookup(id => _places.TryGetValue(id, out ItemLocation? place) && isFit(place));
        _skippedItems.AddRange(fitting[false]);
        return fitting[true].Select(id => _places[id]);
    }

    private IEnumerable<ItemLocation> Within(string folder) => _places.Values.Where(place => FolderPath.IsWithin(place.Folder, folder));

    private AttributeId[] ExpectedWithin(string folder) =>
        [.. _expected.Keys.Where(id => FolderPath.IsWithin(_expected[id].Folder, folder))];

    private bool IsChanged(AttributeId id) =>
        _placesBefore.TryGetValue(id, out ItemLocation? before)
        && (before.Name, before.Folder, before.IsKept) != (_places[id].Name, _places[id].Folder, _places[id].IsKept);

    private void Change(IEnumerable<ItemLocation> places, Func<ItemLocation, ItemLocation> change)
    {
        foreach (ItemLocation place in places.ToArray())
        {
            _placesBefore.TryAdd(place.Id, place);
            _places[place.Id] = change(place);
        }
    }
}
