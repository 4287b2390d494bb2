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
    /// <param name="package">See <see cref="AppPackage"/>.</param>
    /// <exception cref="CommandFailedException">A browser cannot use the address of a server.</exception>
    internal static void AddTo(
        Dictionary<string, byte[]> files,
        Deployment deployment,
        AppDescription app,
        Dictionary<string, byte[]> package
    )
    {
        JsonObject manifest = Section.Parse(ManifestName, Encoding.UTF8.GetString(package[ManifestName])).Json;
        manifest["name"] = app.Settings["name"]!.DeepClone();
        SortedDictionary<string, byte[]> served = new(package, StringComparer.Ordinal)
        {
            [ManifestName] = Encoding.UTF8.GetBytes(JsonText.Compact(manifest)),
            ["public/settings.json"] = Encoding.UTF8.GetBytes(JsonText.Indented(Settings(deployment, app))),
        };
        served.Remove(TemplateName);
        string origins = string.Join(' ', Origins(deployment, app).Distinct());
        string nginx = Encoding.UTF8.GetString(package[TemplateName]).Replace(Blank, origins, StringComparison.Ordinal);
        StringBuilder list = new();
        foreach ((string name, byte[] content) in served.Append(new("nginx.conf", Encoding.UTF8.GetBytes(nginx))))
        {
            files[$"{Folder}/{name}"] = content;
            list.Append(Convert.ToHexStringLower(SHA256.HashData(content))).Append("  ").Append(name).Append('\n');
        }

        files[$"{Folder}/{ListName}"] = Encoding.UTF8.GetBytes(list.ToString());
    }

    private static JsonObject Settings(Deployment deployment, AppDescription app)
    {
        JsonObject settings = app.Settings.DeepClone().AsObject();
        settings["login"] = deployment.Description.Login.Json.DeepClone();
        settings["custodians"] = deployment.Custodians.Json.DeepClone();
        AddIfThere("service", deployment.Service?.Json.DeepClone());
        AddIfThere("vault", deployment.VaultJson());
        settings["log_keys"] = Deployment.KeysJson(deployment.NodeKeys.Concat(deployment.VaultKeys));
        AddIfThere("trust", deployment.HasOwnTrust ? "browser" : null);
        return settings;

        void AddIfThere(string field, JsonNode? value)
        {
            if (value is not null)
            {
                settings[field] = value;
            }
        }
    }

    /// <summary>In the order of <c>headers.ts</c>.</summary>
    private static IEnumerable<string> Origins(Deployment deployment, AppDescription app)
    {
        Description wanted = deployment.Description;
        IEnumerable<(string Field, string Address)> addresses =
        [
            ("login.issuer", deployment.Login.Issuer),
            .. app.LoginOrigins.Select(address => ("app.login_origins", address)),
            .. deployment
                .Sets.SelectMany(set => set.Set.Nodes)
                .Select(node => ($"the address in the card of {node.Id}", node.Address.OriginalString)),
            .. wanted.Vault is { } vault
                ? [("the address in the vault's card", vault.Place.Address.OriginalString)]
                : Array.Empty<(string, string)>(),
        ];
        return addresses.Select(named =>
            WebOrigin.Of(named.Address) ?? throw wanted.Root.Wrong(named.Field, $"{WebOrigin.Form}, for the web app")
        );
    }
}
