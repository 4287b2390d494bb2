using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.Platform.Connecting;

/// <summary>The network settings of the device or server.</summary>
/// <param name="Resolve">Gives the addresses of a host, the preferred one first.</param>
/// <param name="Proxy">Tells which proxy leads to an address, if any. Null for the environment variables and the system's settings.</param>
internal sealed record DeviceNetwork(Func<string, CancellationToken, Task<IPAddress[]>> Resolve, IWebProxy? Proxy = null)
{
    private static readonly string[] ProxyVariables = ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"];

    /// <summary>The settings of this process. A client reads them when it is built.</summary>
    internal static DeviceNetwork OfProcess { get; set; } = new(NameLookup.OfSystem.ResolveAsync);

    /// <summary>The proxy for every connection of a device, even to loopback. Null leaves the choice to <see cref="Proxy"/>.</summary>
    internal ProxyTunnel? OnlyProxy { get; init; }

    /// <summary>How long a lookup may take. By default, it allows for two silent name servers, which cost glibc up to 5 s each.</summary>
    internal TimeSpan LookupTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>How long the SDK lets an identity provider be silent.</summary>
    internal TimeSpan ProviderTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether the app or an environment variable names a proxy.</summary>
    internal bool NamesProxy => OnlyProxy is not null || ProxyVariable is not null;

    private IWebProxy SystemProxy => Proxy ?? HttpClient.DefaultProxy;

    private string? ProxyVariable => Proxy is null ? Array.Find(ProxyVariables, name => Variable(name) is not null) : null;

    /// <summary>
    /// Forbids the download of intermediate certificates. That download can bypass the proxy, and goes to an address in the server's
    /// certificate, so the server would learn where the device is.
    /// </summary>
    internal static X509ChainPolicy WithoutDownloads(X509ChainPolicy? policy)
    {
        policy ??= new X509ChainPolicy { RevocationMode = X509RevocationMode.NoCheck };
        policy.DisableCertificateDownloads = true;
        return policy;
    }

    /// <summary>These settings, but with only the given proxy, or with direct connections if it is null.</summary>
    internal DeviceNetwork Through(ProxyTunnel? only) => this with { OnlyProxy = only, Proxy = new WebProxy() };

    /// <summary>The system's proxy for a server, if any. Some systems search the network for it, and block for seconds.</summary>
    internal Uri? FindProxy(Uri server) => SystemProxy.IsBypassed(server) ? null : SystemProxy.GetProxy(server);

    /// <summary>Makes a plain connection from a device to a server. If that server has a proxy, no other way is tried.</summary>
    /// <returns>The connection, and the name of its proxy if it has one.</returns>
    /// <exception cref="ProxyException">The proxy cannot be used.</exception>
    internal async Task<(Stream Line, string? Proxy)> ConnectAsync(Uri server, Traffic traffic, CancellationToken cancellation)
    {
        ProxyTunnel? proxy = OnlyProxy;

        // The connection's own lookup begins before the search is counted as over, because a stall guard leaves out only one lookup.
        Task<Stream> opening =
            proxy is not null || server.IsLoopback ? OpenAsync() : await traffic.AwaitLookupAsync(SearchAndOpenAsync).ConfigureAwait(false);
        return (await opening.ConfigureAwait(false), proxy?.Name);

        async Task<Task<Stream>> SearchAndOpenAsync()
        {
            try
            {
                proxy = await Task.Run(() => FindTunnel(server), cancellation).WaitAsync(LookupTimeout, cancellation).ConfigureAwait(false);
                return OpenAsync();
            }
            catch (TimeoutException)
            {
                throw new ProxyException("of this system", "was not found in time");
            }
        }

        Task<Stream> OpenAsync() =>
            proxy?.OpenAsync(server.IdnHost, server.Port, this, traffic, cancellation)
            ?? DirectConnection.OpenAsync(server.IdnHost, server.Port, this, traffic, cancellation);
    }

    private static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private ProxyTunnel? FindTunnel(Uri server)
    {
        // curl knows this value, but .NET does not.
        if (ProxyVariable is not null && (Variable("no_proxy") ?? Variable("NO_PROXY")) == "*")
        {
            return null;
        }

        // .NET ignores a variable that it cannot read, and then names no proxy for any address.
        if (ProxyVariable is { } name && FindProxy(new Uri("https://any.invalid")) is null)
        {
            throw new ProxyException($"in {name}", $"cannot be read: expected {ProxyTunnel.Form}");
        }

        return FindProxy(server) is { } proxy ? new ProxyTunnel(proxy, SystemProxy.Credentials) : null;
    }
}
