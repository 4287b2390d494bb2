using System.Collections.Concurrent;
using System.Text.Json;
using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// A complete set of custodians on loopback: real node processes with their own ports, tokens and databases, an issuer, and the set file
/// for clients. Everything is in one temporary folder, which is deleted afterwards.
/// </summary>
internal sealed class Realm : IAsyncDisposable
{
    private static readonly string[] Regions =
    [
        "eu-west",
        "us-east",
        "ap-south",
        "sa-east",
        "af-south",
        "eu-north",
        "us-west",
        "ap-east",
        "me-central",
    ];

    private readonly CertificateAuthority _authority = new();
    private readonly ConcurrentDictionary<string, string> _routes = [];
    private readonly Lock _writingSet = new();
    private int _subjects;

    private Realm(string folder, int threshold) => (Folder, Threshold) = (folder, threshold);

    internal string Folder { get; }

    internal int Threshold { get; }

    internal string SetId { get; } = "test-set";

    internal TokenIssuer Issuer { get; } = new();

    internal IReadOnlyList<NodeProcess> Nodes { get; private set; } = [];

    /// <summary>The proxies in front of the nodes, in the nodes' order. Empty unless the realm was started with proxies.</summary>
    internal IReadOnlyList<FaultProxy> Proxies { get; private set; } = [];

    /// <summary>The set file, custodians.json.</summary>
    internal string SetFile => Path.Combine(Folder, "custodians.json");

    internal string CaFile => Path.Combine(Folder, "ca.pem");

    internal NodeSurroundings Surroundings { get; private set; } = null!;

