using System.Net;

namespace Custodian.Client.Transport;

/// <summary>The network settings of the device.</summary>
/// <param name="Resolve">Gives the addresses of a host, the preferred one first.</param>
/// <param name="Proxy">Tells which proxy leads to an address, if any.</param>
internal sealed record DeviceNetwork(Func<string, CancellationToken, Task<IPAddress[]>> Resolve, IWebProxy Proxy)
{
    /// <summary>As the system is configured.</summary>
    internal static DeviceNetwork OfSystem => new(Dns.GetHostAddressesAsync, HttpClient.DefaultProxy);
}
