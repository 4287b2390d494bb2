using System.Diagnostics.Metrics;
using Custodian.Node.Verify;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// A node's database in its own folder. Tests can open, close, copy and edit it. The node's secrets always stay the same.
/// </summary>
internal sealed class StoreFolder : IDisposable
{
    internal static readonly NodeId Node = NodeId.Parse("node-a.example");

    /// <summary>The tables that each schema after the second has added.</summary>
    private static readonly (int Schema, string[] Tables)[] Later =
    [
        (3, ["key_uses", "key_list"]),
        (4, ["log_blocks", "log_checkpoint"]),
        (5, ["witnessed_logs", "log_forks", "safe_checkpoint", "audit_key_peers"]),
        (6, ["ended_logins", "notice_addresses", "notice_mails", "notice_webhooks", "sheet_keys"]),
    ];

    private readonly byte[] _keys = RandomNumberGenerator.GetBytes(NodeSecrets.KeySize * 3);
    private readonly ServiceProvider _metering = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly string _root;

    /// <param name="parent">The parent folder; null for the usual place.</param>
    /// <param name="isShared">True for PostgreSQL; false for the database of this pass.</param>
    internal StoreFolder(string? parent = null, bool isShared = false)
    {
        _root = parent is null
            ? Directory.CreateTempSubdirectory("custodian-store-").FullName
            : Directory.CreateDirectory(Path.Combine(parent, "custodian-store-" + Path.GetRandomFileName())).FullName;
        Options = Patient.Store(Path.Combine(_root, "custodian.db"));
        Options = isShared ? Options.OnPostgres() : Options.OfThisPass();
        NodeDatabase.Create(Options, new NodeIdentity(Node, new byte[] { 1, 2, 3 }, 1_790_000_000_000));
    }

    internal DatabaseOptions Options { get; set; }

    internal SteppedTime Time { get; } = new();

    /// <summary>The metrics of the last opened store.</summary>
    internal StoreMetrics Metrics { get; private set; } = null!;

    internal string PathOf(string name) => Path.Combine(_root, name);

    internal NodeSecrets Secrets() => NodeSecrets.Adopt(Pinned.Copy(_keys));

    internal NodeStore Open(DatabaseOptions? options = null, ILogger? logger = null)
    {
        Metrics = new StoreMetrics(_metering.GetRequiredService<IMeterFactory>().Create(NodeMeter.Name));
        options ??= Options;
        NodeId node = NodeDatabase.ReadIdentity(options).Node;
        return NodeStore
            .OpenAsync(options, node, Secrets(), KeyList.Empty, Metrics, Time, logger ?? NullLogger.Instance)
            .GetAwaiter()
            .GetResult();
    }

    /// <summary>Opens a node's database as the node does. The HSM opens the node's secrets.</summary>
    internal static Task<NodeStore> OpenAsync(DatabaseOptions options, IHsm hsm)
    {
        using ServiceProvider metering = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var metrics = new StoreMetrics(metering.GetRequiredService<IMeterFactory>().Create(NodeMeter.Name));
        return NodeStore.OpenAsync(options, hsm, metrics, options.Clock, NullLogger<NodeStore>.Instance);
    }

    /// <summary>Opens another connection to the database, as another program would.</summary>
    internal SqliteConnection Connect() => Patient.Connect(Options.Path);

    /// <summary>
    /// A connection that reads the database as it is now, until it is disposed. Meanwhile nobody can erase the write-ahead log.
    /// </summary>
    internal SqliteConnection Reading()
    {
        SqliteConnection reader = Connect();
        reader.Run("BEGIN");
        reader.Number("SELECT count(*) FROM records");
        return reader;
    }

    /// <summary>Does what <c>custodian verify</c> does.</summary>
    internal VerificationReport Verify()
    {
        using NodeSecrets secrets = Secrets();
        return new DatabaseVerifier(Options, secrets, new VerificationProgress(_ => { }, TimeProvider.System)).Run(CancellationToken.None);
    }

    /// <summary>Edits the database directly. Returns how many rows that changed.</summary>
    internal int Tamper(string sql)
    {
        if (Options.IsShared)
        {
            return Options.Edit(sql);
        }

        using SqliteConnection connection = Connect();
        connection.Run("PRAGMA foreign_keys = OFF");
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteNonQuery();
    }

    internal long Number(string sql) => Options.Read(connection => connection.Number(sql));

    /// <summary>SQL that turns a database into one of an earlier schema.</summary>
    internal static string BackTo(int schema) =>
        string.Concat(
            Later.Where(later => later.Schema > schema).SelectMany(later => later.Tables).Select(table => $"DROP TABLE {table}; ")
        ) + $"PRAGMA user_version = {schema}";

    /// <summary>Replaces the contents of a database with SQLite's own backup function, while a node may use it.</summary>
    internal static void Copy(string from, string to)
    {
        using SqliteConnection source = Patient.Connect(from);
        using SqliteConnection target = Patient.Connect(to);
        source.BackupDatabase(target);
    }

    /// <summary>Saves the database as it is. The action puts that back, while a node may use it.</summary>
    internal Action Save()
    {
        if (Options.IsShared)
        {
            string script = Options.SaveRows();
            return () => Options.Edit(script);
        }

        string older = PathOf(Path.GetRandomFileName());
        Copy(Options.Path, older);
        return () => Copy(older, Options.Path);
    }

    /// <summary>Copies the files to a new folder, as a crash at this moment would leave them. The shared memory is left out.</summary>
    internal DatabaseOptions CopyAsAfterACrash()
    {
        string copy = Directory.CreateDirectory(Path.Combine(_root, Path.GetRandomFileName())).FullName;
        string path = Path.Combine(copy, "custodian.db");
        File.Copy(Options.Path, path);
        if (File.Exists(Options.Path + "-wal"))
        {
            File.Copy(Options.Path + "-wal", path + "-wal");
        }

        return Options with
        {
            Path = path,
        };
    }

    /// <summary>The bytes of the database file and of its write-ahead log.</summary>
    internal byte[] BytesOnDisk()
    {
        byte[] log = File.Exists(Options.Path + "-wal") ? FileInUse.Read(Options.Path + "-wal") : [];
        return [.. FileInUse.Read(Options.Path), .. log];
    }

    public void Dispose()
    {
        _metering.Dispose();
        Directory.Delete(_root, recursive: true);
    }
}

/// <summary>A clock that a test sets.</summary>
internal sealed class SteppedTime : TimeProvider
{
    internal long Ms { get; set; } = 1_790_000_000_000;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeMilliseconds(Ms);
}
