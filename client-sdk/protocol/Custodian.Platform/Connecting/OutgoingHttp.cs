using System.Net.Sockets;

namespace Custodian.Platform.Connecting;

/// <summary>Makes every HTTP client of servers, SDK and commands. BannedSymbols.Connecting.txt forbids any other way.</summary>
internal static class OutgoingHttp
{
    /// <summary>Makes a client for a device, which connects as <see cref="DeviceNetwork.ConnectAsync"/> says.</summary>
    /// <param name="handler">Belongs to the client from now on. If it makes its own connections, it keeps doing so.</param>
    /// <param name="silence">After this, a request fails with a <see cref="TimeoutException"/> as its inner exception.</param>
    /// <param name="longestAnswer">The limit for a body, in bytes. Null leaves the body unread, and its time limit to the caller.</param>
    /// <param name="time">The timers; null for the system's.</param>
    /// <param name="traffic">That of a handler which makes its own connections.</param>
    internal static HttpClient NewClient(
        HttpMessageHandler handler,
        TimeSpan silence,
        int? longestAnswer,
        TimeProvider? time = null,
        Traffic? traffic = null
    )
    {
        traffic ??= new Traffic();
        PunctualHandler punctual = new(silence, longestAnswer, traffic, time ?? TimeProvider.System)
        {
            InnerHandler = handler,
            BlamesProxy = true,
        };
        if (handler is SocketsHttpHandler { ConnectCallback: null } sockets)
        {
            // If an app has given its handler a proxy, or has turned proxies off, then that choice replaces the system's.
            DeviceNetwork network = DeviceNetwork.OfProcess;
            network = sockets is { UseProxy: true, Proxy: null } ? network : network.Through(network.OnlyProxy);
            sockets.UseProxy &= sockets.Proxy is not null;
            if (network.NamesProxy)
            {
                sockets.SslOptions.CertificateChainPolicy = DeviceNetwork.WithoutDownloads(sockets.SslOptions.CertificateChainPolicy);
            }

            sockets.ConnectCallback = async (to, cancellation) =>
            {
                Uri server = new UriBuilder(Uri.UriSchemeHttps, to.DnsEndPoint.Host, to.DnsEndPoint.Port).Uri;
                (Stream line, punctual.Proxy) = await network.ConnectAsync(server, traffic, cancellation).ConfigureAwait(false);
                return line;
            };
        }

        return ClientOf(punctual);
    }

    /// <summary>Makes a client for a node or a vault. Its handler chooses the proxy, by .NET's rules alone.</summary>
    /// <param name="filter">Sees each request first. For the other parameters, see <see cref="NewClient"/>.</param>
    internal static HttpClient NewServerClient(
        HttpMessageHandler handler,
        TimeSpan silence,
        int? longestAnswer,
        DelegatingHandler? filter = null
    )
    {
        Traffic traffic = new();
        PunctualHandler punctual = new(silence, longestAnswer, traffic, TimeProvider.System) { InnerHandler = handler };
        (handler as SocketsHttpHandler)?.ConnectCallback ??= ConnectAsync;
        filter?.InnerHandler = punctual;
        return ClientOf(filter ?? punctual);

        async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext to, CancellationToken cancellation)
        {
            (string host, int port) = (to.DnsEndPoint.Host.Trim('[', ']'), to.DnsEndPoint.Port);
            Uri server = to.InitialRequestMessage.RequestUri!;

            // The handler itself speaks to the system's proxy, and only asks for the connection to it.
            bool isProxy = to.InitialRequestMessage.Method == HttpMethod.Connect || (host, port) != (server.IdnHost, server.Port);
            punctual.Proxy = isProxy ? $"{host}:{port}" : null;
            try
            {
                return await DirectConnection.OpenAsync(host, port, DeviceNetwork.OfProcess, traffic, cancellation).ConfigureAwait(false);
            }
            catch (SocketException failure) when (isProxy)
            {
                throw new ProxyException($"{host}:{port}", $"failed: {failure.Message}");
            }
        }
    }

    [SuppressMessage("ApiDesign", "RS0030:Do not use banned APIs", Justification = "the one place that makes HTTP clients")]
    private static HttpClient ClientOf(HttpMessageHandler handler) => new(handler) { Timeout = Timeout.InfiniteTimeSpan };
}
