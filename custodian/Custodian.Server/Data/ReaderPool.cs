using System.Collections.Concurrent;
using Custodian.Server.Data.Sqlite;

namespace Custodian.Server.Data;

/// <summary>
/// A few connections for reads, so that reads do not wait for the writer and its fsync. One call at a time uses a connection.
/// </summary>
internal sealed class ReaderPool<TReader> : IDisposable
    where TReader : IDisposable
{
    private readonly ConcurrentBag<TReader> _idle = [];
    private readonly SemaphoreSlim _free;
    private readonly int _size;
    private readonly string _path;

    /// <param name="options">The database, and how many connections read it.</param>
    /// <param name="prepare">Makes a reader of a connection, and takes it over.</param>
    internal ReaderPool(SqliteStoreOptions options, Func<SqliteConnection, TReader> prepare)
    {
        (_size, _path) = (options.Readers, options.Path);
        _free = new SemaphoreSlim(_size);
        for (int i = 0; i < _size; i++)
        {
            _idle.Add(prepare(SqliteConnections.OpenReader(options)));
        }
    }

    /// <summary>Reads with a free connection.</summary>
    /// <exception cref="StorageException">The read failed.</exception>
    internal async Task<T> ReadAsync<T>(Func<TReader, T> read, CancellationToken cancellationToken)
    {
        await _free.WaitAsync(cancellationToken).ConfigureAwait(false);
        _idle.TryTake(out TReader? reader);
        try
        {
            return read(reader!);
        }
        catch (SqliteException failure)
        {
            throw SqliteFaults.Translate(failure, _path);
        }
        catch (InvalidCastException edited)
        {
            throw new StorageException(StorageFault.Tampered, $"the database {_path} was edited or is damaged: {edited.Message}", edited);
        }
        finally
        {
            _idle.Add(reader!);
            _free.Release();
        }
    }

    /// <summary>Waits for running reads, and closes the connections.</summary>
    public void Dispose()
    {
        for (int i = 0; i < _size; i++)
        {
            _free.Wait();
        }

        foreach (TReader reader in _idle)
        {
            reader.Dispose();
        }

        _free.Dispose();
    }
}
