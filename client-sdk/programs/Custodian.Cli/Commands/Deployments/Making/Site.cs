using System.Security.Cryptography;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>
/// Fills in the packed web app: its settings, the manifest's name, and the origins that its policy allows. All other rules for headers are
/// in the app's template. <c>npm run site</c> makes the same bytes from the same settings. Touches no file.
/// </summary>
internal static class Site
{
    internal const string Folder = "site";
    internal const string ListName = "SHA256SUMS";
    internal const string TemplateName = "nginx.conf.template";
    internal const string ManifestName = "public/manifest.json";

    /// <summary>Stands for the origins in the template.</summary>
    private const string Blank = "@ORIGINS@";

    /// <param name="files">Gets the files of the site.</param>
    /// <param name="servers">See <see cref="PublishedApp.Origins"/>.</param>
    /// <param name="package">See <see cref="AppPackage.Site"/>.</param>
    internal static void AddTo(
        Dictionary<string, byte[]> files,
        JsonObject settings,
        ImmutableArray<string> servers,
        Dictionary<string, byte[]> package
    )
    {
        JsonObject manifest = Section.Parse(ManifestName, Encoding.UTF8.GetString(package[ManifestName])).Json;
        manifest["name"] = settings["name"]!.DeepClone();
        SortedDictionary<string, byte[]> served = new(package, StringComparer.Ordinal)
        {
            [ManifestName] = Encoding.UTF8.GetBytes(JsonText.Compact(manifest)),
            ["public/settings.json"] = Encoding.UTF8.GetBytes(JsonText.Indented(settings)),
        };
        served.Remove(TemplateName);
        string nginx = FillIn(package[TemplateName], servers);
        StringBuilder list = new();
        foreach ((string name, byte[] content) in served.Append(new("nginx.conf", Encoding.UTF8.GetBytes(nginx))))
        {
            files[$"{Folder}/{name}"] = content;
            list.Append(Convert.ToHexStringLower(SHA256.HashData(content))).Append("  ").Append(name).Append('\n');
        }

        files[$"{Folder}/{ListName}"] = Encoding.UTF8.GetBytes(list.ToString());
    }

    /// <summary>The text of a template, with the servers in its policy.</summary>
    internal static string FillIn(byte[] template, ImmutableArray<string> servers) =>
        Encoding.UTF8.GetString(template).Replace(Blank, string.Join(' ', servers), StringComparison.Ordinal);
}
