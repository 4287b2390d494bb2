namespace Custodian.Server.Restore;

/// <summary>
/// Whether an operator must still accept what a restored database has forgotten. The database is read for this again and again.
/// Thread-safe.
/// </summary>
/// <param name="isAwaited">Whether the database awaited the acceptance when it was opened.</param>
internal sealed class AwaitedAcceptance(bool isAwaited)
{
    private readonly Lock _lock = new();
    private volatile bool _isNoted = isAwaited;
    private volatile bool _isMarking;
    private int _markings;

    /// <summary>Whether the acceptance is missing, or the database is being marked as a copy.</summary>
    internal bool IsAwaited => _isNoted || _isMarking;

    /// <summary>Reads what the database says. A reading from before a marking does not undo that.</summary>
    internal async Task<Restoration?> ReadAsync(Func<Task<Restoration?>> read)
    {
        int markings = Volatile.Read(ref _markings);
        Restoration? restoration = await read().ConfigureAwait(false);
        lock (_lock)
        {
            bool awaits = restoration is { AwaitsAcceptance: true };
            _isNoted = awaits || (_isNoted && markings != _markings);
        }

        return restoration;
    }

    /// <summary>Notes that a write transaction has found the mark. A reading from before that does not undo this.</summary>
    internal void NoteMark()
    {
        lock (_lock)
        {
            (_markings, _isNoted) = (_markings + 1, true);
        }
    }

    /// <summary>Begins to mark the database. If that fails, the acceptance is awaited until another attempt ends.</summary>
    internal void BeginMarking() => _isMarking = true;

    /// <summary>Takes in what the database says once the mark is committed.</summary>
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
