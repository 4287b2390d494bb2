using Custodian.Platform.Connecting;

namespace Custodian.Client;

/// <summary>
/// Overrides the SDK's choice of a proxy. By default, the SDK uses <see cref="HttpClient.DefaultProxy"/>, which follows <c>HTTPS_PROXY</c>,
/// <c>ALL_PROXY</c>, <c>NO_PROXY</c> and the system's settings. If that proxy fails, the call fails.
/// </summary>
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
        DeviceNetwork.OfProcess = DeviceNetwork.OfProcess.Through(only);
    }

    /// <summary>
    /// Makes the SDK in this process connect directly, even if a proxy is configured, so all servers see the device's address. Call this
    /// before you build the first client or token source.
    /// </summary>
    public static void UseNone() => DeviceNetwork.OfProcess = DeviceNetwork.OfProcess.Through(null);
}
