using System.Net;
using System.Net.Sockets;

namespace Custodian.Client.Transport;

/// <summary>
/// A plain connection to a host, over IPv6 and IPv4 side by side (RFC 8305): a dead route delays it by a quarter of a second.
/// </summary>
internal static class DirectConnection
{
    /// <summary>The "Connection Attempt Delay" of RFC 8305 section 5.</summary>
    internal static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(250);

    internal static async Task<Stream> OpenAsync(Uri host, DeviceNetwork network, TimeProvider time, CancellationToken cancellation)
    {
        IPAddress[] addresses = await network.Resolve(host.IdnHost, cancellation).ConfigureAwait(false);
        return await ConnectionRace
            .RunAsync(
                Interleave(addresses)
                    .Select(address => new ConnectionRace.Attempt(c => ConnectAsync(new IPEndPoint(address, host.Port), c))),
                HeadStart,
                time,
                cancellation
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Alternates between the address families, beginning with that of the first address. Within a family the order stays (RFC 8305
    /// section 4).
    /// </summary>
    internal static IEnumerable<IPAddress> Interleave(IReadOnlyList<IPAddress> addresses) =>
        addresses
            .GroupBy(address => address.AddressFamily)
            .SelectMany((family, order) => family.Select((address, rank) => (address, rank, order)))
            .OrderBy(entry => entry.rank)
            .ThenBy(entry => entry.order)
            .Select(entry => entry.address);

    private static async Task<Stream?> ConnectAsync(IPEndPoint address, CancellationToken cancellation)
    {
        Socket socket = new(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, cancellation).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
