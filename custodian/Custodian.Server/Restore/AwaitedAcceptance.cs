namespace Custodian.Server.Restore;

/// <summary>
/// Caches whether the database is a restored copy whose lost changes an operator must still accept. Callers refresh the cache by polling
/// the database. Thread-safe.
/// </summary>
/// <param name="isAwaited">Whether the operator's acceptance was still missing when the database was opened.</param>
internal sealed class AwaitedAcceptance(bool isAwaited)
{
    private readonly Lock _lock = new();
    private volatile bool _isAwaitedInDatabase = isAwaited;
    private volatile bool _isMarking;
    private int _markings;

    /// <summary>
    /// Whether the operator's acceptance is missing. Also true while the server is still flagging the database as restored.
    /// </summary>
    internal bool IsAwaited => _isAwaitedInDatabase || _isMarking;

    /// <summary>
    /// Reads the restore's state from the database, and updates <see cref="IsAwaited"/>. If the database is flagged as restored while the
    /// query runs, the result may be stale, and so cannot set <see cref="IsAwaited"/> back to false.
    /// </summary>
    internal async Task<Restoration?> ReadAsync(Func<Task<Restoration?>> read)
    {
        int markings = Volatile.Read(ref _markings);
        Restoration? restoration = await read().ConfigureAwait(false);
        lock (_lock)
        {
            bool awaits = restoration is { AwaitsAcceptance: true };
            bool mayBeStale = markings != _markings;
            _isAwaitedInDatabase = awaits || (_isAwaitedInDatabase && mayBeStale);
        }

        return restoration;
    }

    /// <summary>
    /// Sets <see cref="IsAwaited"/>, because a write transaction has found the database flagged as restored. A query that began earlier
    /// cannot clear it.
    /// </summary>
    internal void NoteMark()
    {
        lock (_lock)
        {
            _markings++;
            _isAwaitedInDatabase = true;
        }
    }

    /// <summary>
    /// Sets <see cref="IsAwaited"/> before the server flags the database as restored. If that write fails, the value stays true until a
    /// retry succeeds.
    /// </summary>
    internal void BeginMarking() => _isMarking = true;

    /// <summary>
    /// Call it once the transaction that flags the database as restored has committed. It reads the database again, and
    /// <see cref="IsAwaited"/> follows the database from then on.
    /// </summary>
    /// <param name="read">Calls <see cref="ReadAsync"/>.</param>
    internal async Task EndMarkingAsync(Func<Task> read)
    {
        lock (_lock)
        {
            _markings++;
        }

        await read().ConfigureAwait(false);
        _isMarking = false;
    }
}
