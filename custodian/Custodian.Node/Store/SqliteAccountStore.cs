using Custodian.Node.Backup;
using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>
/// Stores the accounts of one node in an SQLite database. One thread writes many calls in one transaction; a few connections read. Other
/// processes, such as an operator's command, may open the same database. Thread-safe.
/// </summary>
/// <remarks>The MACs show if a row was edited, exchanged, removed or put back, alone or with others of its account, as long as a newer
/// audit entry of the account exists. They cannot show that a whole older database was put back.</remarks>
internal sealed partial class SqliteAccountStore : INodeStore
{
    private const int BodyCacheBytes = 16 * 1024 * 1024;

    private readonly SqliteStoreOptions _options;
    private readonly NodeSecrets _secrets;
    private readonly StoreMetrics _metrics;
    private readonly SqliteConnection _connection;
    private readonly ReaderPool<PooledReader> _readers;
    private readonly GroupCommitLoop _loop;
    private readonly RefusedAccounts _refused;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly RestorationReader _restorations;
    private readonly AwaitedAcceptance _acceptance;
    private int _disposed;

    private SqliteAccountStore(
        SqliteStoreOptions options,
        NodeIdentity identity,
        NodeSecrets secrets,
        SqliteConnection connection,
        StoreMetrics metrics,
        TimeProvider time,
        ILogger logger
    )
    {
        var cache = new BodyCache(BodyCacheBytes);
        (_options, _secrets, _metrics, _connection, Node) = (options, secrets, metrics, connection, identity.Node);
        (_time, _logger) = (time, logger);
        var accounts = new AccountBatch(connection, identity.Node, secrets, cache, time);
        var transaction = new BatchTransaction(connection, options.BusyTimeout, NodeSchema.Migrations, accounts);
        using (var audit = new AuditWriter(connection, identity.Node, secrets, time))
        {
            RestoredCopy.LimitAttempts(connection, secrets, audit, transaction, NowMs(), logger);
        }

        _restorations = new RestorationReader(secrets);
        _acceptance = new AwaitedAcceptance(_restorations.Read(connection) is { AwaitsAcceptance: true });
        _refused = new RefusedAccounts(options, time, logger);
        _readers = new ReaderPool<PooledReader>(options, reader => new PooledReader(reader, secrets, cache));
        _loop = new GroupCommitLoop(options, connection, transaction, metrics, logger);
    }

    public NodeId Node { get; }

    public Task<StorageException> Failed => _loop.Failed;

    /// <summary>
    /// Opens a node's database, and has the HSM open its secrets. Upgrades the schema if <see cref="SqliteStoreOptions.Migrate"/> allows
    /// it. Limits the records of a restored copy to one attempt.
    /// </summary>
    /// <exception cref="StorageException">There is no such database, it has a newer schema, its secrets are not this HSM's, or it cannot be
    /// opened.</exception>
    /// <exception cref="HsmException">The HSM failed.</exception>
    internal static async Task<SqliteAccountStore> OpenAsync(
        SqliteStoreOptions options,
        IHsm hsm,
        StoreMetrics metrics,
        TimeProvider time,
        ILogger<SqliteAccountStore> logger
    )
    {
        NodeIdentity identity = NodeDatabase.ReadIdentity(options);

        // This comes before the secrets are opened, so that an exception leaves none in memory.
        KeyList? first =
            options.Migrate && NodeDatabase.SchemaOf(options) < NodeSchema.WithKeyList
                ? KeyListRow.MakeFirst(await hsm.RefreshKeysAsync().ConfigureAwait(false), options)
                : null;
        NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(options, identity, hsm).ConfigureAwait(false);
        return Open(options, identity, secrets, metrics, time, logger, first);
    }

    /// <summary>Opens the database with open secrets. The store disposes them, also if this fails.</summary>
    /// <param name="metrics">Counts the store's work.</param>
    /// <param name="first">The list of keys for a database of an older schema without such a list.</param>
    /// <exception cref="StorageException">The database cannot be opened, or is of a newer schema.</exception>
    internal static SqliteAccountStore Open(
        SqliteStoreOptions options,
        NodeIdentity identity,
        NodeSecrets secrets,
        StoreMetrics metrics,
        TimeProvider time,
        ILogger logger,
        KeyList? first = null
    )
    {
        SqliteConnection? connection = null;
        try
        {
            connection = SqliteConnections.OpenWriter(options);
            if (options.Migrate)
            {
                Upgrade(connection, secrets, first ?? KeyList.Empty, time);
            }

            Schema.RefuseOlder(connection, NodeSchema.Migrations, "custodian serve");
            return new SqliteAccountStore(options, identity, secrets, connection, metrics, time, logger);
        }
        catch (Exception failure)
        {
            connection?.Dispose();
            secrets.Dispose();
            throw failure is SqliteException sqlite ? SqliteFaults.Translate(sqlite, options.Path) : failure;
        }
    }

    /// <summary>Upgrades the schema. A database without a list of the node's keys gets one in the same step.</summary>
    internal static void Upgrade(SqliteConnection connection, NodeSecrets secrets, KeyList first, TimeProvider time) =>
        Schema.Upgrade(connection, NodeSchema.Migrations, step =>
        {
            if (step == NodeSchema.WithKeyList)
            {
                KeyListRow.Write(connection, secrets, first);
            }

            if (step == NodeSchema.WithLogTree)
            {
                // A database that went back to the older schema may have signed other entries before.
                NodeId node = NodeDatabase.ReadIdentity(connection, connection.DataSource).Node;
                using var audit = new AuditWriter(connection, node, secrets, time);
                audit.Continue(checkpoint: null, awaitsAcceptance: RestorationRow.Read(connection) is { AwaitsAcceptance: true });
            }
        });

