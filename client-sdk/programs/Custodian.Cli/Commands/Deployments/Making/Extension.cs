using System.IO.Compression;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>
/// The web app as an extension for one browser. The app's package has its manifest and its background script, and this fills in the rest.
/// The same package and the same published files give the same bytes. Touches no file.
/// </summary>
/// <param name="Browser">One of <see cref="Browsers"/>.</param>
/// <param name="Files">By their paths in the archive.</param>
internal sealed record Extension(string Browser, SortedDictionary<string, byte[]> Files)
{
    /// <summary>The folder in the app's package, and in a version of a deployment.</summary>
    internal const string Folder = "extension";

    internal const string ManifestName = "manifest.json";
    internal const string ScriptName = "background.js";

    private const string Public = "public/";

    private static readonly DateTimeOffset s_fixedTime = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    internal static ImmutableArray<string> Browsers { get; } = ["chromium", "firefox"];

    internal string ArchiveName => $"{Browser}.zip";

    /// <summary>One for each browser.</summary>
    /// <param name="servers">See <see cref="PublishedApp.Origins"/>.</param>
    internal static ImmutableArray<Extension> AllOf(PublishedApp published, ImmutableArray<string> servers, AppPackage package)
    {
        return [.. Browsers.Select(Make)];

        Extension Make(string browser)
        {
            var app = package.Site.Where(file => file.Key.StartsWith(Public, StringComparison.Ordinal));
            string template = Site.FillIn(package.Extension[$"{browser}.json"], servers);
            SortedDictionary<string, byte[]> files = new(
                app.ToDictionary(file => file.Key[Public.Length..], file => file.Value),
                StringComparer.Ordinal
            )
            {
                // It takes the place of the site's manifest, which is for home screens.
                [ManifestName] = Encoding.UTF8.GetBytes(JsonText.Indented(Manifest(template, published.App, servers))),
                ["settings.json"] = Encoding.UTF8.GetBytes(JsonText.Indented(Settings(published))),
                [ScriptName] = package.Extension[ScriptName],
            };
            return new Extension(browser, files);
        }
    }

    /// <summary>The archive. It is not compressed, because another processor or version of .NET may give other bytes.</summary>
    internal byte[] Zip()
    {
        using MemoryStream bytes = new();
        using (ZipArchive archive = new(bytes, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach ((string name, byte[] content) in Files)
            {
                ZipArchiveEntry entry = archive.CreateEntry(name, CompressionLevel.NoCompression);
                entry.LastWriteTime = s_fixedTime;
                using Stream stream = entry.Open();
                stream.Write(content);
            }
        }

        return bytes.ToArray();
    }

    /// <summary>Nobody can get a certificate for a name under <c>.invalid</c>, so no website can ask for these passkeys.</summary>
    private static string PasskeyDomain(AppFile app) => $"{app.ExtensionId.TrimEnd('.')}.invalid";

    private static JsonObject Settings(PublishedApp published)
    {
        JsonObject settings = published.Settings();
        settings["packaged"] = new JsonObject
        {
            ["address"] = published.App.Origin,
            [FormerAddress.Field] = published.App.Addresses.FormerJson(),
            ["passkey_domain"] = PasskeyDomain(published.App),
        };
        return settings;
    }

    private static JsonObject Manifest(string template, AppFile app, ImmutableArray<string> servers)
    {
        // Chrome turns an extension off when an update needs a further host, and the app's host would then be back. So the needed hosts
        // never change, and the app asks for the others. Firefox takes no port here. The extension redirects http too.
        string[] needed = [$"*://{app.ExtensionId}/*", $"https://{PasskeyDomain(app)}/*"];
        IEnumerable<string> others =
        [
            .. app.Addresses.Former.Prepend(app.Origin).Select(address => $"*://{new Uri(address).IdnHost}/*"),
            .. servers.Select(origin => $"https://{new Uri(origin).IdnHost}/*"),
        ];
        JsonObject manifest = Section.Parse(ManifestName, template).Json;

        // Mozilla refuses a name with spaces around it, and a name of one character.
        string name = ((string)app.Settings["name"]!).Trim();
        manifest["name"] = name.EnumerateRunes().Count() > 1 ? name : $"{name} app";
        manifest["version"] = $"{app.ExtensionVersion}";
        manifest["host_permissions"] = new JsonArray([.. needed.Select(host => (JsonNode)host)]);
        manifest["optional_host_permissions"] = new JsonArray([.. others.Except(needed).Select(host => (JsonNode)host)]);
        if (manifest["browser_specific_settings"]?["gecko"] is { } firefox)
        {
            firefox["id"] = app.FirefoxId ?? $"custodian@{app.ExtensionId}";
        }

        return manifest;
    }
}
