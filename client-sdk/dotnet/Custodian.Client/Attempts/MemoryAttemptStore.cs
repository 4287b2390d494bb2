namespace Custodian.Client;

/// <summary>Remembers tries until the process ends. Share one among the clients of an app. Thread-safe.</summary>
public sealed class MemoryAttemptStore : IAttemptStore
{
    private const int Most = 4096;

    private readonly Lock _lock = new();
    private readonly HashSet<string> _known = [];
    private readonly Queue<string> _order = [];

    /// <inheritdoc/>
    public void Add(ReadOnlySpan<byte> digest)
    {
        string name = Convert.ToHexStringLower(digest);
        lock (_lock)
        {
            if (_known.Add(name))
            {
                _order.Enqueue(name);
            }

            if (_order.Count > Most)
            {
                _known.Remove(_order.Dequeue());
            }
        }
    }

    /// <inheritdoc/>
    public bool Contains(ReadOnlySpan<byte> digest)
    {
        string name = Convert.ToHexStringLower(digest);
        lock (_lock)
        {
            return _known.Contains(name);
        }
    }
}
