using System.Collections.Concurrent;
using Custodian.Server.Data.Postgres;

namespace Custodian.Server.Data;

/// <summary>
/// The database of a node or a vault. Callers pass functions that take a <see cref="Sql"/>. One thread runs many writes in one
/// transaction. A few connections read, so that reads do not wait for its fsync. Other processes, such as an operator's command, may use
/// the same database. Thread-safe.
/// </summary>
internal sealed class Database : IAsyncDisposable
{
    private readonly Sql _writer;
    private readonly GroupCommitLoop _loop;
    private readonly ConcurrentBag<Sql> _readers = [];
    private readonly SemaphoreSlim _freeReaders;
    private int _disposed;
    private long _reconnections;

    /// <summary>Opens the database.</summary>
    /// <param name="prepare">Runs first, on the writer's connection and outside a transaction: it upgrades and checks the database.</param>
    /// <param name="checks">What the writer checks besides the schema's version; null for nothing.</param>
    /// <exception cref="StorageException">It cannot be opened, or is another program's.</exception>
    internal Database(DatabaseOptions options, Action<Sql> prepare, WriteChecks? checks, StoreMetrics metrics, ILogger logger)
    {
        Options = options;
        if (options.IsShared)
        {
            PoolThreads.Reserve(options.Readers);
        }

        _writer = Watched(options.OpenWriter());
        try
        {
            prepare(_writer);
            for (int i = 0; i < options.Readers; i++)
            {
                _readers.Add(Watched(options.OpenReader()));
            }
        }
        catch (Exception failure)
        {
            Close();
            if (failure is InvalidCastException)
            {
                throw StorageException.ForCaller(failure, options.Name);
            }

            throw;
        }

        _writer.IsHurried = true;
        _freeReaders = new SemaphoreSlim(options.Readers);
        _loop = new GroupCommitLoop(options, _writer, checks, metrics, logger);
    }

    internal DatabaseOptions Options { get; }

    /// <summary>How often one of its connections was made again. It rises before that connection is used.</summary>
    internal long Reconnections => Interlocked.Read(ref _reconnections);

    /// <inheritdoc cref="Sql.CommitAge"/>
    internal TimeSpan CommitAge => _writer.CommitAge;

    /// <summary>
    /// Completes if a commit to a file failed and its outcome is unknown. From then on the database takes no calls, and the server must
    /// stop. At its next start it continues with the data on the disk. A shared database reconnects instead.
    /// </summary>
    internal Task<StorageException> Failed => _loop.Failed;

    /// <summary>Reads in one transaction, so that all data shows the same moment.</summary>
    /// <param name="waiting">Ends the wait for a free connection.</param>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal Task<T> ReadAsync<T>(Func<Sql, T> read, CancellationToken waiting) =>
        WithReaderAsync(sql => sql.InSnapshot(read), isHurried: true, waiting);

    /// <summary>
    /// Reads without a transaction: each statement shows a moment of its own. This is for walking through a whole table page by page. One
    /// long transaction would delay the erasure, and so the calls that destroy key material.
    /// </summary>
    /// <inheritdoc cref="ReadAsync"/>
    internal Task<T> ScanAsync<T>(Func<Sql, T> read, CancellationToken waiting) => WithReaderAsync(read, isHurried: false, waiting);

    /// <summary>Writes in a transaction that other calls share. Once this returns, it is durable.</summary>
    /// <param name="write">Does the writing. If it throws, all of it is undone, and the caller gets the exception. If another call
    /// makes the transaction fail, it runs again.</param>
    /// <param name="waiting">Ends the wait for the writer, and for an erasure. A write that has begun is finished.</param>
    /// <param name="expect">Announces its first reads before the batch begins; see <see cref="Sql.Expect"/>.</param>
    /// <exception cref="StorageException">Nothing was written, or the outcome is unknown.</exception>
    internal async Task<T> WriteAsync<T>(Func<Sql, Written<T>> write, WriteTurn turn, CancellationToken waiting, Action<Sql>? expect = null)
    {
        waiting.ThrowIfCancellationRequested();
        var call = new WriteCall<T>(write, turn, expect);
        await _loop.EnqueueAsync(call, waiting).ConfigureAwait(false);
        return await call.WaitAsync(waiting).ConfigureAwait(false);
    }

    /// <summary>A user's write, which is refused if the queue is full.</summary>
    /// <inheritdoc cref="WriteAsync{T}(Func{Sql, Written{T}}, WriteTurn, CancellationToken, Action{Sql})"/>
    internal Task<T> WriteAsync<T>(Func<Sql, T> write, CancellationToken waiting) =>
        WriteAsync(sql => new Written<T>(write(sql)), WriteTurn.IfRoom, waiting);

