using Grpc.Core;
using Grpc.Core.Interceptors;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>Records the bytes of each request: the original array that gRPC passes on, and a copy from before the call.</summary>
internal sealed class RequestTap : Interceptor
{
    private int _begun;

    /// <summary>How many calls have begun. The node has read their requests, and their time runs.</summary>
    internal int Begun => Volatile.Read(ref _begun);

    internal byte[] Latest { get; private set; } = [];

    internal byte[] AsSent { get; private set; } = [];

    public override Task<TResponse> UnaryServerHandler<TRequest, TResponse>(
        TRequest request,
        ServerCallContext context,
        UnaryServerMethod<TRequest, TResponse> continuation
    )
    {
        if (request is byte[] bytes)
        {
            Latest = bytes;
            AsSent = [.. bytes];
        }

        Task<TResponse> call = continuation(request, context);
        Interlocked.Increment(ref _begun);
        return call;
    }
}
