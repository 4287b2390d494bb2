using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// Nodes that witness one another's audit logs and the log of a vault. They are set up as operators do it: each prints its keys, and all
/// get the set file and the keys.
/// </summary>
[CollectionDefinition(Collection)]
public sealed class WitnessedNodes : IAsyncLifetime, ICollectionFixture<WitnessedNodes>
{
    /// <summary>The name of the collection of tests that share these nodes.</summary>
    public const string Collection = "witnessed nodes";

    /// <summary>A part of the message that a node logs if a peer is away or lies. Tests that cause this expect it.</summary>
    internal const string Uncosigned = "has not cosigned the audit log for a minute";

    /// <summary>Asks servers of a test, whatever their certificates.</summary>
    internal static HttpClient Http { get; } =
        new(
            new HttpClientHandler
            {
                ServerCertificateCustomValidationCallback = HttpClientHandler.DangerousAcceptAnyServerCertificateValidator,
            }
        )
        {
            Timeout = Patience.Limit,
        };

    internal Realm Realm { get; private set; } = null!;

    /// <summary>The vault. It does not serve until a test starts it.</summary>
    internal WitnessedVault Vault { get; private set; } = null!;

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        Realm = await Realm.CreateAsync(3);
        Realm.Expected.Add("the database is older than it was");
        Realm.Expected.Add("this database is a copy");
        Realm.Expected.Add(Uncosigned);
        Vault = await WitnessedVault.CreateAsync(Realm, KeysFileOf(Realm));
        foreach (NodeProcess node in Realm.Nodes)
        {
            node.Reconfigure(settings =>
                settings["witness"] = new JsonObject { ["logs"] = new JsonArray(WitnessedVault.Name), ["log_keys"] = Vault.KeysFile }
            );
        }

        await WitnessOneAnotherAsync(Realm);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Vault.DisposeAsync();
        await Realm.DisposeAsync();
    }

    /// <summary>Starts new nodes that witness one another, and waits until they are ready.</summary>
    /// <param name="realm">The nodes, which were created but not started.</param>
    /// <param name="settings">Settings that override the configuration at this start, as <c>name=value</c>.</param>
    internal static async Task WitnessOneAnotherAsync(Realm realm, params string[] settings)
    {
        foreach (NodeProcess node in realm.Nodes)
        {
            await ExchangeKeysAsync(realm, node);
            node.Reconfigure(changed =>
            {
                JsonNode witness = changed["witness"] ??= new JsonObject();
                witness["set_files"] = realm.SetFile;
                witness["keys"] = KeysFileOf(realm);
            });
        }

        await Task.WhenAll(realm.Nodes.Select(node => node.StartAsync(settings)));
        await Task.WhenAll(realm.Nodes.Select(ReadyAsync));
    }

    /// <summary>The file with the log keys of all nodes.</summary>
    internal static string KeysFileOf(Realm realm) => Path.Combine(realm.Folder, "log-keys.json");

    /// <summary>Gives the current log keys of one node to all nodes.</summary>
    internal static async Task ExchangeKeysAsync(Realm realm, NodeProcess node) =>
        await File.AppendAllTextAsync(KeysFileOf(realm), Expect.Success(await node.RunAsync("log", "keys", "--json")).Output);

    /// <summary>Waits until a node is ready.</summary>
    internal static Task ReadyAsync(NodeProcess node) => UntilSaysAsync(node, "ready\n");

    /// <summary>Waits until a node's <c>/readyz</c> contains a text.</summary>
    internal static Task UntilSaysAsync(NodeProcess node, string text) => UntilSaysAsync(node.Address, text);

    /// <summary>The same for any server.</summary>
    internal static async Task UntilSaysAsync(string address, string text)
    {
        string said = "";
        await UntilAsync(
            async () =>
            {
                using HttpResponseMessage answer = await Http.GetAsync(new Uri($"{address}/readyz"));
                said = await answer.Content.ReadAsStringAsync();
                return said.Contains(text, StringComparison.Ordinal);
            },
            () => $"{address} says '{said}', not '{text}'"
        );
    }

    /// <summary>Waits until a node refuses Evaluate because its database is older than it was.</summary>
    internal static Task UntilBehindAsync(NodeProcess node) =>
        UntilSaysAsync(node, "the database is a copy that lacks changes, which is not accepted yet");

    /// <summary>Accepts what a node has forgotten, as its operator does, and waits until it is ready.</summary>
    internal static async Task AcceptAsync(NodeProcess node)
    {
        string words = Expect.ExitCode(2, await node.RunAsync("restore", "--accept", "yes")).WordsToAccept;
        Expect.Success(await node.RunAsync("restore", "--accept", words));
        await ReadyAsync(node);
    }

    /// <summary>Copies a database as SQLite's own tools do it, while other programs use both files.</summary>
    internal static void CopyDatabase(string from, string to)
    {
        using SqliteConnection source = Database.Open(from);
        using SqliteConnection target = Database.Open(to);
        source.BackupDatabase(target);
    }

    /// <summary>The checkpoint that a peer holds of a node.</summary>
    internal static string HeldBy(NodeProcess peer, NodeProcess node) => HeldBy(peer, node.NodeId);

    /// <summary>Waits until other nodes hold the whole audit log of a node.</summary>
    internal static Task WitnessedAsync(NodeProcess node, params NodeProcess[] peers) =>
        WitnessedAsync(node.NodeId, node.DatabaseFile, "audit", peers);

    /// <summary>The same for any server.</summary>
    /// <param name="server">Its name.</param>
    /// <param name="database">Its database.</param>
    /// <param name="table">The table of its log.</param>
    /// <param name="peers">The nodes that must hold it.</param>
    internal static Task WitnessedAsync(string server, string database, string table, NodeProcess[] peers) =>
        UntilAsync(
            () =>
            {
                string whole = $"\n{Read(database, $"SELECT max(id) FROM {table}")}\n";
                return Task.FromResult(peers.All(peer => HeldBy(peer, server).Contains(whole, StringComparison.Ordinal)));
            },
            () => $"the log of {server} is not witnessed"
        );

    private static string HeldBy(NodeProcess peer, string server) =>
        (string?)Read(peer.DatabaseFile, $"SELECT note FROM witnessed_logs WHERE node_id = '{server}'") ?? "";

    private static object? Read(string database, string sql)
    {
        using SqliteConnection connection = Database.Open(database);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    /// <summary>Waits until a condition holds. Fails with the problem after <see cref="Patience.Limit"/>.</summary>
    internal static async Task UntilAsync(Func<Task<bool>> holds, Func<string> problem)
    {
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50), TimeProvider.System);
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        while (!await holds())
        {
            Assert.False(patience.IsCancellationRequested, problem());
            await poll.WaitForNextTickAsync();
        }
    }
}