    /// <summary>A write without a result.</summary>
    /// <inheritdoc cref="WriteAsync{T}(Func{Sql, Written{T}}, WriteTurn, CancellationToken, Action{Sql})"/>
    internal Task WriteAsync(Action<Sql> write, WriteTurn turn, CancellationToken waiting) =>
        WriteAsync(
            sql =>
            {
                write(sql);
                return new Written<bool>(true);
            },
            turn,
            waiting
        );

    /// <summary>
    /// Writes in a transaction and on a connection of its own, as another process would. This is for rare writes that must succeed while
    /// the writer's queue is full or its <see cref="WriteChecks"/> refuse every call.
    /// </summary>
    /// <param name="cancellation">Checked before anything is done.</param>
    /// <exception cref="StorageException">Nothing was written.</exception>
    internal Task<T> WriteApartAsync<T>(Func<Sql, T> write, CancellationToken cancellation) =>
        ApartAsync(sql => sql.InTransaction(() => write(sql)), cancellation);

    /// <inheritdoc cref="WriteApartAsync{T}"/>
    internal Task WriteApartAsync(Action<Sql> write, CancellationToken cancellation) =>
        ApartAsync(sql => sql.InTransaction(() => write(sql)), cancellation);

    /// <summary>Erases overwritten data from the write-ahead log. Returns false if a reader still holds the log.</summary>
    /// <exception cref="StorageException">The log cannot be truncated.</exception>
    internal Task<bool> TryEraseAsync(CancellationToken cancellation) => ApartAsync(sql => sql.TryErase(Erasure.Patience), cancellation);

    /// <summary>Tests whether the database accepts writes, and writes nothing.</summary>
    /// <exception cref="StorageException">It accepts no writes, or another process has locked it.</exception>
    internal Task ProbeAsync(CancellationToken cancellation) => ApartAsync(sql => sql.Probe(), cancellation);

    /// <summary>
    /// Uses the writer and each idle reader once. After a failover they all reconnect now, and not one by one during later calls.
    /// </summary>
    /// <exception cref="StorageException">One of them failed.</exception>
    internal Task UseAllConnectionsAsync(CancellationToken waiting)
    {
        List<Sql> idle = [];
        while (_freeReaders.Wait(0, CancellationToken.None))
        {
            _readers.TryTake(out Sql? reader);
            idle.Add(reader!);
        }

        return Task.WhenAll([
            .. idle.Select(reader => Task.Run(() => ReadAndFree(reader, sql => sql.Finds("SELECT 1"), isHurried: true))),
            WriteAsync(_ => new Written<bool>(true, WriteEffect.None), WriteTurn.Patient, waiting),
        ]);
    }

    /// <summary>Refuses new calls, answers the waiting ones, and closes the database.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) != 0)
        {
            return;
        }

        await _loop.DisposeAsync().ConfigureAwait(false);
        for (int i = 0; i < Options.Readers; i++)
        {
            await _freeReaders.WaitAsync().ConfigureAwait(false);
        }

        Close();
        _freeReaders.Dispose();
    }

    private async Task<T> WithReaderAsync<T>(Func<Sql, T> read, bool isHurried, CancellationToken waiting)
    {
        ObjectDisposedException.ThrowIf(Volatile.Read(ref _disposed) != 0, this);
        if (Failed.IsCompleted)
        {
            throw new StorageException(StorageFault.Unavailable, Failed.Result.Message, Failed.Result);
        }

        await _freeReaders.WaitAsync(waiting).ConfigureAwait(false);
        _readers.TryTake(out Sql? reader);
        return ReadAndFree(reader!, read, isHurried);
    }

    private T ReadAndFree<T>(Sql reader, Func<Sql, T> read, bool isHurried)
    {
        try
        {
            reader.IsHurried = isHurried;
            return read(reader);
        }
        catch (InvalidCastException edited)
        {
            string what = $"the database {Options.Name} was edited or is damaged: {edited.Message}";
            throw new StorageException(StorageFault.Tampered, what, edited);
        }
        finally
        {
            _readers.Add(reader);
            _freeReaders.Release();
        }
    }

    private Sql Watched(Sql sql)
    {
        sql.Reconnecting = () => Interlocked.Increment(ref _reconnections);
        return sql;
    }

    private Task<bool> ApartAsync(Action<Sql> act, CancellationToken cancellation) =>
        ApartAsync(
            sql =>
            {
                act(sql);
                return true;
            },
            cancellation
        );

    private Task<T> ApartAsync<T>(Func<Sql, T> act, CancellationToken cancellation) =>
        Task.Run(
            () =>
            {
                using Sql sql = Options.OpenWriter();
                sql.IsHurried = true;
                return act(sql);
            },
            cancellation
        );

    /// <summary>The writer comes last: the last connection moves the write-ahead log into the database.</summary>
    private void Close()
    {
        foreach (Sql reader in _readers)
        {
            reader.Dispose();
        }

        _writer.Dispose();
    }
}
