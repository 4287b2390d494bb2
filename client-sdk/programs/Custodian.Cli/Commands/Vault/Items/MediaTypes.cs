using System.Collections.Frozen;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>Media types of the files that people keep, by the end of the file's name.</summary>
internal static class MediaTypes
{
    internal const string Text = "text/plain";

    private const string Unknown = "application/octet-stream";

    private static readonly FrozenDictionary<string, string> Known = new Dictionary<string, string>
    {
        [".csv"] = "text/csv",
        [".docx"] = "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        [".heic"] = "image/heic",
        [".jpeg"] = "image/jpeg",
        [".jpg"] = "image/jpeg",
        [".json"] = "application/json",
        [".odt"] = "application/vnd.oasis.opendocument.text",
        [".pdf"] = "application/pdf",
        [".png"] = "image/png",
        [".txt"] = Text,
        [".zip"] = "application/zip",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    internal static string Of(string path) => Known.GetValueOrDefault(Path.GetExtension(path), Unknown);
}
