using System.Net;
using System.Net.Sockets;

namespace Custodian.Platform.Connecting;

/// <summary>
/// A plain connection to a host, over IPv6 and IPv4 side by side (RFC 8305): a dead route delays it by a quarter of a second.
/// </summary>
/// <remarks>.NET's <c>ConnectAlgorithm.Parallel</c> races only the two families, and waits for a dead address within each.</remarks>
internal static class DirectConnection
{
    /// <summary>The "Connection Attempt Delay" of RFC 8305 section 5.</summary>
    internal static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(250);

    /// <param name="traffic">Is told about the lookup, and about the bytes that the connection moves.</param>
    /// <exception cref="SocketException">The message names the cause.</exception>
    internal static async Task<Stream> OpenAsync(
        string host,
        int port,
        DeviceNetwork network,
        Traffic traffic,
        CancellationToken cancellation
    )
    {
        IPAddress[] addresses = IPAddress.TryParse(host, out IPAddress? literal)
            ? [literal]
            : await traffic.AwaitLookupAsync(() => LookUpAsync(host, network, cancellation)).ConfigureAwait(false);
        var attempts = Interleave(addresses)
            .Select(address => new ConnectionRace.Attempt(end => ConnectAsync(new IPEndPoint(address, port), traffic, end)));
        try
        {
            return await ConnectionRace.RunAsync(attempts, HeadStart, TimeProvider.System, cancellation).ConfigureAwait(false);
        }
        catch (SocketException failure) when (ConnectionRace.IsMissingRoute(failure))
        {
            throw new SocketException((int)failure.SocketErrorCode, $"this device has no route to {host}; is it online?");
        }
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

    private static async Task<IPAddress[]> LookUpAsync(string host, DeviceNetwork network, CancellationToken cancellation)
    {
        try
        {
            return await network.Resolve(host, cancellation).WaitAsync(network.LookupTimeout, cancellation).ConfigureAwait(false);
        }
        catch (SocketException failure) when (failure.SocketErrorCode is SocketError.HostNotFound or SocketError.NoData)
        {
            throw new SocketException((int)SocketError.HostNotFound, $"the DNS lookup found no address for {host}");
        }
        catch (Exception failure) when (failure is SocketException or TimeoutException)
        {
            throw new SocketException((int)SocketError.TryAgain, $"the DNS lookup of {host} got no answer; is this device online?");
        }
    }

    [SuppressMessage("ApiDesign", "RS0030:Do not use banned APIs", Justification = "the one place that makes sockets")]
    private static async Task<Stream> ConnectAsync(IPEndPoint address, Traffic traffic, CancellationToken cancellation)
    {
        Socket socket = new(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, cancellation).ConfigureAwait(false);
            return traffic.Meter(socket);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