    /// <summary>Creates the nodes and starts them.</summary>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="threshold">The threshold; null for the smallest majority.</param>
    /// <param name="firstDelaySeconds">The first delay between attempts; 0 switches delays off.</param>
    /// <param name="proxied">Whether clients reach every node through a <see cref="FaultProxy"/>.</param>
    /// <param name="prepare">Changes a node before its first start.</param>
    /// <param name="init">Further options of <c>custodian init</c> for a node. Nodes are numbered from 1.</param>
    /// <param name="settings">Settings that override the configuration at the first start, as <c>name=value</c>.</param>
    /// <param name="hsm">The HSM of a node, by its number; null for SoftHSM.</param>
    internal static async Task<Realm> StartAsync(
        int nodes,
        int? threshold = null,
        int firstDelaySeconds = 0,
        bool proxied = false,
        Action<NodeProcess>? prepare = null,
        Func<int, string[]>? init = null,
        string[]? settings = null,
        Func<int, OtherHsm?>? hsm = null
    )
    {
        Realm realm = await CreateAsync(nodes, threshold, firstDelaySeconds, init, hsm);
        try
        {
            realm.Nodes.ToList().ForEach(prepare ?? (_ => { }));
            await Task.WhenAll(realm.Nodes.Select(n => n.StartAsync(settings ?? [])));
            if (proxied)
            {
                realm.PutProxiesInFront();
            }

            return realm;
        }
        catch
        {
            await realm.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates the nodes, but does not start them. The parameters are those of <see cref="StartAsync"/>.</summary>
    internal static async Task<Realm> CreateAsync(
        int nodes,
        int? threshold = null,
        int firstDelaySeconds = 0,
        Func<int, string[]>? init = null,
        Func<int, OtherHsm?>? hsm = null
    )
    {
        var realm = new Realm(Directory.CreateTempSubdirectory("custodian-realm-").FullName, threshold ?? (nodes / 2) + 1);
        try
        {
            realm.Surroundings = new NodeSurroundings(realm._authority, realm.Issuer, realm.SetId, firstDelaySeconds);
            File.WriteAllText(realm.CaFile, realm._authority.Pem);
            realm.Nodes = await Task.WhenAll(
                Enumerable.Range(1, nodes).Select(n => realm.MakeNodeAsync(n, init?.Invoke(n) ?? [], hsm?.Invoke(n)))
            );
            realm.WriteSet();
            return realm;
        }
        catch
        {
            await realm.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// The address that clients use for a node: that of a test's own server in front of it, of its proxy, or of the node itself.
    /// </summary>
    internal string AddressOf(NodeProcess node) => _routes.GetValueOrDefault(node.NodeId) ?? ProxyOf(node)?.Address ?? node.Address;

    /// <summary>Calls one node directly with valid tokens for a subject.</summary>
    internal RawCaller CallerFor(NodeProcess node, string subject) =>
        new(AddressOf(node), CaFile, () => Issuer.TokenFor(node.NodeId, subject)) { Subject = subject };

    /// <summary>Parts of the warnings and errors that the tests of this realm cause in the nodes' logs.</summary>
    internal ConcurrentBag<string> Expected { get; } = [.. BusyMachine.Warnings];

    /// <summary>
    /// Changes the address of a node in the set file, so that clients use a server in front of it. Null restores the former address.
    /// Existing clients keep the address that they know.
    /// </summary>
    internal void Route(NodeProcess node, string? address)
    {
        if (address is null)
        {
            _routes.TryRemove(node.NodeId, out _);
        }
        else
        {
            _routes[node.NodeId] = address;
        }

        WriteSet();
    }

    /// <summary>A subject that no other test in this realm uses.</summary>
    internal string NewSubject() => $"subject-{Interlocked.Increment(ref _subjects)}";

    /// <summary>The path of a new file in this realm's folder.</summary>
    internal string NewFile(string name) => Path.Combine(Folder, $"{RandomNumberGenerator.GetHexString(8, lowercase: true)}-{name}");

    /// <summary>Writes a random private key to a file. Returns the file's name.</summary>
    internal string NewKey(int length = 1200)
    {
        string file = NewFile("private.key");
        File.WriteAllBytes(file, RandomNumberGenerator.GetBytes(length));
        return file;
    }

    /// <summary>Tokens for a subject, one for each node id.</summary>
    internal IReadOnlyDictionary<string, string> TokensFor(string subject, Action<Dictionary<string, object?>>? change = null) =>
        Nodes.ToDictionary(n => n.NodeId, n => Issuer.TokenFor(n.NodeId, subject, change));

    /// <summary>Writes a token for each node. Returns the file pattern.</summary>
    internal string WriteTokens(string subject, Action<Dictionary<string, object?>>? change = null)
    {
        string folder = Directory.CreateDirectory(NewFile("tokens")).FullName;
        foreach ((string node, string token) in TokensFor(subject, change))
        {
            File.WriteAllText(Path.Combine(folder, $"{node}.jwt"), token);
        }

        return Path.Combine(folder, "{node_id}.jwt");
    }

    /// <summary>A client on a new device. It knows only the set, and has tokens for a subject.</summary>
    internal CustodianClient Client(string subject, Action<CustodianClientOptions>? change = null, CustodianSet? set = null)
    {
        var options = new CustodianClientOptions
        {
            Token = (node, _) => ValueTask.FromResult(Issuer.TokenFor(node.Value, subject)),
            Stretching = Traffic.Cheap,
            AllowWeakSecret = true,
        };
        Patient.ApplyTo(options);
        change?.Invoke(options);
        return new CustodianClient(set ?? CustodianSet.Load(SetFile), options);
    }

    /// <summary>Enrols the key in a file with the SDK and the cheapest stretching.</summary>
    internal async Task EnrolAsync(string subject, string secret, string keyFile, string label = "")
    {
        await using CustodianClient device = Client(subject);
        EnrollOptions beside = new() { Label = label };
        using EnrollResult enrolled = await device.EnrollAsync(await File.ReadAllBytesAsync(keyFile), secret, beside);
        Assert.True(enrolled.IsComplete, $"not complete: {string.Join(", ", enrolled.Nodes)}");
    }

    /// <summary>Runs <c>custody</c> with valid tokens for a subject.</summary>
    /// <param name="subject">The user.</param>
    /// <param name="secret">The standard input; null for a command that takes no secret.</param>
    /// <param name="command">The command and its options.</param>
    internal Task<ProcessOutcome> CustodyAsync(string subject, string? secret, params string[] command) =>
        CustodyWithAsync(secret, null, [.. command, "--tokens", WriteTokens(subject)]);

    /// <summary>Runs <c>custody</c>. The command must name the tokens itself.</summary>
    internal async Task<ProcessOutcome> CustodyWithAsync(
        string? secret,
        IReadOnlyDictionary<string, string>? environment,
        params string[] command
    )
    {
        await using ChildProcess custody = StartCustody(secret, environment, command);
        return await custody.WaitAsync();
    }

    /// <summary>Starts <c>custody</c>. The command must name the tokens itself.</summary>
    internal ChildProcess StartCustody(string? secret, IReadOnlyDictionary<string, string>? environment, params string[] command)
    {
        string[] input = secret is null ? [] : ["--secret-stdin"];
        return ChildProcess.Start(Programs.Custody, [.. command, "--set", SetFile, .. input], environment, secret);
    }

    /// <summary>Stops all processes and deletes the folder. Fails the test if a node logged an unexpected warning or error.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable part in Proxies.Concat<IAsyncDisposable>(Nodes))
        {
            await part.DisposeAsync();
        }

        string[] complaints =
        [
            .. Nodes.SelectMany(n => n.Complaints).Where(c => !Expected.Any(e => c.Contains(e, StringComparison.Ordinal))),
        ];

        Issuer.Dispose();
        _authority.Dispose();
        Directory.Delete(Folder, recursive: true);
        if (complaints.Length > 0)
        {
            AfterTheTestAttribute.Fail($"nodes logged what no test expected:\n{string.Join('\n', complaints)}");
        }
    }

    private Task<NodeProcess> MakeNodeAsync(int number, string[] init, OtherHsm? hsm)
    {
        string name = $"node-{number}.{Regions[number - 1]}";
        (string region, string folder) = (Regions[number - 1], Path.Combine(Folder, name));
        return hsm is null
            ? NodeProcess.CreateAsync(name, region, folder, Surroundings, init)
            : NodeProcess.CreateAsync(name, region, folder, Surroundings, hsm, init);
    }

    private FaultProxy? ProxyOf(NodeProcess node) => Nodes.Zip(Proxies).FirstOrDefault(p => p.First == node).Second;

    private void PutProxiesInFront()
    {
        Proxies = [.. Nodes.Select(FaultProxy.Start)];
        WriteSet();
    }

    private void WriteSet()
    {
        string set = JsonSerializer.Serialize(
            new
            {
                set_id = SetId,
                threshold = Threshold,
                nodes = Nodes.Select(
                    (n, i) =>
                        new
                        {
                            node_id = n.NodeId,
                            region = n.Region,
                            @operator = $"operator-{i + 1}",
                            address = AddressOf(n),
                            ca_file = "ca.pem",
                        }
                ),
            }
        );
        lock (_writingSet)
        {
            // The file is renamed into place, because another test may be reading it.
            File.WriteAllText($"{SetFile}.new", set);
            File.Move($"{SetFile}.new", SetFile, overwrite: true);
        }
    }
}
