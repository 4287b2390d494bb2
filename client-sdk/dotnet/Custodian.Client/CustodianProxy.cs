using Custodian.Protocol.Connecting;

namespace Custodian.Client;

/// <summary>Hides the device's address from all servers. By default, the SDK connects directly, and uses a proxy only if that fails.</summary>
public static class CustodianProxy
{
    /// <summary>
    /// Sends every connection of the SDK in this process through one proxy: to nodes, vaults, identity providers and websites. The proxy
    /// looks up their names. If it fails, the call fails. Call this before you build the first client or token source.
    /// </summary>
    /// <param name="proxy">Such as <c>socks5://127.0.0.1:9050</c> or <c>http://user:password@proxy.example:3128</c>.</param>
    /// <exception cref="ArgumentException">The address has another scheme, or is that of a SOCKS proxy without a port.</exception>
    public static void UseOnly(Uri proxy)
    {
        ArgumentNullException.ThrowIfNull(proxy);
        ProxyTunnel only = ProxyTunnel.Parse(proxy.OriginalString)
            ?? throw new ArgumentException($"expected {ProxyTunnel.Form}", nameof(proxy));
        DeviceNetwork.OfProcess = DeviceNetwork.OfProcess with { OnlyProxy = only };
    }
}