    public bool AwaitsAcceptance => _acceptance.IsAwaited;

    public ReadOnlyMemory<byte> RowOf(AccountId account) => RowMacs.NameOf(_secrets, account);

    public Task<Account> ReadAsync(AccountId account, CancellationToken cancellationToken)
    {
        byte[] row = RowMacs.NameOf(_secrets, account);
        return CountTamperedAsync(row, ReadFromPoolAsync(reader => reader.Load(row).Account, cancellationToken));
    }

    public Task<Decision<T>> DecideAsync<T>(AccountId account, Func<Account, Decision<T>> decide, CancellationToken cancellationToken)
        where T : class
    {
        byte[] row = RowMacs.NameOf(_secrets, account);
        return CountTamperedAsync(row, QueueAsync(new WriteCall<T>(row, decide), cancellationToken));
    }

    public Task<Decision<T>> DecidePatientlyAsync<T>(
        AccountId account,
        Func<Account, Decision<T>> decide,
        CancellationToken cancellationToken
    )
        where T : class
    {
        return DecidePatientlyAsync(RowMacs.NameOf(_secrets, account), decide, cancellationToken);
    }

    public Task<Decision<T>> DecidePatientlyAsync<T>(byte[] row, Func<Account, Decision<T>> decide, CancellationToken cancellationToken)
        where T : class => CountTamperedAsync(row, QueuePatientlyAsync(new WriteCall<T>(row, decide), cancellationToken));

    public Task<StoreStatus> ReadStatusAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => SqliteQueries.Status(reader, _restorations, _metrics.TamperedCount), cancellationToken);

    public Task<Restoration?> ReadRestorationAsync(CancellationToken cancellationToken) =>
        _acceptance.ReadAsync(() => ReadFromPoolAsync(reader => _restorations.Read(reader.Connection), cancellationToken));

    public async Task AcceptRestorationAsync(CancellationToken cancellationToken)
    {
        OnOwnConnection(connection =>
        {
            using var audit = new AuditWriter(connection, Node, _secrets, _time);
            RestoredCopy.Accept(connection, _restorations, NowMs(), audit);
        });
        await ReadRestorationAsync(cancellationToken).ConfigureAwait(false);
    }

    public async Task<Destruction> DestroyTamperedAsync(AccountId account, OpensPart opens, CancellationToken cancellationToken)
    {
        Suspects suspects = OnOwnConnection(connection => new SuspectSearch(connection, _secrets, RowMacs.NameOf(_secrets, account)).Run());
        IReadOnlyList<SuspectPart> own = await suspects.FindOwnPartsAsync(opens, cancellationToken).ConfigureAwait(false);

        // The destruction deletes the record of a refusal, which may still be on its way into the database.
        await _refused.WhenWrittenAsync().ConfigureAwait(false);
        return OnOwnConnection(connection => new ForcedDestruction(connection, Node, _secrets, _time).Destroy(suspects, own));
    }

    public Task BackupAsync(string path, CancellationToken cancellationToken) =>
        Task.Run(() => DatabaseBackup.Write(_options, path, _time), cancellationToken);

    public Task ProbeAsync(CancellationToken cancellationToken) => Task.Run(() => WriteProbe.Run(_options), cancellationToken);

    /// <summary>Refuses new calls, answers the waiting ones, closes the database, and zeroes the node's secrets.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) != 0)
        {
            return;
        }

        await _loop.DisposeAsync().ConfigureAwait(false);
        await _refused.DisposeAsync().ConfigureAwait(false);
        _readers.Dispose();
        await _connection.DisposeAsync().ConfigureAwait(false);
        _secrets.Dispose();
    }

    private long NowMs() => _time.GetUtcNow().ToUnixTimeMilliseconds();

    private void OnOwnConnection(Action<SqliteConnection> act) =>
        OnOwnConnection(connection =>
        {
            act(connection);
            return true;
        });

    /// <summary>
    /// For rare operations of the operator. They use their own connection, because the writer's transactions are for calls.
    /// </summary>
    private T OnOwnConnection<T>(Func<SqliteConnection, T> act)
    {
        try
        {
            using SqliteConnection connection = SqliteConnections.OpenWriter(_options);
            return act(connection);
        }
        catch (SqliteException failure)
        {
            throw SqliteFaults.Translate(failure, _options.Path);
        }
    }

    private Task<T> ReadFromPoolAsync<T>(Func<PooledReader, T> read, CancellationToken cancellationToken)
    {
        ObjectDisposedException.ThrowIf(Volatile.Read(ref _disposed) != 0, this);
        return Failed.IsCompleted
            ? Task.FromException<T>(new StorageException(StorageFault.Unavailable, Failed.Result.Message, Failed.Result))
            : _readers.ReadAsync(read, cancellationToken);
    }

    private async Task<Decision<T>> QueueAsync<T>(WriteCall<T> call, CancellationToken cancellationToken)
        where T : class
    {
        cancellationToken.ThrowIfCancellationRequested();
        _loop.Enqueue(call);
        return await call.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    private async Task<Decision<T>> QueuePatientlyAsync<T>(WriteCall<T> call, CancellationToken cancellationToken)
        where T : class
    {
        await _loop.EnqueueAsync(call, cancellationToken).ConfigureAwait(false);
        return await call.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    private async Task<T> CountTamperedAsync<T>(byte[] row, Task<T> outcome)
    {
        try
        {
            return await outcome.ConfigureAwait(false);
        }
        catch (StorageException failure) when (failure.Fault == StorageFault.Tampered)
        {
            _metrics.Tampered();
            _refused.Note(row, failure.Message);
            throw;
        }
    }
}
