namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The web app in one version of a deployment: its site, its extension, and <c>app.json</c>.</summary>
/// <param name="HasNewExtension">Whether the extension differs from the one in the former version.</param>
internal sealed record MadeApp(PublishedApp Published, bool HasNewExtension)
{
    /// <param name="files">Has the published files, and gets those of the app.</param>
    /// <exception cref="CommandFailedException">The app cannot serve this description.</exception>
    internal static async Task<MadeApp> AddToAsync(
        Dictionary<string, byte[]> files,
        Description description,
        AppPackage package,
        OutputFolder output
    )
    {
        AppDescription app = description.App!;
        var former = AppFile.Newest(output, description.From);
        PublishedApp published = await PublishedApp.ReadAsync(AppFile.Of(app, former), ReadPublished, CancellationToken.None);
        ImmutableArray<string> servers = published.Origins(description.Root.File);

        // The version grows only with a change. Otherwise each run would make the store's package differ from the published files.
        bool isNew = !Archives().All(archive => output.HasFormer(archive.Key, archive.Value));
        if (isNew && former is not null)
        {
            published = published with { App = published.App with { ExtensionVersion = former.ExtensionVersion + 1 } };
        }

        foreach ((string name, byte[] archive) in Archives())
        {
            files[name] = archive;
        }

        files[$"{Deployment.Published}/{AppFile.Name}"] = Encoding.UTF8.GetBytes(JsonText.Indented(published.App.ToJson()));
        files[ServerBlock.FileName] = Encoding.UTF8.GetBytes(ServerBlock.Of(app, output.Next));
        Site.AddTo(files, published.Settings(), servers, package.Site);
        return new MadeApp(published, isNew);

        Dictionary<string, byte[]> Archives() =>
            Extension.AllOf(published, servers, package).ToDictionary(one => $"{Extension.Folder}/{one.ArchiveName}", one => one.Zip());

        Task<string?> ReadPublished(string name, CancellationToken cancellation) =>
            Task.FromResult(files.TryGetValue($"{Deployment.Published}/{name}", out byte[]? text) ? Encoding.UTF8.GetString(text) : null);
    }
}
