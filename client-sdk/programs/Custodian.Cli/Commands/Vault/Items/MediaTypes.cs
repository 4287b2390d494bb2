using System.Net.Mime;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>The media type of a file, by the end of its name.</summary>
internal static class MediaTypes
{
    internal static string Of(string path) => MediaTypeMap.GetMediaType(Path.GetExtension(path)) ?? MediaTypeNames.Application.Octet;
}
