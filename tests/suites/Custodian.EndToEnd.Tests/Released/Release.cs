using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Custodian.Vault;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>
/// Runs today's programs on a copy of what a release stored. Their clocks show a time just after that, because asks and grants expire.
/// </summary>
internal sealed partial class Release : IAsyncDisposable
{
    private const string VaultName = "vault.example";

    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-release-").FullName;
    private readonly List<ChildProcess> _servers = [];
    private readonly TokenIssuer _issuer;

    /// <summary>Today's address for each one that the release knew. Witnesses need these at their start, so they are reserved.</summary>
    private readonly Dictionary<string, string> _addresses = [];

    private Release(string commit, DateTimeOffset time)
    {
        long ahead = time.ToUnixTimeSeconds() - TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        _issuer = new TokenIssuer { Name = "https://login.vault.example", Ahead = TimeSpan.FromSeconds(ahead) };
        Copy(Repository.PathOf($"tests/suites/Custodian.EndToEnd.Tests/Released/{commit}"));
        Write("issuer/jwks.json", _issuer.Jwks);
        Certify();
        if (HasVault && !File.Exists(this["vault.json"]))
        {
            Write("vault.json", $$"""{ "vault_id": "{{VaultName}}", "address": "https://127.0.0.1:0", "ca_file": "ca.pem" }""");
        }

        Update(HasVault ? [this["custodians.json"], this["vault.json"]] : [this["custodians.json"]]);
        foreach (string node in Nodes)
        {
            Write($"nodes/{node}/softhsm2.conf", $"directories.tokendir = {this[$"nodes/{node}/tokens"]}\nlog.level = ERROR\n");
        }
    }

    /// <summary>The names of the nodes whose data is there.</summary>
    internal string[] Nodes =>
        [.. Directory.GetDirectories(this["nodes"]).Select(node => Path.GetFileName(node)).Order(StringComparer.Ordinal)];

    /// <summary>Null until <see cref="StartMailAsync"/>.</summary>
    internal MailServer? Mail { get; private set; }

    /// <summary>The servers may log warnings with these texts.</summary>
    internal string[] Expected { get; set; } = [];

    private bool HasVault => Directory.Exists(this["vault"]);

    /// <summary>The path of a file in the copy.</summary>
    internal string this[string name] => Path.Combine(_folder, name);

    /// <summary>Copies the data of a release into a temporary folder.</summary>
    /// <param name="commit">The name of the release's folder.</param>
    /// <param name="time">What the clocks show at first.</param>
    internal static Release CopyOf(string commit, DateTimeOffset time) => new(commit, time);

    /// <summary>Starts a mail server with the vault's certificate. The servers that start later send their notices there.</summary>
    internal Task StartMailAsync()
    {
        Mail = new MailServer(this["vault"], this["ca.pem"], "tls", NodeProcess.FreeAddress(IPAddress.Loopback));
        return Mail.StartAsync();
    }

    /// <summary>Starts a TPM, and names it in a node's settings.</summary>
    /// <param name="state">The file with its saved memory; null for an empty TPM.</param>
    internal async Task<Swtpm> StartTpmAsync(string node, string? state)
    {
        Swtpm tpm = await Swtpm.StartAsync(state);
        Reconfigure(node, settings => settings["hsm"]!["tcti"] = tpm.Tcti);
        return tpm;
    }

    /// <summary>Starts the nodes whose data is there. The set's other nodes refuse connections.</summary>
    internal async Task StartNodesAsync()
    {
        JsonArray set = Read("custodians.json")["nodes"]!.AsArray();
        await Task.WhenAll(
            Nodes.Select(node =>
            {
                Reconfigure(node, Patient.ApplyToNode);
                return ServeAsync(Programs.Custodian, $"nodes/{node}/node.json", set.Single(named => (string)named!["node_id"]! == node)!);
            })
        );
    }

    internal async Task StartVaultAsync()
    {
        Reconfigure(node: null, vault =>
        {
            Patient.ApplyToServer(vault);
            vault["quota"] = new JsonObject { ["reserve_mib"] = 0 };
        });
        await ServeAsync(Programs.Vault, "vault/vault.json", Read("vault.json"));
    }

