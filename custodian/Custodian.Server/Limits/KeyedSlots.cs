namespace Custodian.Server.Limits;

/// <summary>The limit that left no slot.</summary>
internal enum SlotLimit
{
    /// <summary>There was a slot.</summary>
    None,

    /// <summary>The key holds as many slots as it may.</summary>
    OfKey,

    /// <summary>All keys together hold as many slots as they may.</summary>
    OfAll,
}

/// <summary>
/// Limits how many slots are held at once, in all and by each key. Nobody waits for a slot. Remembers only keys that hold one. Thread-safe.
/// </summary>
/// <param name="all">The limit for all keys together; 0 for none.</param>
/// <param name="each">The limit for each key; 0 for none.</param>
/// <param name="freeForEachHeld">A key gets another slot only while this many times as many are free as it holds. So a few keys together
/// cannot hold all slots. 0 for no such rule.</param>
internal sealed class KeyedSlots(int all, int each, int freeForEachHeld = 0)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<UInt128, int> _held = [];
    private int _total;

    /// <summary>How many keys hold a slot now.</summary>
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

    internal bool Holds(UInt128 key)
    {
        lock (_gate)
        {
            return _held.ContainsKey(key);
        }
    }

    /// <summary>Takes a slot. If there was one, the caller must give it back.</summary>
    internal SlotLimit TryTake(UInt128 key) => TryTake(key, each, freeForEachHeld);

    /// <summary>The same for a key with limits of its own.</summary>
    internal SlotLimit TryTake(UInt128 key, int most, int freeForEach)
    {
        lock (_gate)
        {
            int held = _held.GetValueOrDefault(key);
            if (most > 0 && held >= most)
            {
                return SlotLimit.OfKey;
            }

            if (all > 0 && all - _total <= freeForEach * held)
            {
                return SlotLimit.OfAll;
            }

            _held[key] = held + 1;
            _total++;
            return SlotLimit.None;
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
