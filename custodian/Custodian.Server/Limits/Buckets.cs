namespace Custodian.Server.Limits;

/// <summary>
/// A token bucket for each key. Stores only the time when the bucket will be full again. Thread-safe. The memory is bounded for any number
/// of keys.
/// </summary>
/// <remarks>
/// A forgotten key starts again with a full bucket. To make the server forget a key, an attacker needs as many other keys as it remembers.
/// </remarks>
/// <param name="rate">The rate of each key.</param>
/// <param name="capacity">How many keys to remember at least; never more than twice as many.</param>
/// <param name="time">The clock. Only its monotonic time is used, so a change of the wall clock has no effect.</param>
internal sealed class Buckets(Rate rate, int capacity, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly long _interval = rate.Times > 0 ? Math.Max(1, time.TimestampFrequency * rate.Seconds / rate.Times) : 0;
    private Dictionary<UInt128, long> _young = [];
    private Dictionary<UInt128, long> _old = [];

    /// <summary>How many keys are remembered now.</summary>
    internal int Remembered
    {
        get
        {
            lock (_gate)
            {
                return _young.Count + _old.Count;
            }
        }
    }

    /// <summary>Takes a permit of the key.</summary>
    /// <returns>Null if there was one; otherwise the time until the next one.</returns>
    internal TimeSpan? Take(UInt128 key)
    {
        if (_interval == 0)
        {
            return null;
        }

        lock (_gate)
        {
            TimeSpan? wait = WaitOf(key);
            if (wait is null)
            {
                Charge(key, 1);
            }

            return wait;
        }
    }

    /// <summary>Answers as <see cref="Take"/> would, and takes nothing.</summary>
    internal TimeSpan? WaitOf(UInt128 key) =>
        UntilFull(key) - (_interval * (rate.Burst - 1L)) is > 0 and var early ? time.GetElapsedTime(0, early) : null;

    /// <summary>How many permits the key's bucket lacks. One that is partly back still counts.</summary>
    internal int TakenOf(UInt128 key) => _interval == 0 ? 0 : (int)((UntilFull(key) + _interval - 1) / _interval);

    /// <summary>Takes further permits of the key, even if it has too few. Its next <see cref="Take"/> then waits longer.</summary>
    internal void Charge(UInt128 key, int permits)
    {
        lock (_gate)
        {
            Note(key, Math.Max(FullAt(key), time.GetTimestamp()) + (_interval * permits));
        }
    }

    private long UntilFull(UInt128 key)
    {
        lock (_gate)
        {
            long now = time.GetTimestamp();
            return Math.Max(FullAt(key), now) - now;
        }
    }

    private long FullAt(UInt128 key) => _young.TryGetValue(key, out long at) || _old.TryGetValue(key, out at) ? at : long.MinValue;

    private void Note(UInt128 key, long fullAt)
    {
        if (_young.Count >= capacity)
        {
            (_old, _young) = (_young, []);
        }

        _young[key] = fullAt;
    }
}