    /// <summary>Waits until the servers whose data is there are ready. A server with witnesses listens before they have answered.</summary>
    internal Task UntilReadyAsync()
    {
        IEnumerable<JsonNode?> nodes = Read("custodians.json")["nodes"]!.AsArray().Where(node => Nodes.Contains((string)node!["node_id"]!));
        IEnumerable<JsonNode?> servers = HasVault ? nodes.Append(Read("vault.json")) : nodes;
        return Task.WhenAll(servers.Select(server => WitnessedNodes.UntilSaysAsync((string)server!["address"]!, "ready\n")));
    }

    /// <summary>Updates what <c>custody setup</c> has kept on a device. See <see cref="Update"/>.</summary>
    internal void UpdateSetup(string device)
    {
        string state = this[$"devices/{device}/custody"];
        Update([$"{state}/setup.json", $"{state}/vault.json", .. Directory.GetFiles(state, "key-file.txt", SearchOption.AllDirectories)]);
    }

    /// <summary>Puts today's addresses, certificate and folder into these files.</summary>
    internal void Update(params string[] files)
    {
        string certificate = File.ReadAllText(this["ca.pem"]).Replace("\n", @"\n", StringComparison.Ordinal);
        foreach (string file in files)
        {
            string text = Address().Replace(File.ReadAllText(file), address => TodayFor(address.Value));
            File.WriteAllText(file, Certificate().Replace(text, certificate).Replace("@FOLDER@", _folder, StringComparison.Ordinal));
        }
    }

    /// <summary>Changes the settings of a node, or with null those of the vault.</summary>
    internal void Reconfigure(string? node, Action<JsonObject> change) =>
        Edit(node is null ? "vault/vault.json" : $"nodes/{node}/node.json", change);

    /// <summary>Runs a command of <c>custodian</c>, which must succeed.</summary>
    internal async Task<JsonNode> AtNodeAsync(string node, params string[] command) =>
        Json(await OperateAsync(Programs.Custodian, $"nodes/{node}/node.json", [.. command, "--json"]));

    /// <summary>Runs a command of <c>custodian</c> with a standard input.</summary>
    internal Task<ProcessOutcome> AtNodeWithInputAsync(string node, string input, string[] command) =>
        OperateAsync(Programs.Custodian, $"nodes/{node}/node.json", command, input);

    /// <summary>Runs a command of <c>custodian-vault</c>.</summary>
    internal Task<ProcessOutcome> AtVaultAsync(params string[] command) => OperateAsync(Programs.Vault, "vault/vault.json", command);

    /// <summary>Runs a command of <c>custody</c> that asks the nodes.</summary>
    /// <param name="device">A folder in <c>devices</c>. If there is none of this name, the device is new.</param>
    /// <param name="user">The subject of the tokens.</param>
    /// <param name="input">The standard input.</param>
    internal Task<ProcessOutcome> CustodyAsync(string device, string user, string[] command, string? input = null) =>
        AsSetUpAsync(device, user, [.. command, "--set", this["custodians.json"]], input);

    /// <summary>Runs a command of <c>custody vault</c>. See <see cref="CustodyAsync"/>.</summary>
    /// <param name="root">The file with the user's root secret.</param>
    internal Task<ProcessOutcome> CustodyVaultAsync(string device, string user, string root, string[] command, string? input = null) =>
        AsSetUpAsync(device, user, ["vault", .. command, "--vault", this["vault.json"], "--root", this[root]], input);

    /// <summary>Runs a command of <c>custody</c>, and adds only the user's tokens. See <see cref="CustodyAsync"/>.</summary>
    internal Task<ProcessOutcome> AsSetUpAsync(string device, string user, string[] command, string? input = null) =>
        OfflineAsync(device, [.. command, "--tokens", WriteTokens(user)], input);

