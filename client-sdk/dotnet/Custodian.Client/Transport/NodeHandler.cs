using System.Diagnostics;
using Custodian.Platform.Connecting;

namespace Custodian.Client.Transport;

/// <summary>
/// The HTTP side of the connections to one node: no cookies, no redirects, no trace headers that would tie nodes together.
/// </summary>
internal static class NodeHandler
{
    // HTTP/2's default.
    private const int UsualWindow = 65_535;

    // A connection gets new calls for so long. So they go where the node's name points now.
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(2);

    /// <summary>It sends no pings, because on a slow line they would wait behind an upload, and end it. Each call has a guard instead.</summary>
    internal static SocketsHttpHandler Create(NodeDialer dialer, TimeSpan connectTimeout, Traffic traffic, int window = UsualWindow) =>
        new()
        {
            PooledConnectionLifetime = Lifetime,
            PooledConnectionIdleTimeout = IdleTimeout,
            InitialHttp2StreamWindowSize = window,
            EnableMultipleHttp2Connections = true,
            UseCookies = false,
            AllowAutoRedirect = false,
            ActivityHeadersPropagator = DistributedContextPropagator.CreateNoOutputPropagator(),

            // The callback knows about proxies. It also keeps gRPC's channel from connecting by itself: that refuses calls for seconds
            // after a failed connection instead of trying again.
            UseProxy = false,
            ConnectCallback = (_, cancellation) => new ValueTask<Stream>(dialer.ConnectAsync(connectTimeout, traffic, cancellation)),
        };
}
