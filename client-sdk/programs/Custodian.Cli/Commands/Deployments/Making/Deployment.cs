using Custodian.Cli.State.Setup;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A description that has passed every rule, and the files for clients and servers that follow from it. Touches no file.</summary>
internal sealed record Deployment(
    Description Description,
    MadeSet Custodians,
    MadeSet? Service,
    CustodianLogin Login,
    ImmutableArray<Warning> Warnings
)
{
    /// <summary>The folder with the files that <c>custody setup</c> reads.</summary>
    internal const string Published = "published";

    /// <summary>The custodians' set file in that folder.</summary>
    internal const string SetName = "custodians.json";

    /// <summary>The set file of the app's service in that folder.</summary>
    internal const string ServiceName = "service.json";

    /// <summary>The file that every node and the vault name in their setting <c>deployment</c>.</summary>
    internal const string ServersName = "servers.json";

    /// <summary>The custodians' set, and then the service's.</summary>
    internal ImmutableArray<MadeSet> Sets => Service is null ? [Custodians] : [Custodians, Service];

    /// <summary>The log keys of all nodes.</summary>
    internal IEnumerable<(string Server, ImmutableArray<NoteKey> Keys)> NodeKeys =>
        Sets.SelectMany(set => set.Cards).Where(card => !card.LogKeys.IsEmpty).Select(card => (card.Node.NodeId, card.LogKeys));

    /// <summary>The log keys of the vault, if there is one.</summary>
    internal IEnumerable<(string Server, ImmutableArray<NoteKey> Keys)> VaultKeys =>
        Description.Vault is { } vault ? [(vault.Place.Id.Value, vault.LogKeys)] : [];

    /// <param name="former">The files that are published now; null for a new deployment.</param>
    /// <exception cref="CommandFailedException">A rule is broken; names the file and the field.</exception>
    internal static Deployment Of(Description wanted, FormerDeployment? former)
    {
        List<Warning> warnings = [];
        var custodians = MadeSet.Of(wanted.Custodians, former?.Custodians, warnings);
        MadeSet? service = wanted.App?.Service is { } own ? MadeSet.Of(own, former?.Service, warnings) : null;
        CustodianLogin login = ParseLogin(wanted.Login, custodians.Set);
        if (former is not null)
        {
            ChangeRules.Check(wanted, former, warnings);
        }

        Deployment made = new(wanted, custodians, service, login, [.. warnings]);
        made.RequireDistinctNames();
        return made;
    }

    /// <summary>Log keys in the form of <c>log-keys.json</c>. A node may be in both sets.</summary>
    internal static JsonObject KeysJson(IEnumerable<(string Server, ImmutableArray<NoteKey> Keys)> logs) =>
        new(
            logs.GroupBy(log => log.Server, log => log.Keys.Select(key => key.ToString()))
                .Select(log =>
                    KeyValuePair.Create<string, JsonNode?>(
                        log.Key,
                        new JsonArray([.. log.SelectMany(keys => keys).Distinct().Select(key => (JsonNode)key)])
                    )
                )
        );

    /// <summary>The content of <c>vault.json</c>; null without a vault. The vault names people as the nodes do.</summary>
    internal JsonObject? VaultJson()
    {
        JsonObject? vault = Description.Vault?.Entry.Json.DeepClone().AsObject();
        if (vault is not null && Description.Login.Json["subject_claim"] is { } claim)
        {
            vault["subject_claim"] = claim.DeepClone();
        }

        return vault;
    }

    /// <summary>The fingerprints that <c>custody setup</c> computes from the published files.</summary>
    internal SetupFingerprint Fingerprint() => SetupFingerprint.Of(Custodians.Set, Login, Companions());

    /// <summary>The published files and <c>servers.json</c>, by their paths.</summary>
    internal Dictionary<string, byte[]> Files()
    {
        CompanionFiles companions = Companions();
        Dictionary<string, string?> published = new(Authorities()!)
        {
            [SetName] = JsonText.Indented(Custodians.Json),
            [ServiceName] = Service is null ? null : JsonText.Indented(Service.Json),
            [CustodianLogin.FileName] = JsonText.Indented(Description.Login.Json),
            [CustodianLogKeys.FileName] = companions.LogKeys,
            [CompanionFiles.VaultName] = companions.Vault,
            [VaultCard.AuthoritiesFile] = companions.VaultCertificates,
            [CompanionFiles.VaultKeysName] = companions.VaultKeys,
        };
        var files = published
            .Where(file => file.Value is not null)
            .ToDictionary(file => $"{Published}/{file.Key}", file => Encoding.UTF8.GetBytes(file.Value!));
        files[ServersName] = Encoding.UTF8.GetBytes(JsonText.Indented(ServersJson()));
        return files;
    }

    private static CustodianLogin ParseLogin(Section login, CustodianSet set)
    {
        try
        {
            return CustodianLogin.Parse(login.Json.ToJsonString(), set);
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage($"{login.File}: login: {wrong.Message}");
        }
    }

    private void RequireDistinctNames()
    {
        IEnumerable<CustodianNode> nodes = Sets.SelectMany(made => made.Set.Nodes.Concat(made.Set.Gone));
        if (Description.Vault?.Place.Id.Value is { } vault && nodes.Any(node => node.Id.Value == vault))
        {
            throw Description.Vault.Entry.Wrong("vault_id", "another name than those of the nodes: the vault would get a node's tokens");
        }

        // The service's public secret would use up the attempts of people who have custodians.
        if (Service?.Set.Id is { } service && (service.FreshStartOf ?? service) == Custodians.Set.Id)
        {
            throw Description.Root.Wrong("app.service.set_id", "another than that of the custodians");
        }
    }

    private CompanionFiles Companions() =>
        VaultJson() is { } vault
            ? new(
                JsonText.Indented(KeysJson(NodeKeys)),
                JsonText.Indented(vault),
                Description.Vault!.Authorities,
                JsonText.Indented(KeysJson(VaultKeys))
            )
            : new(JsonText.Indented(KeysJson(NodeKeys)), null, null, null);

    private IEnumerable<KeyValuePair<string, string>> Authorities() => Sets.SelectMany(set => set.Authorities).DistinctBy(file => file.Key);

    private JsonObject ServersJson()
    {
        JsonObject issuer = Description.Login.Copy("issuer", "subject_claim", "login_life_s", "vault_login_life_s", "continues");
        issuer.Insert(1, "client_ids", new JsonArray((JsonNode)Login.ClientId));
        JsonObject servers = new() { ["issuers"] = new JsonArray(issuer) };

        // The web app's origin comes first, where AppAddresses looks for it.
        string[] origins = [.. Description.Origins.Prepend(Description.App?.Origin).OfType<string>().Distinct()];
        if (origins.Length > 0)
        {
            servers["origins"] = new JsonArray([.. origins.Select(origin => (JsonNode)origin)]);
        }

        servers["sets"] = new JsonArray([.. Sets.Select(set => set.Json.DeepClone())]);
        if (Authorities().Any())
        {
            servers["authorities"] = new JsonObject(
                Authorities().Select(file => KeyValuePair.Create<string, JsonNode?>(file.Key, file.Value))
            );
        }

        servers["log_keys"] = KeysJson(NodeKeys);
        if (Description.Vault is { } vault)
        {
            servers["vault"] = new JsonObject { ["vault_id"] = vault.Place.Id.Value, ["log_keys"] = KeysJson(VaultKeys) };
        }

        return servers;
    }
}