    /// <summary>Writes a user's tokens for all servers. Returns the value for <c>--tokens</c>.</summary>
    /// <param name="issued">When they were issued; null for now.</param>
    internal string WriteTokens(string user, DateTimeOffset? issued = null)
    {
        long time = (issued ?? TimeProvider.System.GetUtcNow() + _issuer.Ahead).ToUnixTimeSeconds();
        void Date(Dictionary<string, object?> claims) => (claims["iat"], claims["exp"]) = (time, time + 3600);

        Write($"tokens/{VaultName}.jwt", VaultTokenFor(user, Date));
        foreach (string node in Read("custodians.json")["nodes"]!.AsArray().Select(node => (string)node!["node_id"]!))
        {
            Write($"tokens/{node}.jwt", _issuer.TokenFor(node, user, Date));
        }

        return this["tokens/{node_id}.jwt"];
    }

    /// <summary>Runs a command of <c>custody</c>, and adds nothing.</summary>
    internal async Task<ProcessOutcome> OfflineAsync(string device, string[] command, string? input = null)
    {
        await using ChildProcess custody = Start([$"XDG_STATE_HOME={this[$"devices/{device}"]}", Programs.Custody, .. command], input);
        return await custody.WaitAsync();
    }

    /// <summary>Runs <c>custody deployment make</c>, which writes <c>deployment/out/current</c>. Returns the fingerprint.</summary>
    /// <param name="last">The folder in <c>deployment/out</c> that the release wrote last.</param>
    internal async Task<string?> MakeDeploymentAsync(string last)
    {
        Directory.CreateSymbolicLink(this["deployment/out/current"], last);
        string[] make = ["deployment", "make", this["deployment/deployment.json"], "--out", this["deployment/out"], "--json"];
        string[] app = Directory.Exists(this["deployment/app"]) ? ["--app", this["deployment/app"]] : [];
        return (string?)Json(await OfflineAsync("operator", [.. make, .. app]))["fingerprint"];
    }

    /// <summary>An account of the SDK for .NET, whose clock shows the servers' time. See <see cref="CustodyAsync"/>.</summary>
    internal CustodianAccount AccountOn(string device, string user) =>
        CustodianAccount.FromFiles(
            _folder,
            (node, _) => ValueTask.FromResult(_issuer.TokenFor(node, user)),
            new()
            {
                StateFolder = this[$"devices/{device}"],
                IsKeyRandom = true,
                ConfigureNodes = nodes =>
                {
                    Patient.ApplyTo(nodes);
                    nodes.TimeProvider = new ShiftedClock(_issuer.Ahead);
                },
            }
        );

    /// <summary>Makes a call whose request has only the vault's name, which is field 15. Returns the bytes of the answer.</summary>
    internal async Task<byte[]> CallVaultAsync(string user, string call)
    {
        using var caller = new RawCaller((string)Read("vault.json")["address"]!, this["ca.pem"], () => VaultTokenFor(user));
        return await caller.CallAsync(
            "custodian.vault.v1.Vault",
            call,
            [(15 << 3) | 2, (byte)VaultName.Length, .. Encoding.ASCII.GetBytes(VaultName)]
        );
    }

    /// <summary>Recovers a key on the device <c>new-USER</c> into <c>USER.back</c>, and compares it with the stored file.</summary>
    internal async Task AssertRecoversAsync(string user, string secret, string key)
    {
        Expect.Success(await CustodyAsync($"new-{user}", user, ["recover", this[$"{user}.back"], "--secret-stdin"], secret));
        Assert.Equal(Sha256Of(key), Sha256Of($"{user}.back"));
    }

