using System.Net.Sockets;

namespace Custodian.Platform.Connecting;

/// <summary>Tells each <see cref="StallGuard"/> of a client what happens on the client's connections. Thread-safe.</summary>
internal sealed class Traffic
{
    private int _lookups;

    internal event Action<int>? Received;

    internal event Action<int>? Sent;

    internal event Action? LookedUp;

    internal bool IsLookingUp => Volatile.Read(ref _lookups) > 0;

    /// <summary>Keeps the guards from ending a call during a lookup, which must have a time limit of its own.</summary>
    internal async Task<T> AwaitLookupAsync<T>(Func<Task<T>> lookUp)
    {
        Interlocked.Increment(ref _lookups);
        try
        {
            return await lookUp().ConfigureAwait(false);
        }
        finally
        {
            // Lookups that overlap count as one, such as those of a proxy's name and of the server's.
            if (Interlocked.Decrement(ref _lookups) == 0)
            {
                LookedUp?.Invoke();
            }
        }
    }

    internal Stream Meter(Socket socket) => new MeteredStream(socket, this);

    /// <summary>TLS and HTTP move their data through these two methods.</summary>
    private sealed class MeteredStream(Socket socket, Traffic traffic) : NetworkStream(socket, ownsSocket: true)
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            int length = await base.ReadAsync(buffer, cancellationToken).ConfigureAwait(false);
            traffic.Received?.Invoke(length);
            return length;
        }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            traffic.Sent?.Invoke(buffer.Length);
            return base.WriteAsync(buffer, cancellationToken);
        }
    }
}
