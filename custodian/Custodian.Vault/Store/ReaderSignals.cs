using System.Buffers.Binary;
using System.Threading.Channels;

namespace Custodian.Vault.Service.Store;

/// <summary>Wakes the calls that wait for a reader's next event. Remembers only readers with such calls. Thread-safe.</summary>
internal sealed class ReaderSignals
{
    private readonly Lock _gate = new();
    private readonly Dictionary<UInt128, HashSet<Watch>> _watches = [];

    /// <summary>Whether any call waits.</summary>
    internal bool IsWatched
    {
        get
        {
            lock (_gate)
            {
                return _watches.Count > 0;
            }
        }
    }

    /// <summary>The first half of the name of a reader's row.</summary>
    internal static UInt128 KeyOf(ReadOnlySpan<byte> reader) => BinaryPrimitives.ReadUInt128BigEndian(reader);

    /// <summary>Begins to watch. Call this before looking into the database, so that no event falls in between.</summary>
    internal Watch Begin(byte[] reader)
    {
        var watch = new Watch(this, KeyOf(reader));
        lock (_gate)
        {
            _watches.TryAdd(watch.Reader, []);
            _watches[watch.Reader].Add(watch);
        }

        return watch;
    }

    /// <summary>Wakes all who watch these readers. Call this after the commit.</summary>
    /// <param name="readers">Null for all readers.</param>
    internal void Wake(IEnumerable<UInt128>? readers)
    {
        lock (_gate)
        {
            foreach (Watch watch in (readers ?? _watches.Keys).SelectMany(reader => _watches.GetValueOrDefault(reader) ?? []))
            {
                watch.Wake();
            }
        }
    }

    private void End(Watch watch)
    {
        lock (_gate)
        {
            if (_watches.TryGetValue(watch.Reader, out HashSet<Watch>? others) && others.Remove(watch) && others.Count == 0)
            {
                _watches.Remove(watch.Reader);
            }
        }
    }

    /// <summary>The watch of one call.</summary>
    internal sealed class Watch(ReaderSignals signals, UInt128 reader) : IDisposable
    {
        private readonly Channel<bool> _woken = Channel.CreateBounded<bool>(1);

        internal UInt128 Reader => reader;

        /// <summary>Completes when the reader may have got an event since the watch began, or since this completed last.</summary>
        internal Task WokenAsync(CancellationToken end) => _woken.Reader.ReadAsync(end).AsTask();

        internal void Wake() => _woken.Writer.TryWrite(true);

        public void Dispose() => signals.End(this);
    }
}
