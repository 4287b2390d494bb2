using System.Runtime.CompilerServices;
using Custodian.Server.Log;
using Custodian.Server.Restore;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Store;

/// <summary>The database and the contents of one vault. Thread-safe.</summary>
internal sealed partial class VaultStore : IWitnessedStore, IAsyncDisposable
{
    private readonly SqliteStoreOptions _options;
    private readonly SqliteConnection _connection;
    private readonly GroupCommitLoop _loop;
    private readonly ReaderPool<SqliteConnection> _readers;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly AwaitedAcceptance _acceptance;

    private VaultStore(
        SqliteStoreOptions options,
        VaultIdentity identity,
        SqliteConnection connection,
        StoreMetrics metrics,
        TimeProvider time,
        ILogger logger
    )
    {
        (_options, Identity, _connection, _time, _logger) = (options, identity, connection, time, logger);
        _acceptance = new AwaitedAcceptance(VaultRestoration.Read(connection) is { AwaitsAcceptance: true });
        Rows = new AccountRows(identity.RowKey);
        Contents = new ContentFolder(Path.GetDirectoryName(options.Path)!);
        Contents.Make();
        _readers = new ReaderPool<SqliteConnection>(options, reader => reader);
        var transaction = new BatchTransaction(connection, options.BusyTimeout, VaultSchema.Migrations);
        _loop = new GroupCommitLoop(options, connection, transaction, metrics, logger);
    }

    internal VaultIdentity Identity { get; }

    internal VaultId Vault => Identity.Vault;

    internal AccountRows Rows { get; }

    internal ContentFolder Contents { get; }

    internal ReaderSignals Signals { get; } = new();

    public Task<StorageException> Failed => _loop.Failed;

    /// <summary>
    /// Opens the database for the only server that serves it, and upgrades its schema. If the database is a copy, it awaits the operator's
    /// acceptance.
    /// </summary>
    /// <exception cref="StorageException">There is no vault's database, or it has a newer schema.</exception>
    internal static VaultStore Open(SqliteStoreOptions options, StoreMetrics metrics, TimeProvider time, ILogger logger)
    {
        SqliteConnection? connection = null;
        try
        {
            connection = SqliteConnections.OpenWriter(options);
            VaultSchema.Upgrade(connection);
            if (!Schema.HasExpectedTables(connection, VaultSchema.Migrations))
            {
                LogOtherTables(logger, options.Path);
            }

            VaultIdentity identity = VaultDatabase.ReadIdentity(connection);
            VaultRestoration.BeginWithCopy(connection, identity, time.GetUtcNow().ToUnixTimeMilliseconds());
            return new VaultStore(options, identity, connection, metrics, time, logger);
        }
        catch (Exception failure)
        {
            connection?.Dispose();
            throw SqliteFaults.ForCaller(failure, options.Path);
        }
    }

    /// <summary>Writes in a transaction that other calls share. Once this returns, it is durable.</summary>
    /// <param name="write">Does the writing. If it throws, all of it is undone, and the caller gets the exception. If another call fills
    /// the disk, it runs again.</param>
    /// <param name="waiting">Ends the wait for the writer. A write that has begun is finished.</param>
    /// <exception cref="StorageException">Nothing was written, or the outcome is unknown.</exception>
    internal async Task<T> WriteAsync<T>(Func<SqliteConnection, T> write, CancellationToken waiting)
    {
        waiting.ThrowIfCancellationRequested();
        T? result = default;
        var queued = new TableWrite(connection => result = write(connection));
        _loop.Enqueue(queued);
        await queued.WaitAsync(waiting);
        return result!;
    }

    /// <summary>The same for a write that has events for readers. Their waiting calls are woken after the commit.</summary>
    internal async Task<T> WriteAsync<T>(Func<SqliteConnection, GrantEventWriter, T> write, CancellationToken waiting)
    {
        HashSet<UInt128> told = [];
        T result = await WriteAsync(connection => write(connection, new GrantEventWriter(connection, told)), waiting);
        Signals.Wake(told);
        return result;
    }

