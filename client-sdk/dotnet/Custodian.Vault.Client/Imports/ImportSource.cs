using System.Text.RegularExpressions;
using Custodian.Vault.Flows;

namespace Custodian.Vault.Imports;

/// <summary>A version of the list that can be stored, with its file.</summary>
internal sealed record FoundVersion(Card Card, ExportFile File);

/// <summary>An item of the list.</summary>
/// <param name="Newest">Its newest entry, which says where it lies.</param>
/// <param name="Versions">The versions that can be stored, the oldest first. There is at least one.</param>
internal sealed record FoundItem(ListedItem Newest, FoundVersion[] Versions);

/// <summary>Compares the list of an export with its files (export.md, section 3).</summary>
internal sealed partial class ImportSource
{
    private const string OlderList = "contents.json";

    private static readonly string[] Unlisted = [ExportList.Name, OlderList, "history.txt", "consents", "received", "receipts"];

    private readonly Dictionary<string, ExportFile> _unused;
    private readonly ILookup<string, string> _keysByVersion;
    private readonly List<SkippedImport> _skipped;

    /// <param name="list">The list.</param>
    /// <param name="files">The files.</param>
    /// <param name="top">The directory of the list, with its last <c>/</c>.</param>
    /// <param name="largest">The length of the largest content that the vault takes.</param>
    private ImportSource(ImportList list, ExportFiles files, string top, long largest)
    {
        (_unused, Folders) = (new(files.All), list.Folders);
        _keysByVersion = files.All.ToLookup(file => VersionInName().Match(file.Value.Path).Groups[1].Value, file => file.Key);
        _skipped = [.. list.Missing.Select(what => new SkippedImport(what, ImportSkip.Missing))];
        Items =
        [
            .. list
                .Items.GroupBy(item => item.Id, (_, items) => items.OrderBy(item => item.Version).ToArray())
                .Select(items => new FoundItem(items[^1], [.. items.Select(item => Take(item, top, largest)).OfType<FoundVersion>()]))
                .Where(item => item.Versions.Length > 0),
        ];
        _skipped.AddRange(
            from file in _unused.Values
            let path = file.Path.StartsWith(top, StringComparison.Ordinal) ? file.Path[top.Length..] : file.Path
            where !Unlisted.Contains(path.Split('/')[0], StringComparer.OrdinalIgnoreCase)
            select new SkippedImport(path, ImportSkip.Unlisted)
        );
    }

    internal IReadOnlyList<FoundItem> Items { get; }

    internal IReadOnlyList<string> Folders { get; }

    internal IReadOnlyList<SkippedImport> Skipped => _skipped;

    /// <exception cref="VaultException">It has no list, or a wrong one.</exception>
    internal static async Task<ImportSource> ReadAsync(ExportFiles files, long largest, CancellationToken cancellation)
    {
        ExportFile file = FindList(files);
        if (file.Size > ExportFiles.LongestList)
        {
            throw VaultException.OfExport($"its list has more than {ByteCount.Text(ExportFiles.LongestList)}");
        }

        using var json = new MemoryStream();
        await ExportFiles.CheckAsync(file, json, cancellation).ConfigureAwait(false);
        try
        {
            var list = ImportList.Read(json.ToArray(), IsCalled(file, OlderList) ? "things" : "items");
            return new ImportSource(list, files, DirectoryOf(file), largest);
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.OfExport($"in {Path.GetFileName(file.Path)}, {wrong.Message}");
        }
    }

    private static ExportFile FindList(ExportFiles files)
    {
        ExportFile[] highest =
        [
            .. files
                .All.Values.Where(file => IsCalled(file, ExportList.Name) || IsCalled(file, OlderList))
                .GroupBy(file => file.Path.Count(c => c == '/'))
                .MinBy(lists => lists.Key)
                ?.OrderBy(file => IsCalled(file, OlderList))
                ?? Enumerable.Empty<ExportFile>(),
        ];
        return highest.DistinctBy(DirectoryOf).Count() switch
        {
            0 => throw VaultException.OfExport($"it has no {ExportList.Name}, so it is no export, or one that did not end"),
            1 => highest[0],
            _ => throw VaultException.OfExport("it has several exports; import one at a time"),
        };
    }

    private static string DirectoryOf(ExportFile file) => file.Path[..(file.Path.LastIndexOf('/') + 1)];

    private static bool IsCalled(ExportFile file, string name) =>
        string.Equals(file.Path[DirectoryOf(file).Length..], name, StringComparison.OrdinalIgnoreCase);

    /// <summary>The <c>ID vN</c> with which the file of a version ends. It is ASCII, so every code page keeps it.</summary>
    [GeneratedRegex(@"(?:^|[ /])([A-Za-z0-9_-]{22} v[0-9]+)(?:\.[^./ ]*)?\z")]
    private static partial Regex VersionInName();

    /// <summary>The key of an entry's file.</summary>
    private string FindKey(ListedItem item, string top)
    {
        // Windows packs names in the machine's own code page, and a zip does not say which that is.
        string key = ExportFiles.KeyOf(top + item.Path);
        return !_unused.ContainsKey(key) && _keysByVersion[$"{item.Id} v{item.Version}"].ToArray() is [var only] ? only : key;
    }

    /// <summary>The file of an entry; null if it is skipped.</summary>
    private FoundVersion? Take(ListedItem item, string top, long largest)
    {
        bool isUnreadable = item.Card.Name.Length == 0;
        ImportSkip? reason =
            !_unused.Remove(FindKey(item, top), out ExportFile? file) ? ImportSkip.Absent
            : !isUnreadable && file.Size != (item.Size ?? file.Size) ? ImportSkip.Changed
            : file.Size > largest ? ImportSkip.TooLarge
            : null;
        if (reason is null)
        {
            return new FoundVersion(
                new Card(isUnreadable ? "?" : item.Card.Name, item.Card.Type, item.Card.File, file!.Size, item.Changed),
                file
            );
        }

        _skipped.Add(new SkippedImport(item.Path, reason.Value));
        return null;
    }
}
