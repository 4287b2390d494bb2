using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Custodian.Vault.Folders;

namespace Custodian.Vault.Imports;

/// <summary>One version in the list of an export. Times are in Unix ms. A <c>contents.json</c> has no sizes.</summary>
internal sealed record ListedItem(string Path, AttributeId Id, uint Version, VaultCard Card, long? Size, long Changed)
{
    internal string? Renamed { get; init; }

    internal string Folder { get; init; } = "";

    internal long? Trashed { get; init; }
}

/// <summary>The list of an export, as an import reads it (export.md, sections 2 and 4). Unknown fields are ignored.</summary>
/// <param name="Items">The versions.</param>
/// <param name="Folders">The paths of all folders.</param>
/// <param name="Missing">What the export says that it lacks.</param>
internal sealed partial record ImportList(IReadOnlyList<ListedItem> Items, IReadOnlyList<string> Folders, IReadOnlyList<string> Missing)
{
    private const int MostItems = 20_000;
    private const int MostFolders = 10_000;

    /// <param name="json">The file.</param>
    /// <param name="items">The field with the versions: <c>things</c> in a <c>contents.json</c>.</param>
    /// <exception cref="VaultFormatException">A field is wrong.</exception>
    internal static ImportList Read(ReadOnlyMemory<byte> json, string items)
    {
        try
        {
            using var document = JsonDocument.Parse(
                json.Span.StartsWith("\uFEFF"u8) ? json[3..] : json,
                new JsonDocumentOptions { AllowDuplicateProperties = false }
            );
            ImportList list = Read(new Field(document.RootElement, ""), items);
            RequireDistinct(list.Items.Select(item => ExportFiles.KeyOf(item.Path)), at => $"{items}[{at}].path");
            RequireDistinct(list.Items.Select(item => (item.Id, item.Version)), at => $"{items}[{at}].version");
            list.RequireFewFolders();
            return list;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new VaultFormatException("the list", "JSON in UTF-8");
        }
    }

    private static ImportList Read(Field list, string items)
    {
        if (list["v"].IsThere && list["v"].Number(0, JsonFields.MaxNumber) != 1)
        {
            throw list["v"].Wrong("1; a later release has written this export");
        }

        return new ImportList(
            [.. list[items].List(MostItems).Select(ReadItem)],
            list["folders"].IsThere ? [.. list["folders"].List(MostFolders).Select(folder => folder.Folder())] : [],
            list["missing"].IsThere ? [.. list["missing"].List(MostItems).Select(ReadMissing)] : []
        );
    }

    private static ListedItem ReadItem(Field item) =>
        new(
            item["path"].Text(ExportFiles.IsSafe, "a path inside the export"),
            AttributeId.TryParse(item["id"].Name(), out AttributeId id) ? id : throw item["id"].Wrong("16 bytes in base64url"),
            (uint)item["version"].Number(1, uint.MaxValue),
            new VaultCard(item["name"].Name(least: 0), item["type"].Name(), item["file"].IsThere ? item["file"].Name() : null),
            item["size"].IsThere ? item["size"].Number(0, JsonFields.MaxNumber) : null,
            item["changed"].Time()
        )
        {
            Renamed = item["renamed"].IsThere ? item["renamed"].Name() : null,
            Folder = item["folder"].IsThere ? item["folder"].Folder() : "",
            Trashed = item["trashed"].IsThere ? item["trashed"].Time() : null,
        };

    private static string ReadMissing(Field entry) => entry[entry["what"].IsThere ? "what" : "name"].Text(_ => true, "a text");

    private static void RequireDistinct<T>(IEnumerable<T> keys, Func<int, string> fieldAt)
    {
        HashSet<T> seen = [];
        if (!keys.All(seen.Add))
        {
            throw new VaultFormatException(fieldAt(seen.Count), "in the list once");
        }
    }

    [GeneratedRegex(@"\A[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})\z")]
    private static partial Regex Rfc3339();

    /// <summary>The index names each folder above a path too, and must have room for all of them.</summary>
    private void RequireFewFolders()
    {
        string[] paths = [.. Folders.Union(Items.Select(item => item.Folder)).Where(path => path.Length > 0)];
        long length = 0;
        if (
            paths.Length > MostFolders
            || paths.SelectMany(FolderPath.WithParents).Distinct().Any(path => (length += path.Length) > IndexUpdate.MaxIndexBytes / 2)
        )
        {
            throw new VaultFormatException("folders", $"at most {MostFolders}, with those of the items, and short enough for an index");
        }
    }

    /// <summary>A value of the list, with its path for messages.</summary>
    private readonly record struct Field(JsonElement Value, string Path)
    {
        internal bool IsThere => Value.ValueKind != JsonValueKind.Undefined;

        internal Field this[string name] =>
            Value.ValueKind == JsonValueKind.Object
                ? new Field(Value.TryGetProperty(name, out JsonElement value) ? value : default, Path.Length == 0 ? name : $"{Path}.{name}")
                : throw Wrong("an object");

        internal IEnumerable<Field> List(int most)
        {
            string path = Path;
            return Value.ValueKind == JsonValueKind.Array && Value.GetArrayLength() <= most
                ? Value.EnumerateArray().Select((item, at) => new Field(item, $"{path}[{at}]"))
                : throw Wrong($"a list of at most {most} entries");
        }

        internal string Text(Func<string, bool> isRight, string expected) =>
            Value.ValueKind == JsonValueKind.String && Value.GetString() is { } text && isRight(text) ? text : throw Wrong(expected);

        internal string Name(int least = 1) =>
            Text(
                text => text.Length >= least && text.Length <= Card.MaxNameLength,
                $"a text of {least} to {Card.MaxNameLength} characters"
            );

        internal string Folder() => Text(FolderPath.IsValid, FolderPath.Rule);

        internal long Number(long least, long most) =>
            Value.ValueKind == JsonValueKind.Number && Value.TryGetInt64(out long number) && number >= least && number <= most
                ? number
                : throw Wrong($"a number from {least} to {most}");

        internal long Time()
        {
            const string Expected = "a time such as 2026-01-31T12:00:00Z, from 1970 on";
            return
                DateTimeOffset.TryParse(Text(Rfc3339().IsMatch, Expected), CultureInfo.InvariantCulture, out DateTimeOffset time)
                && time >= DateTimeOffset.UnixEpoch
                ? time.ToUnixTimeMilliseconds()
                : throw Wrong(Expected);
        }

        internal VaultFormatException Wrong(string expected) => new(Path.Length == 0 ? "the list" : Path, expected);
    }
}
