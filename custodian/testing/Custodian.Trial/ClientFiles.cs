using System.Text.Json;

namespace Custodian.Trial;

/// <summary>Writes the files that an operator would publish, once for each SDK: TypeScript cannot pin, and C# demands TLS.</summary>
internal static class ClientFiles
{
    internal const string SetFile = "custodians.json";
    internal const string DotnetFolder = "dotnet";

    internal static void Write(TrialFolder folder, TrialSettings settings, TrialServers servers)
    {
        WriteFor("", name => servers.ByName[name].PlainAddress, pins: null);
        WriteFor(DotnetFolder, name => servers.ByName[name].TlsAddress, [servers.Pin]);

        void WriteFor(string sdk, Func<string, string> addressOf, string[]? pins)
        {
            const string Vault = TrialServers.VaultName;
            var nodes = servers.NodeNames.Select(name => new Node(name, $"region-{name}", $"operator-{name}", addressOf(name), pins));
            Put(SetFile, new Set(TrialServers.SetName, settings.Threshold, nodes));
            Put("vault.json", settings.HasVault ? new Place(Vault, addressOf(Vault), pins) : null);
            Put("vault-keys.json", servers.VaultLogKey is { } key ? new Dictionary<string, string[]> { [Vault] = [key] } : null);

            void Put(string name, object? content) =>
                folder.Write(Path.Combine(sdk, name), content is null ? null : JsonSerializer.Serialize(content, Terminal.Readable));
        }
    }

    private sealed record Set(string SetId, int Threshold, IEnumerable<Node> Nodes);

    private sealed record Node(string NodeId, string Region, string Operator, string Address, string[]? SpkiSha256);

    private sealed record Place(string VaultId, string Address, string[]? SpkiSha256);
}
