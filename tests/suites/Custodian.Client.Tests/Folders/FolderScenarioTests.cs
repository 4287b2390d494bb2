using System.Text.Json.Nodes;
using Custodian.Vault;
using Custodian.Vault.Folders;
using Custodian.Vault.Protocol;

namespace Custodian.Client.Tests.Folders;

/// <summary>Tests the rules of an index: the scenarios that both SDKs share, and random edits.</summary>
public sealed class FolderScenarioTests
{
    private const int Counter = 7;

    private static readonly JsonNode Scenarios = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "folders-v1.json"))
    )!;

    [Fact]
    public void Path_EachScenario_IsAllowedOrNot()
    {
        Assert.All(Rows("paths"), row => Assert.Equal((bool)row["valid"]!, FolderPath.IsValid((string)row["path"]!)));
        Assert.All(Rows("lengths"), row => Assert.Equal((bool)row["valid"]!, FolderPath.IsValid(PathOf(row["names"]!))));
        Assert.False(FolderPath.IsValid("a\ud800"));

        static string PathOf(JsonNode lengths) => string.Join('/', lengths.AsArray().Select(length => new string('x', (int)length!)));
    }

    [Fact]
    public void Parse_EachScenario_GivesItsState() => Assert.All(Rows("texts"), row =>
        {
            (FoldersState state, FolderIndex index) = FolderIndex.Parse(Encoding.UTF8.GetBytes((string)row["json"]!));
            Assert.Equal((string)row["expect"]!, state.ToString(), ignoreCase: true);
            AssertSame(state == FoldersState.Ready ? JsonNode.Parse((string)row["json"]!) : JsonOf(FolderIndex.Empty), JsonOf(index));
        });

    [Fact]
    public void Parse_MutatedIndex_IsRefusedOrReadAsWritten()
    {
        byte[] good = Encoding.UTF8.GetBytes((string)Rows("texts")[0]["json"]!);
        ILookup<bool, byte[]> mutants = Mutants
            .Of(good, 2000, "index", mostChanges: 1)
            .ToLookup(json => FolderIndex.Parse(json).State == FoldersState.Ready);

        Assert.All(mutants[true], json => AssertSame(JsonNode.Parse(json), JsonOf(FolderIndex.Parse(json).Index)));
        Assert.Equal(2, mutants.Count);
    }

    [Fact]
    public void Layout_EachScenario_GivesItsView() => Assert.All(Rows("views"), row =>
        {
            FolderLayout layout = LayoutOf(row);
            Assert.Equal(row["expect"]!["folders"]!.AsArray().Select(path => (string?)path), layout.Folders);
            Assert.Equal(
                row["expect"]!["items"]!
                    .AsArray()
                    .Select(item => (IdOf(item!["id"]), (string)item["name"]!, (string)item["folder"]!, (long?)item["trashed"])),
                layout.Places.Values.Select(place => (place.Id, place.Name, place.Folder, place.Trashed))
            );
        });

    [Fact]
    public void Edits_EachScenario_GiveTheirIndex() => Assert.All(Rows("edits"), row =>
        {
            FolderLayout layout = LayoutOf(row);
            FolderReport? report = null;
            Exception? refusal = Record.Exception(() =>
                report = layout.Apply([.. row["edits"]!.AsArray().Select(edit => EditOf(edit!))], ItemsOf(row), (long)Scenarios["now"]!)
            );

            Assert.Equal((string?)row["refused"], refusal is null ? null : Assert.IsType<ArgumentException>(refusal).ParamName);
            if (refusal is null)
            {
                AssertSame(row["expect"], JsonOf(layout.ToIndex(Counter)));
            }

            if (row["report"] is { } expected)
            {
                AssertSame(expected, JsonOf(report!));
            }
        });

    [Fact]
    public void Edits_InRandomOrder_LeaveAnIndexThatReadsBackTheSame()
    {
        Draws draws = new("edits");
        VaultItem[] items = ItemsOf(Scenarios);
        FolderLayout layout = new(FolderIndex.Empty, items);
        foreach (int round in Effort.Rounds(400, 100_000))
        {
            string id = draws.Pick(items).Id.ToString();
            JsonObject edit = new()
            {
                ["kind"] = draws.Pick(["makeFolder", "move", "rename", "moveFolder", "trash", "trashFolder", "restore"]),
                ["item"] = id,
                ["items"] = new JsonArray(id),
                ["name"] = DrawPath(),
                ["path"] = DrawPath(),
                ["to"] = DrawPath(),
            };
            if (Record.Exception(() => EditOf(edit).Apply(layout, round)) is { } refusal)
            {
                Assert.StartsWith("a folder cannot move into itself", refusal.Message, StringComparison.Ordinal);
            }

            FolderLayout read = new(FolderIndex.Parse(layout.ToIndex(Counter).ToJson()).Index, items);
            Assert.Equal(layout.Places.Values, read.Places.Values);
            Assert.Equal(layout.Folders, read.Folders.DistinctBy(FolderPath.Fold));
        }

        string DrawPath() =>
            string.Join('/', Enumerable.Range(0, draws.Between(1, 3)).Select(_ => draws.Pick(["a", "A", "b", "é", "E\u0301", "\uFFFE"])));
    }

    private static JsonNode[] Rows(string name) => [.. Scenarios[name]!.AsArray().Select(row => row!)];

    private static void AssertSame(JsonNode? expected, JsonNode? actual) =>
        Assert.True(JsonNode.DeepEquals(expected, actual), $"expected {expected?.ToJsonString()}, and got {actual?.ToJsonString()}");

    private static JsonNode? JsonOf(FolderIndex index) => JsonNode.Parse(index.ToJson());

    private static JsonNode? JsonOf(FolderReport report)
    {
        return System.Text.Json.JsonSerializer.SerializeToNode(
            new
            {
                changes = report.Changes.Select(change => new
                {
                    id = $"{change.After.Id}",
                    version = change.After.Version,
                    before = PlaceOf(change.Before),
                    after = PlaceOf(change.After),
                }),
                numbered = report.Numbered,
                madeFolders = report.MadeFolders,
                removedFolders = report.RemovedFolders,
                skippedItems = report.SkippedItems.Select(id => $"{id}"),
                skippedFolders = report.SkippedFolders,
            }
        );

        static object PlaceOf(VaultItem item) =>
            new
            {
                name = item.Card.Name,
                folder = item.Folder,
                isTrashed = item.Trashed is not null,
            };
    }

    private static AttributeId IdOf(JsonNode? text) =>
        AttributeId.TryParse((string?)text, out AttributeId id) ? id : throw new FormatException();

    private static VaultItem[] ItemsOf(JsonNode scenario) =>
        [
            .. (scenario["attributes"] ?? Scenarios["attributes"]!)
                .AsArray()
                .Select(item => new VaultItem(IdOf(item!["id"]), (uint)item["version"]!, new VaultCard((string)item["card"]!), 0, default)),
        ];

    private static FolderLayout LayoutOf(JsonNode scenario)
    {
        (FoldersState state, FolderIndex index) = FolderIndex.Parse(Encoding.UTF8.GetBytes(scenario["index"]!.ToJsonString()));
        Assert.Equal(FoldersState.Ready, state);
        return new FolderLayout(index, ItemsOf(scenario));
    }

    private static FolderEdit EditOf(JsonNode edit)
    {
        (string path, string to) = ((string)edit["path"]!, (string)edit["to"]!);
        IEnumerable<AttributeId> items = edit["items"]?.AsArray().Select(IdOf) ?? [];
        return (string?)edit["kind"] switch
        {
            "makeFolder" => FolderEdit.MakeFolder(path),
            "move" => FolderEdit.Move(items, to),
            "rename" => FolderEdit.Rename(IdOf(edit["item"]), (string)edit["name"]!),
            "moveFolder" => FolderEdit.MoveFolder(path, to),
            "trash" => FolderEdit.Trash(items),
            "trashFolder" => FolderEdit.TrashFolder(path),
            "restore" => FolderEdit.Restore(items),
            "makeUnique" => FolderEdit.MakeUnique(items),
            var kind => throw new NotSupportedException(kind),
        };
    }
}
