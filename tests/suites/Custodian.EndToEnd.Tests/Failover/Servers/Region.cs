namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>
/// A region on loopback: a PostgreSQL cluster, an S3 server, and a node and a vault with two replicas each. Two further nodes stand for
/// other regions. They witness both logs, and the replicated node witnesses theirs and the vault's.
/// </summary>
internal sealed class Region : IAsyncDisposable
{
    private readonly ITestOutputHelper _output;
    private readonly List<ReplicatedServer> _servers = [];
    private readonly long _begun = TimeProvider.System.GetTimestamp();

    private Region(Realm realm, int standbys, ITestOutputHelper output)
    {
        (Realm, Database, _output) = (realm, new PostgresCluster(standbys), output);
        S3 = new S3Server(Path.Combine(realm.Folder, "s3"));
        realm.Expected.Add(WitnessedNodes.Uncosigned);
    }

    internal Realm Realm { get; }

    internal PostgresCluster Database { get; }

    internal S3Server S3 { get; }

    /// <summary>The node, and the vault if the region has one.</summary>
    internal IReadOnlyList<ReplicatedServer> Servers => _servers;

    internal ReplicatedServer Node => _servers[0];

    internal ReplicatedServer Vault => _servers[1];

    internal bool HasVault => _servers.Count > 1;

    internal IEnumerable<NodeProcess> Witnesses => Realm.Nodes.Skip(1);

    internal IEnumerable<Replica> Replicas => _servers.SelectMany(server => server.Replicas);

    /// <summary>Parts of the warnings and errors that the test causes in the replicas' logs.</summary>
    internal List<string> Expected { get; } = [.. ReplicaLogs.OfOutages];

    /// <summary>Starts a whole region, with two standbys.</summary>
    internal static async Task<Region> StartAsync(ITestOutputHelper output) =>
        await new Region(await Realm.CreateAsync(3), standbys: 2, output).SetUpAsync(withVault: true);

    /// <summary>Starts only the node's replicas, a primary and one standby.</summary>
    internal static async Task<Region> StartSmallAsync(ITestOutputHelper output) =>
        await new Region(await Realm.CreateAsync(1), standbys: 1, output).SetUpAsync(withVault: false);

    /// <summary>Starts or continues every server, each after those that it needs.</summary>
    internal async Task RepairAsync()
    {
        await Task.WhenAll(Database.RepairAsync(), HasVault ? S3.RepairAsync() : Task.CompletedTask);
        IEnumerable<Machine> others = _servers.SelectMany(server => server.Machines).Except(Node.Replicas);
        await Task.WhenAll([RepairNodeAsync(), .. others.Select(machine => machine.RepairAsync())]);
    }

    internal Task ReadyAsync() => Task.WhenAll(_servers.Select(server => server.UntilSaysAsync("ready\n")));

    /// <summary>Adds a line to the test's output.</summary>
    internal void Tell(string what) =>
        _output.WriteLine(
            $"{TimeProvider.System.GetUtcNow():HH:mm:ss.f} ({TimeProvider.System.GetElapsedTime(_begun).TotalSeconds:0} s) {what}"
        );

    /// <summary>Ends all processes. Fails the test if a log has a secret, or a warning that the test did not expect.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (Machine machine in _servers.SelectMany(server => server.Machines).Append(S3))
        {
            await machine.DisposeAsync();
        }

        string[] secrets = [.. new[] { Database.Primary["password"], S3["secret-key"] }.Where(File.Exists).Select(File.ReadAllText)];
        ReplicaLogs.Check(_servers, secrets, [.. Expected, .. Realm.Expected], _output);
        await Database.DisposeAsync();
        await Realm.DisposeAsync();
    }

    /// <summary>
    /// Starts the node's replicas in turn, because they share a SoftHSM token. At each login, SoftHSM empties the token's file and unlocks
    /// it before it writes it back, so another process may find no token. A frozen replica goes first, because it may hold database locks.
    /// </summary>
    private async Task RepairNodeAsync()
    {
        foreach (Replica replica in Node.Replicas.OrderBy(replica => replica.IsDown))
        {
            await replica.RepairAsync();
        }
    }

    private async Task<Region> SetUpAsync(bool withVault)
    {
        try
        {
            await Task.WhenAll(Database.RepairAsync(), withVault ? S3.RepairAsync() : Task.CompletedTask);
            var setup = new RegionSetup(Realm, Database);
            _servers.Add(await setup.MakeNodeAsync());
            _servers.AddRange(withVault ? [await setup.MakeVaultAsync(S3)] : []);
            await Task.WhenAll([RepairAsync(), .. Witnesses.Select(witness => witness.StartAsync())]);
            await ReadyAsync();
            Tell($"the region is ready; seed {Effort.Seed}");
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }
}
