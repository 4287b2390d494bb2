using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Serialization;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A real vault. The nodes of a realm can witness its log.</summary>
internal sealed class WitnessedVault : IAsyncDisposable
{
    internal const string Name = "vault.example";

    private static readonly JsonSerializerOptions s_withoutNulls = new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    private readonly Realm _realm;
    private readonly string _folder;
    private readonly List<VaultClient> _devices = [];
    private ChildProcess? _process;

    private WitnessedVault(Realm realm) => (_realm, _folder) = (realm, Directory.CreateDirectory(realm.NewFile("vault")).FullName);

    internal string DatabaseFile => Path.Combine(_folder, "data", "vault.db");

    /// <summary>https://host:port of the present process.</summary>
    internal string Address { get; private set; } = "";

    /// <summary>The file with the keys of the vault's log.</summary>
    internal string KeysFile => Path.Combine(_folder, "vault-keys.json");

    internal ChildProcess Process => _process!;

    internal int ProcessId => _process!.Id;

    internal string ConfigFile => Path.Combine(_folder, "vault.json");

    /// <summary>Makes the vault, which does not serve yet.</summary>
    /// <param name="realm">The set of nodes that witness it.</param>
    /// <param name="nodesKeys">The file with the keys of the nodes' logs; null for a vault without witnesses.</param>
    /// <param name="configure">Changes its configuration.</param>
    internal static async Task<WitnessedVault> CreateAsync(Realm realm, string? nodesKeys, Action<JsonObject>? configure = null)
    {
        var vault = new WitnessedVault(realm);
        realm.Surroundings.Authority.Issue(vault._folder);
        File.WriteAllText(Path.Combine(vault._folder, "jwks.json"), realm.Issuer.Jwks);
        JsonObject configuration = JsonSerializer
            .SerializeToNode(
                new
                {
                    vault_id = Name,
                    listen = $"{NodeProcess.Host}:0",
                    data = "data",
                    tls = new { certificate = "tls.pem", key = "tls.key" },
                    issuers = new[] { new { issuer = realm.Issuer.Name, jwks_file = "jwks.json" } },
                    quota = new { reserve_mib = 0 },
                    witness = nodesKeys is null ? null : new { set_files = new[] { realm.SetFile }, keys = nodesKeys },
                },
                s_withoutNulls
            )!
            .AsObject();
        Patient.ApplyToServer(configuration);
        configure?.Invoke(configuration);
        File.WriteAllText(vault.ConfigFile, configuration.ToJsonString());
        Expect.Success(await vault.RunAsync("init"));
        await File.WriteAllTextAsync(vault.KeysFile, Expect.Success(await vault.RunAsync("log", "keys", "--json")).Output);
        return vault;
    }

    /// <summary>Runs a command of <c>custodian-vault</c>.</summary>
    internal Task<ProcessOutcome> RunAsync(params string[] command) =>
        ChildProcess.RunAsync(Programs.Vault, [.. command, "--config", ConfigFile]);

    /// <param name="environment">Further variables of its process.</param>
    /// <param name="settings">Settings that replace the usual ones, as <c>name=value</c>.</param>
    internal async Task StartAsync(IReadOnlyDictionary<string, string>? environment = null, params string[] settings)
    {
        string ready = Path.Combine(_folder, "address");
        File.Delete(ready);
        IEnumerable<string> overrides = settings.SelectMany(setting => new[] { "--override", setting });
        _process = ChildProcess.Start(Programs.Vault, ["serve", "--config", ConfigFile, "--ready-file", ready, .. overrides], environment);
        Address = await _process.ServingAsync(ready);
    }

    internal async Task StopAsync()
    {
        _process!.Terminate();
        Expect.Success(await _process.WaitAsync());
    }

    /// <summary>Opens a user's vault on a device.</summary>
    /// <param name="store">The device's memory of the vault.</param>
    /// <param name="discard">Whether the device forgets this memory, because the vault's operator says that the vault was restored.</param>
    internal async Task<VaultClient> OpenAsync(IVaultStore store, bool discard = false)
    {
        VaultOptions options = OptionsFor("anna") with { Store = store, DiscardStore = discard };
        VaultClient device = await VaultClient.OpenAsync(SHA256.HashData("anna"u8), options);
        _devices.Add(device);
        return device;
    }

    /// <summary>Options of the SDK for a user.</summary>
    internal VaultOptions OptionsFor(string user) =>
        Patient.AppliedTo(
            new VaultOptions
            {
                Vault = VaultId.Parse(Name),
                Address = new Uri(Address),
                Token = _ => ValueTask.FromResult(_realm.Issuer.TokenFor(Name, user, claims => claims["scope"] = "vault")),
                Authorities = [X509CertificateLoader.LoadCertificateFromFile(_realm.CaFile)],
                ReadingKeyBits = 0,
                MaxRetries = 0,
            }
        );

    /// <summary>Stores a text.</summary>
    internal static Task<VaultItem> PutAsync(VaultClient device, string text) =>
        device.PutAsync(new MemoryStream(Encoding.UTF8.GetBytes(text)), new VaultCard(text, "text/plain"));

    /// <summary>Waits until the nodes hold the whole log.</summary>
    internal Task WitnessedAsync() => WitnessedNodes.WitnessedAsync(Name, DatabaseFile, "log", [.. _realm.Nodes]);

    public async ValueTask DisposeAsync()
    {
        _devices.ForEach(device => device.Dispose());
        if (_process is { } process)
        {
            await process.DisposeAsync();
        }
    }
}
