using System.Diagnostics;
using Grpc.Net.Client;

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

    private static readonly TimeSpan PingAfter = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The gRPC side. It resends nothing by itself, and refuses answers of more than <paramref name="maxAnswerSize"/> bytes.
    /// </summary>
    /// <param name="address">The server.</param>
    /// <param name="dialer">Makes the connections.</param>
    /// <param name="connectTimeout">How long one connection may take.</param>
    /// <param name="maxAnswerSize">The longest message of an answer, in bytes.</param>
    /// <param name="window">How much of an answer the server may send at first before it is read, in bytes.</param>
    internal static GrpcChannel OpenChannel(
        Uri address,
        NodeDialer dialer,
        TimeSpan connectTimeout,
        int maxAnswerSize,
        int window = UsualWindow
    ) =>
        GrpcChannel.ForAddress(
            address,
            new GrpcChannelOptions
            {
                HttpHandler = Create(dialer, connectTimeout, window),
                DisposeHttpClient = true,
                MaxReceiveMessageSize = maxAnswerSize,
                MaxRetryAttempts = 1,
            }
        );

    internal static SocketsHttpHandler Create(NodeDialer dialer, TimeSpan connectTimeout, int window = UsualWindow) =>
        new()
        {
            ConnectTimeout = connectTimeout,
            PooledConnectionLifetime = Lifetime,
            PooledConnectionIdleTimeout = IdleTimeout,
            KeepAlivePingDelay = PingAfter,
            KeepAlivePingTimeout = PingTimeout,
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            InitialHttp2StreamWindowSize = window,
            EnableMultipleHttp2Connections = true,
            UseCookies = false,
            AllowAutoRedirect = false,
            ActivityHeadersPropagator = DistributedContextPropagator.CreateNoOutputPropagator(),

            // The callback knows about proxies. It also keeps gRPC's channel from connecting by itself: that refuses calls for seconds
            // after a failed connection instead of trying again.
            UseProxy = false,
            ConnectCallback = (_, cancellation) => new ValueTask<Stream>(dialer.ConnectAsync(cancellation)),
        };
}
