namespace Custodian.Server.Limits;

/// <summary>
/// A queue for each key. Limits how many calls of a key run at once, and how many run or wait. Remembers only keys with calls. Thread-safe.
/// </summary>
/// <param name="through">The most calls of a key that run at once; 0 sets no limit.</param>
/// <param name="here">The most calls of a key that run or wait; 0 sets no limit.</param>
internal sealed class AccountQueues<TKey>(int through, int here)
    where TKey : notnull
{
    private readonly Lock _gate = new();
    private readonly Dictionary<TKey, Line> _lines = [];

    /// <summary>The number of keys with calls.</summary>
    internal int Keys
    {
        get
        {
            lock (_gate)
            {
                return _lines.Count;
            }
        }
    }

    /// <summary>Waits until the call may run, in the order of arrival. A call that ran must end with <see cref="Leave"/>.</summary>
    /// <returns>False, at once, if too many calls of the key run or wait.</returns>
    /// <exception cref="OperationCanceledException">Cancelled while waiting.</exception>
    internal async ValueTask<bool> EnterAsync(TKey key, CancellationToken waiting)
    {
        if (Join(key) is not { } line)
        {
            return false;
        }

        try
        {
            // A call takes a free turn even if its time to wait is over already.
            if (!await line.Turns.WaitAsync(TimeSpan.Zero, CancellationToken.None))
            {
                await line.Turns.WaitAsync(waiting);
            }

            return true;
        }
        catch
        {
            Part(key, line);
            throw;
        }
    }

    /// <summary>Ends a call, so that the next one of the key can run.</summary>
    internal void Leave(TKey key)
    {
        Line line;
        lock (_gate)
        {
            line = _lines[key];
        }

        line.Turns.Release();
        Part(key, line);
    }

    private Line? Join(TKey key)
    {
        lock (_gate)
        {
            if (!_lines.TryGetValue(key, out Line? line))
            {
                _lines[key] = line = new Line(new SemaphoreSlim(through > 0 ? through : int.MaxValue));
            }

            if (here > 0 && line.Here >= here)
            {
                return null;
            }

            line.Here++;
            return line;
        }
    }

    private void Part(TKey key, Line line)
    {
        lock (_gate)
        {
            if (--line.Here == 0)
            {
                _lines.Remove(key);
                line.Turns.Dispose();
            }
        }
    }

    private sealed class Line(SemaphoreSlim turns)
    {
        internal SemaphoreSlim Turns => turns;

        internal int Here { get; set; }
    }
}