    /// <summary>Reads in one transaction, so that all data shows the same moment.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal Task<T> ReadAsync<T>(Func<SqliteConnection, T> read, CancellationToken waiting) =>
        _readers.ReadAsync(
            connection =>
            {
                connection.Run("BEGIN");
                try
                {
                    return read(connection);
                }
                finally
                {
                    connection.RollBackIfOpen();
                }
            },
            waiting
        );

    public Task ProbeAsync(CancellationToken cancellationToken) => Task.Run(() => WriteProbe.Run(_options), cancellationToken);

    public Task<long> ReadNewestEntryAsync(CancellationToken cancellationToken) => ReadAsync(VaultLogTable.ReadNewest, cancellationToken);

    public async IAsyncEnumerable<TreeEntry> ReadTreeEntriesAsync(long from, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (await ReadAsync(connection => VaultLogTable.ReadPage(connection, from), cancellationToken) is { Count: > 0 } page)
        {
            foreach (TreeEntry entry in page)
            {
                yield return entry;
            }

            from = page[^1].Id + 1;
        }
    }

    public Task<long> ReadEpochAsync(long size, CancellationToken cancellationToken) =>
        ReadAsync(connection => VaultLogTable.ReadEpoch(connection, size), cancellationToken);

    public Task<List<byte[]>> ReadEntriesAsync(long from, int count, CancellationToken cancellationToken) =>
        ReadAsync(connection => VaultLogTable.ReadEntries(connection, from, count), cancellationToken);

    public Task<IReadOnlyList<byte[]>> ReadLogBlocksAsync(CancellationToken cancellationToken) =>
        ReadAsync(VaultLogTable.ReadBlocks, cancellationToken);

    public Task KeepCheckpointAsync(string checkpoint, long first, IReadOnlyList<byte[]> blocks, CancellationToken cancellationToken) =>
        WriteAsync(
            connection =>
            {
                VaultLogTable.Keep(connection, checkpoint, first, blocks);
                return true;
            },
            cancellationToken
        );

    public bool AwaitsAcceptance => _acceptance.IsAwaited;

    public Task<Restoration?> ReadRestorationAsync(CancellationToken cancellationToken) =>
        _acceptance.ReadAsync(() => ReadAsync(VaultRestoration.Read, cancellationToken));

    /// <inheritdoc/>
    /// <remarks>Does nothing if an earlier call has already marked this loss: the operator may have accepted it since.</remarks>
    public async Task MarkBehindAsync(long lostEpoch, CancellationToken cancellationToken)
    {
        _acceptance.BeginMarking();
        await WriteAsync(
            connection =>
            {
                if (VaultLogTable.ReadEpoch(connection, long.MaxValue) <= lostEpoch)
                {
                    VaultRestoration.Begin(connection, Vault, copiedMs: 0, lostEpoch, _time.GetUtcNow().ToUnixTimeMilliseconds());
                }

                return true;
            },
            cancellationToken
        );
        await _acceptance.EndMarkingAsync(() => ReadRestorationAsync(cancellationToken));
        LogBehind(_logger);
    }

    public Task<string?> ReadCheckpointAsync(CancellationToken cancellationToken) =>
        ReadAsync(VaultLogTable.ReadCheckpoint, cancellationToken);

    public Task KeepSafeCheckpointAsync(string checkpoint, CancellationToken cancellationToken) =>
        WriteAsync(
            connection =>
            {
                SafeCheckpoint.Write(connection, checkpoint);
                return true;
            },
            cancellationToken
        );

    public Task<string?> ReadSafeCheckpointAsync(CancellationToken cancellationToken) => ReadAsync(SafeCheckpoint.Read, cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _loop.DisposeAsync();
        _readers.Dispose();
        await _connection.DisposeAsync();
    }

    [LoggerMessage(
        3,
        LogLevel.Error,
        "the database is older than it was, or another copy of this vault runs: the witnesses hold checkpoints of entries that it lacks; the vault refuses Change and Read"
    )]
    private static partial void LogBehind(ILogger logger);

    [LoggerMessage(
        4,
        LogLevel.Warning,
        "the tables of {Database} are not those that this program makes; unless you added a table or an index, find out who changed them"
    )]
    private static partial void LogOtherTables(ILogger logger, string database);
}
