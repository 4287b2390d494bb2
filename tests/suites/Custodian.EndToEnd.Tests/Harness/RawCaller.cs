using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Custodian.Protocol.Wire;
using Grpc.Net.Client;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Calls one node directly, with any token, without the SDK's retries and checks.</summary>
internal sealed class RawCaller : IDisposable
{
    private static readonly Marshaller<byte[]> Unchanged = Marshallers.Create<byte[]>(
        (bytes, context) => context.Complete(bytes),
        context => context.PayloadAsNewBuffer()
    );

    private readonly GrpcChannel _channel;
    private readonly Func<string?> _token;

    /// <param name="address">https://127.0.0.1:port.</param>
    /// <param name="caFile">The PEM file of the trusted authority.</param>
    /// <param name="token">The bearer token of each call; null sends none.</param>
    internal RawCaller(string address, string caFile, Func<string?> token)
    {
        _token = token;
        _channel = ChannelTo(address, caFile);
        Client = new Custody.CustodyClient(_channel);
    }

    internal Custody.CustodyClient Client { get; }

    /// <summary>The subject of its tokens, if a test needs it later.</summary>
    internal string? Subject { get; init; }

    /// <summary>The channel, for other services than Custody.</summary>
    internal GrpcChannel Channel => _channel;

    /// <summary>The call's headers, with the token.</summary>
    internal Metadata Headers
    {
        get
        {
            var headers = new Metadata();
            if (_token() is { } token)
            {
                headers.Add("authorization", $"Bearer {token}");
            }

            return headers;
        }
    }

    internal static GrpcChannel ChannelTo(string address, string caFile) =>
        GrpcChannel.ForAddress(
            address,
            new GrpcChannelOptions
            {
                // With a ConnectCallback, a call after a failed connection connects again at once. Without it, calls fail for some time.
                HttpHandler = new SocketsHttpHandler
                {
                    EnableMultipleHttp2Connections = true,
                    SslOptions = Trust(caFile),
                    ConnectCallback = ConnectAsync,
                },
                DisposeHttpClient = true,
            }
        );

    internal static SslClientAuthenticationOptions Trust(string caFile)
    {
        var roots = new X509Certificate2Collection();
        roots.ImportFromPemFile(caFile);
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.AddRange(roots);
        return new SslClientAuthenticationOptions { CertificateChainPolicy = policy, EnabledSslProtocols = SslProtocols.Tls13 };
    }

    /// <summary>Sends these bytes as the request of a call. Returns the bytes of the answer.</summary>
    internal async Task<byte[]> CallAsync(string service, string call, byte[] request)
    {
        var method = new Method<byte[], byte[]>(MethodType.Unary, service, call, Unchanged, Unchanged);
        return await _channel.CreateCallInvoker().AsyncUnaryCall(method, null, new CallOptions(Headers), request);
    }

    public void Dispose() => _channel.Dispose();

    private static async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(context.DnsEndPoint, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

/// <summary>A refusal as it arrived.</summary>
/// <param name="Status">The gRPC status.</param>
/// <param name="Reason">The reason (protocol.md section 13).</param>
/// <param name="Field">The field, for INVALID_REQUEST.</param>
/// <param name="RequestId">The request's id in the node's log.</param>
/// <param name="RetryAfter">The delay of RetryInfo.</param>
internal sealed record WireRefusal(StatusCode Status, string Reason, string? Field, string? RequestId, TimeSpan? RetryAfter)
{
    internal static WireRefusal Of(RpcException error)
    {
        byte[] details = error.Trailers.GetValueBytes("grpc-status-details-bin")
            ?? throw new InvalidOperationException($"no details came with {error.Status}");
        var status = Protocol.Wire.Status.Parser.ParseFrom(details);
        ErrorInfo info = status.Details.Single(d => d.Is(ErrorInfo.Descriptor)).Unpack<ErrorInfo>();
        RetryInfo? retry = status.Details.SingleOrDefault(d => d.Is(RetryInfo.Descriptor))?.Unpack<RetryInfo>();
        Assert.Equal(Refusals.Domain, info.Domain);
        return new WireRefusal(
            error.StatusCode,
            info.Reason,
            info.Metadata.GetValueOrDefault("field"),
            info.Metadata.GetValueOrDefault("request_id"),
            retry?.RetryDelay.ToTimeSpan()
        );
    }

    /// <summary>Awaits a call that must be refused, and returns the refusal.</summary>
    internal static async Task<WireRefusal> OfAsync<T>(AsyncUnaryCall<T> call) =>
        Of(await Assert.ThrowsAsync<RpcException>(async () => await call));
}
