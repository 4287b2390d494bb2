namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The published <c>app.json</c>: all that the app's settings and its extension need beside the other published files.</summary>
/// <param name="Settings">See <see cref="AppDescription.Settings"/>.</param>
/// <param name="ExtensionId">The app's first host name. It never changes, because passkeys and Firefox's id have it.</param>
/// <param name="ExtensionVersion">A browser takes an update only if this has grown.</param>
internal sealed record AppFile(AppAddresses Addresses, JsonObject Settings, string ExtensionId, int ExtensionVersion)
{
    internal const string Name = "app.json";
    internal const string FirefoxField = "firefox_id";

    /// <summary>Chromium takes no higher number.</summary>
    private const int HighestVersion = 65_535;

    /// <summary>Null for the id that follows from <see cref="ExtensionId"/>. Mozilla refuses an id that any add-on has ever had.</summary>
    internal string? FirefoxId { get; private init; }

    /// <summary>The app's origin.</summary>
    internal string Origin => Addresses.Present!;

    /// <param name="former">See <see cref="Newest"/>. Its version stays until the caller finds a change.</param>
    internal static AppFile Of(AppDescription app, AppFile? former) =>
        new(AppAddresses.Of(app), app.Settings, former?.ExtensionId ?? new Uri(app.Origin).IdnHost, former?.ExtensionVersion ?? 1)
        {
            FirefoxId = app.FirefoxId ?? former?.FirefoxId,
        };

    internal static string? ReadFirefoxId(Section app) =>
        app.Text(FirefoxField, "an id of at most 80 characters, such as vault@acme.example", id =>
            id.Length <= 80 && id.Split('@') is [_, { Length: > 0 }] && id.All(c => char.IsAsciiLetterOrDigit(c) || "@-._".Contains(c))
        );

    /// <summary>The newest file of a deployment; null if it has none. A version without an app has none.</summary>
    /// <param name="from">See <see cref="Description.From"/>. Its folder may have another file of this name.</param>
    /// <exception cref="CommandFailedException">It is damaged.</exception>
    internal static AppFile? Newest(OutputFolder output, string? from)
    {
        IEnumerable<string?> folders =
        [
            .. output.Versions.Select(one => Path.Combine(one, Deployment.Published)),
            Path.GetDirectoryName(from),
        ];
        foreach (string file in folders.OfType<string>().Select(folder => Path.Combine(folder, Name)).Where(File.Exists))
        {
            string text = InputFile.Read(file);
            if (text.Contains("extension_id", StringComparison.Ordinal))
            {
                return Parse(Section.Parse(file, text));
            }
        }

        return null;
    }

    /// <exception cref="CommandFailedException">A field is wrong; names it.</exception>
    internal static AppFile Parse(Section file)
    {
        file.Only(["address", FormerAddress.Field, "extension_id", "extension_version", FirefoxField, .. AppDescription.SettingNames]);
        const string host = "a host name in small letters";
        return new AppFile(
            new AppAddresses(
                file.RequiredText("address", "an https address without a path", text => WebOrigin.Of(text) == text),
                file.Texts(FormerAddress.Field, WebOrigin.Form, text => WebOrigin.Of(text) is not null)
            ),
            AppDescription.ReadSettings(file),
            file.RequiredText("extension_id", host, text => !text.Contains(':') && WebOrigin.Of($"https://{text}") == $"https://{text}"),
            file.Number("extension_version", 1, HighestVersion) ?? throw file.Wrong("extension_version", "there")
        )
        {
            FirefoxId = ReadFirefoxId(file),
        };
    }

    internal JsonObject ToJson()
    {
        JsonObject json = Settings.DeepClone().AsObject();
        json.Insert(0, "address", Origin);
        json.Insert(1, FormerAddress.Field, Addresses.FormerJson());
        json["extension_id"] = ExtensionId;
        json["extension_version"] = ExtensionVersion;
        if (FirefoxId is not null)
        {
            json[FirefoxField] = FirefoxId;
        }

        return json;
    }
}
