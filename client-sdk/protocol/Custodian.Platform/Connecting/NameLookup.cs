using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Custodian.Platform.Connecting;

/// <summary>
/// Looks a name up for each connection, but uses its last known addresses if the name server is slow or fails (RFC 8767). A lookup goes on
/// after its caller has given up, so that the next try has its result. Thread-safe.
/// </summary>
internal sealed class NameLookup(Func<string, Task<IPAddress[]>> lookUp, TimeProvider time)
{
    /// <summary>How long a caller waits for the name server if addresses are known.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);

    internal static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    /// <summary>Limits the memory, because strangers choose some names, such as the website of a request.</summary>
    private const int MostNames = 256;

    private readonly ConcurrentDictionary<string, Name> _names = [];

    /// <summary>Each lookup gets its own thread, because it blocks, and a few slow ones would starve the thread pool.</summary>
    internal static NameLookup OfSystem { get; } =
        new(
            host =>
                Task.Factory.StartNew(() => Dns.GetHostAddresses(host), default, TaskCreationOptions.LongRunning, TaskScheduler.Default),
            TimeProvider.System
        );

    /// <exception cref="SocketException">The name does not exist, or no name server answers.</exception>
    internal async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellation)
    {
        if (_names.Count > MostNames)
        {
            _names.Clear();
        }

        Name name = _names.GetOrAdd(host, _ => new Name());
        Task<IPAddress[]> lookup;
        lock (name)
        {
            lookup = name.Lookup = name.Lookup is { IsCompleted: false } running ? running : RefreshAsync(host, name);
        }

        IPAddress[]? known = name.Last is { } last && time.GetElapsedTime(last.At) < Lifetime ? last.Addresses : null;
        try
        {
            return await lookup.WaitAsync(known is null ? Timeout.InfiniteTimeSpan : Patience, time, cancellation).ConfigureAwait(false);
        }
        catch (Exception failure)
            when (known is not null && failure is TimeoutException or SocketException { SocketErrorCode: SocketError.TryAgain })
        {
            return known;
        }
    }

    private async Task<IPAddress[]> RefreshAsync(string host, Name name)
    {
        IPAddress[] addresses = await lookUp(host).ConfigureAwait(false);
        name.Last = new Answer(addresses, time.GetTimestamp());
        return addresses;
    }

    private sealed record Answer(IPAddress[] Addresses, long At);

    private sealed class Name
    {
        internal Task<IPAddress[]>? Lookup { get; set; }

        internal Answer? Last { get; set; }
    }
}
