using System.Collections.Immutable;
using System.Net;
using Custodian.Server.Settings;

namespace Custodian.Server.Limits;

/// <summary>The load balancers that tell a client's address, as <c>limits:trusted_proxies</c> names them.</summary>
internal sealed record TrustedProxies(ImmutableArray<IPNetwork> Networks)
{
    internal static TrustedProxies None { get; } = new([]);

    /// <setting name="limits:trusted_proxies">The addresses and networks of your load balancers, which tell each client's
    /// address.</setting>
    internal static TrustedProxies Read(SettingsReader settings) =>
        new([.. settings.Values("limits:trusted_proxies").Select(item => ReadNetwork(settings, item)).OfType<IPNetwork>()]);

    /// <param name="address">The other end of a connection. A socket for IPv6 and IPv4 gives IPv4 addresses in the form of IPv6.</param>
    internal bool Contains(IPAddress? address) =>
        address is not null && Networks.Any(n => n.Contains(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address));

    private static IPNetwork? ReadNetwork(SettingsReader settings, string item)
    {
        string text = settings.Required(item, "an address or a network");
        if (IPNetwork.TryParse(text, out IPNetwork network))
        {
            return network;
        }

        if (IPAddress.TryParse(text, out IPAddress? address))
        {
            return new IPNetwork(address, 8 * address.GetAddressBytes().Length);
        }

        if (text.Length > 0)
        {
            settings.Mistake(item, $"is '{text}'; an IP address or a network, such as 10.0.0.5 or 10.0.0.0/24");
        }

        return null;
    }
}
