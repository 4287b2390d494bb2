using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>
/// The app's settings, as they follow from the published files. The site and the extension are made from this alone, so that anybody can
/// make them again.
/// </summary>
/// <param name="Custodians">The set file, and all files that the fingerprint covers.</param>
/// <param name="Service">The set file of the app's service; null if there is none.</param>
internal sealed record PublishedApp(AppFile App, SetCopy Custodians, SetCopy? Service)
{
    /// <summary>Whether a server has pins or an authority of its own.</summary>
    internal bool HasOwnTrust =>
        Sets.SelectMany(set => Parse(Deployment.SetName, set.Set)["nodes"]!.AsArray())
            .Append(VaultJson())
            .Any(server => server?["spki_sha256"] is not null || server?["ca_file"] is not null);

    private ImmutableArray<SetCopy> Sets => Service is null ? [Custodians] : [Custodians, Service];

    /// <param name="read">Reads the published files.</param>
    /// <exception cref="CommandFailedException">A file is missing, or cannot be read.</exception>
    internal static async Task<PublishedApp> ReadAsync(AppFile app, SetCopy.Neighbour read, CancellationToken cancellation)
    {
        string set = await read(Deployment.SetName, cancellation) ?? throw Missing(Deployment.SetName);
        SetCopy custodians = await SetCopy.ReadAsync(set, read, cancellation) with
        {
            Companions = await CompanionFiles.ReadAsync(read, Refuse, cancellation),
        };
        SetCopy? service = await read(Deployment.ServiceName, cancellation) is { } text
            ? await SetCopy.ReadAsync(text, read, cancellation)
            : null;
        return custodians.Login is null ? throw Missing(CustodianLogin.FileName) : new PublishedApp(app, custodians, service);

        static void Refuse(string name, string mistake) => throw CommandFailedException.Usage($"cannot read {name}: {mistake}");
    }

    internal static CommandFailedException Missing(string name) =>
        CommandFailedException.Usage(
            $"the published files have no {name}",
            "name the folder published, or the app's address with /setup/, of a deployment that this version has made"
        );

    /// <summary>The content of the site's <c>settings.json</c>.</summary>
    internal JsonObject Settings()
    {
        CompanionFiles files = Custodians.CompanionsOrNone;
        JsonObject settings = App.Settings.DeepClone().AsObject();
        settings["login"] = Parse(CustodianLogin.FileName, Custodians.Login!);
        settings["custodians"] = Parse(Deployment.SetName, Custodians.Set);
        AddIfThere("service", Service is null ? null : Parse(Deployment.ServiceName, Service.Set));
        AddIfThere("vault", VaultJson());

        // The nodes come first, so that a vault's operator cannot name a key for a node.
        settings["log_keys"] = new JsonObject(
            Parse(CustodianLogKeys.FileName, files.LogKeys ?? "{}")
                .Concat(Parse(CompanionFiles.VaultKeysName, files.VaultKeys ?? "{}"))
                .DistinctBy(log => log.Key)
                .Select(log => KeyValuePair.Create(log.Key, log.Value?.DeepClone()))
        );
        AddIfThere("trust", HasOwnTrust ? "browser" : null);
        return settings;

        void AddIfThere(string field, JsonNode? value)
        {
            if (value is not null)
            {
                settings[field] = value;
            }
        }
    }

    /// <summary>The origins that the app may call, in the order of <c>headers.ts</c>.</summary>
    /// <param name="source">Where the addresses come from, for the message.</param>
    /// <exception cref="CommandFailedException">A browser cannot use the address of a server.</exception>
    internal ImmutableArray<string> Origins(string source)
    {
        List<(string Field, string Address)> addresses =
        [
            ("login.issuer", Custodians.Parse().Login!.Issuer),
            .. App.Settings["login_origins"]?.AsArray().Select(address => ("app.login_origins", (string)address!)) ?? [],
            .. Sets.SelectMany(set => set.Parse().Set.Nodes)
                .Select(node => ($"the address in the card of {node.Id}", node.Address.OriginalString)),
        ];
        if (Custodians.CompanionsOrNone.Place is { } vault)
        {
            addresses.Add(("the address in the vault's card", vault.Address.OriginalString));
        }

        return [.. addresses.Select(OriginOf).Distinct()];

        string OriginOf((string Field, string Address) named) =>
            WebOrigin.Of(named.Address)
            ?? throw CommandFailedException.Usage($"{source}: {named.Field} should be {WebOrigin.Form}, for the web app");
    }

    private static JsonObject Parse(string name, string text) => Section.Parse(name, text).Json;

    private JsonObject? VaultJson() => Custodians.CompanionsOrNone.Vault is { } text ? Parse(CompanionFiles.VaultName, text) : null;
}
