namespace Custodian.Server.Limits;

/// <summary>The limit that left no place.</summary>
internal enum PlaceLimit
{
    /// <summary>There was a place.</summary>
    None,

    /// <summary>The key holds as many places as it may.</summary>
    OfKey,

    /// <summary>All keys together hold as many places as they may.</summary>
    OfAll,
}

/// <summary>
/// Limits how many places are held at once, in all and by each key. Nobody waits for a place. Remembers only keys that hold one.
/// Thread-safe.
/// </summary>
/// <param name="all">The limit for all keys together; 0 for none.</param>
/// <param name="each">The limit for each key; 0 for none.</param>
/// <param name="freeForEachHeld">A key gets another place only while this many times as many are free as it holds. So a few keys together
/// cannot hold all places. 0 for no such rule.</param>
internal sealed class KeyedPlaces(int all, int each, int freeForEachHeld = 0)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<UInt128, int> _held = [];
    private int _total;

    /// <summary>How many keys hold a place now.</summary>
    internal int Keys
    {
        get
        {
            lock (_gate)
            {
                return _held.Count;
            }
        }
    }

    /// <summary>Takes a place. If there was one, the caller must give it back.</summary>
    internal PlaceLimit TryTake(UInt128 key) => TryTake(key, each, freeForEachHeld);

    /// <summary>The same for a key with limits of its own.</summary>
    internal PlaceLimit TryTake(UInt128 key, int most, int freeForEach)
    {
        lock (_gate)
        {
            int held = _held.GetValueOrDefault(key);
            if (most > 0 && held >= most)
            {
                return PlaceLimit.OfKey;
            }

            if (all > 0 && all - _total <= freeForEach * held)
            {
                return PlaceLimit.OfAll;
            }

            _held[key] = held + 1;
            _total++;
            return PlaceLimit.None;
        }
    }

    internal void GiveBack(UInt128 key)
    {
        lock (_gate)
        {
            _total--;
            if (--_held[key] == 0)
            {
                _held.Remove(key);
            }
        }
    }
}
