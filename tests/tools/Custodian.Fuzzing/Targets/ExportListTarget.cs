using Custodian.Vault;
using Custodian.Vault.Flows;
using Custodian.Vault.Imports;
using Custodian.Vault.Protocol;

namespace Custodian.Fuzzing.Targets;

/// <summary>The list of an export. A new export of its items must give the same values.</summary>
internal sealed class ExportListTarget : Target
{
    internal override IEnumerable<byte[]> Seeds()
    {
        JsonNode item = Vectors.Read("export")["usual_item"]!;
        yield return Utf8(Vectors.Released("export/list.json"));
        yield return Utf8($$"""{"v":1,"items":[{{item.ToJsonString()}}],"folders":["a/b"],"missing":[{"what":"a"},{"name":"b"}]}""");
    }

    internal override bool Accepts(byte[] input)
    {
        if (Unless<VaultFormatException, ImportList>(() => ImportList.Read(input, "items")) is not { } list)
        {
            return false;
        }

        Require(list.Items.All(item => StaysInside(item.Path)), "no path leads out of the export");

        ExportList export = new();
        export.Folders.AddRange(list.Folders);
        export.Items.AddRange(list.Items.Select(item => (Stored(item), item.Path, item.Renamed)));
        var again = ImportList.Read(Utf8(export.ToJson()), "items");
        Require(again.Items.SequenceEqual(list.Items.Select(item => item with { Size = item.Size ?? 0 })), "the items are the same");
        Require(again.Folders.SequenceEqual(list.Folders), "the folders are the same");
        return true;
    }

    private static bool StaysInside(string path) =>
        $"{Path.GetFullPath(path.Replace('\\', '/'), "/export")}/".StartsWith("/export/", StringComparison.Ordinal);

    private static VaultItem Stored(ListedItem item) =>
        new(item.Id, item.Version, item.Card, item.Size ?? 0, DateTimeOffset.FromUnixTimeMilliseconds(item.Changed))
        {
            Folder = item.Folder,
            Trashed = item.Trashed is { } time ? DateTimeOffset.FromUnixTimeMilliseconds(time) : null,
        };
}
