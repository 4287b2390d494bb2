using System.IO.Compression;
using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Imports;

/// <summary>Makes the files of exports, and zips of them.</summary>
internal static class SampleExport
{
    /// <summary>
    /// An export of one item for each text. The text is its name and its content, and its file is <c>attributes/TEXT</c>.
    /// </summary>
    internal static Dictionary<string, string> Of(IEnumerable<string> texts, Action<JsonObject>? edit = null)
    {
        Dictionary<string, string> files = texts.ToDictionary(text => $"attributes/{text}");
        JsonObject[] items =
        [
            .. files.Select(file => new JsonObject
            {
                ["path"] = file.Key,
                ["name"] = file.Value,
                ["type"] = "text/plain",
                ["id"] = AttributeId.Draw().ToString(),
                ["version"] = 1,
                ["size"] = Encoding.UTF8.GetByteCount(file.Value),
                ["changed"] = "2026-01-02T03:04:05.678Z",
                ["folder"] = "Scans",
            }),
        ];
        Array.ForEach(items, item => edit?.Invoke(item));
        files["list.json"] = new JsonObject { ["items"] = new JsonArray(items) }.ToJsonString();
        return files;
    }

    internal static byte[] Zip(IEnumerable<KeyValuePair<string, string>> files, Action<ZipArchive>? more = null, Encoding? names = null)
    {
        using MemoryStream bytes = new();
        using (ZipArchive zip = new(bytes, ZipArchiveMode.Create, leaveOpen: true, names))
        {
            foreach ((string path, string text) in files)
            {
                using Stream content = zip.CreateEntry(path).Open();
                content.Write(Encoding.UTF8.GetBytes(text));
            }

            more?.Invoke(zip);
        }

        return bytes.ToArray();
    }
}