    internal string Sha256Of(string file) => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(this[file])));

    /// <summary>The output of a command, which must have succeeded.</summary>
    internal static JsonNode Json(ProcessOutcome outcome) => JsonNode.Parse(Expect.Success(outcome).Output)!;

    /// <summary>Stops the servers, and asserts that they logged no error and no unexpected warning.</summary>
    internal async Task StopAsync()
    {
        _servers.ForEach(server => server.Terminate());
        foreach (ChildProcess server in _servers.ToArray())
        {
            string[] lines = Expect.Success(await server.WaitAsync()).All.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            Assert.All(lines.Where(line => !BusyMachine.Explains(line) && !Expected.Any(line.Contains)), line =>
                Assert.Contains("\"LogLevel\":\"Information\"", line, StringComparison.Ordinal)
            );
            _servers.Remove(server);
            await server.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ChildProcess server in _servers)
        {
            await server.DisposeAsync();
        }

        await (Mail?.DisposeAsync() ?? ValueTask.CompletedTask);
        _issuer.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private string TodayFor(string address) =>
        _addresses.TryGetValue(address, out string? today)
            ? today
            : _addresses[address] = $"https://{NodeProcess.FreeAddress(IPAddress.Loopback)}";

    /// <param name="published">The server's entry in the set file, or vault.json.</param>
    private Task<string> ServeAsync(string program, string configuration, JsonNode published)
    {
        Edit(configuration, settings => settings["listen"] = new Uri((string)published["address"]!).Authority);
        string ready = Beside(configuration, "address");
        _servers.Add(
            Operate(
                program,
                configuration,
                ["serve", "--ready-file", ready, .. (Mail?.Settings ?? []).Select(setting => $"--override={setting}")]
            )
        );
        return _servers[^1].ServingAsync(ready);
    }

    private async Task<ProcessOutcome> OperateAsync(string program, string configuration, string[] command, string? input = null)
    {
        await using ChildProcess process = Operate(program, configuration, command, input);
        return await process.WaitAsync();
    }

    private ChildProcess Operate(string program, string configuration, string[] command, string? input = null) =>
        Start([$"SOFTHSM2_CONF={Beside(configuration, "softhsm2.conf")}", program, .. command, "--config", this[configuration]], input);

    private string VaultTokenFor(string user, Action<Dictionary<string, object?>>? change = null) =>
        _issuer.TokenFor(VaultName, user, change + (claims => claims["scope"] = "vault"));

    /// <param name="line">Environment variables, a program and its arguments.</param>
    private ChildProcess Start(string[] line, string? input = null) =>
        ChildProcess.Start("env", [.. FakeClock.Shifted(_issuer.Ahead).Split(' '), .. line], input: input);

    private string Beside(string file, string name) => Path.Combine(Path.GetDirectoryName(this[file])!, name);

    /// <summary>Git keeps no file modes, and the programs refuse secrets that others can read.</summary>
    private void Copy(string stored)
    {
        foreach (string file in Directory.EnumerateFiles(stored, "*", SearchOption.AllDirectories))
        {
            string copy = Place(Path.GetRelativePath(stored, file));
            File.Copy(file, copy);
            File.SetUnixFileMode(copy, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    /// <summary>Gives all servers one certificate that is valid whatever a clock shows, and makes the clients trust it.</summary>
    private void Certify()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=server", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using X509Certificate2 certificate = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200));
        Write("ca.pem", certificate.ExportCertificatePem());
        foreach (string server in Nodes.Select(node => $"nodes/{node}").Concat(HasVault ? ["vault"] : []))
        {
            OwnCertificate.Write(certificate, this[server]);
        }
    }

    private void Edit(string name, Action<JsonObject> change)
    {
        JsonObject json = Read(name);
        change(json);
        Write(name, json.ToJsonString());
    }

    private JsonObject Read(string name) => JsonNode.Parse(File.ReadAllText(this[name]))!.AsObject();

    private void Write(string name, string text) => File.WriteAllText(Place(name), text);

    /// <summary>Makes the folders of a file, each for its owner alone. Returns the file's path.</summary>
    private string Place(string name)
    {
        string folder = _folder;
        foreach (string part in name.Split('/')[..^1])
        {
            folder = Path.Combine(folder, part);
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }

        return this[name];
    }

    [GeneratedRegex(@"https://127\.0\.0\.1:\d+")]
    private static partial Regex Address();

    [GeneratedRegex("-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----")]
    private static partial Regex Certificate();

    private sealed class ShiftedClock(TimeSpan ahead) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + ahead;
    }
}
