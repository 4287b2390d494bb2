using Custodian.Server.Calls;
using Custodian.Server.Limits;
using Grpc.Core;
using Grpc.Health.V1;
using ServingStatus = Grpc.Health.V1.HealthCheckResponse.Types.ServingStatus;

namespace Custodian.Server.Health;

/// <summary>
/// <c>grpc.health.v1.Health</c> for load balancers and probes. It needs no token and tells only whether the server is ready.
/// The whole server (the empty name) and its service are ready together.
/// </summary>
internal sealed class HealthService(Readiness readiness, CallLimits limits, ServiceProfile profile, IHostApplicationLifetime lifetime)
    : Grpc.Health.V1.Health.HealthBase
{
    /// <summary>The longest request in bytes. It has only the name of a service.</summary>
    internal const int MaxRequestBytes = 1024;

    /// <summary>How long a request may take to arrive.</summary>
    internal static readonly TimeSpan LongestRequest = TimeSpan.FromSeconds(2);

    private readonly KeyedSlots _watches = new(limits.Watches, limits.WatchesOfAddress);

    /// <summary>The status now; NOT_FOUND for a service that this server does not have.</summary>
    public override Task<HealthCheckResponse> Check(HealthCheckRequest request, ServerCallContext context) =>
        IsKnown(request.Service, context)
            ? Task.FromResult(Response(readiness.Current))
            : throw new RpcException(new Status(StatusCode.NotFound, "no such service"));

    /// <summary>
    /// Sends the status now and at each change, until the caller goes or the node stops. For an unknown service, sends SERVICE_UNKNOWN and
    /// keeps the stream open, as the published protocol requires. Each open stream costs memory, so their number is limited. A second limit
    /// for each address keeps places free for the load balancers. Above a limit, the answer is RESOURCE_EXHAUSTED.
    /// </summary>
    public override async Task Watch(
        HealthCheckRequest request,
        IServerStreamWriter<HealthCheckResponse> responseStream,
        ServerCallContext context
    )
    {
        bool known = IsKnown(request.Service, context);
        UInt128 address = ClientAddress.KeyOf(context.GetHttpContext().Connection.RemoteIpAddress);
        if (_watches.TryTake(address) != SlotLimit.None)
        {
            throw new RpcException(new Status(StatusCode.ResourceExhausted, "this node takes no more watches; use Check"));
        }

        using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.CancellationToken, lifetime.ApplicationStopping);
        try
        {
            await (known ? FollowAsync(responseStream, ending.Token) : HoldUnknownAsync(responseStream, ending.Token));
        }
        catch (OperationCanceledException)
        {
            // A stream that outlives the node would keep its graceful stop waiting.
            throw new RpcException(new Status(StatusCode.Unavailable, "the watch is over"));
        }
        finally
        {
            _watches.GiveBack(address);
        }
    }

    private async Task FollowAsync(IServerStreamWriter<HealthCheckResponse> stream, CancellationToken ending)
    {
        ServingStatus? last = null;
        while (true)
        {
            ReadinessState state = readiness.Current;
            HealthCheckResponse response = Response(state);
            if (response.Status != last)
            {
                await stream.WriteAsync(response, ending);
                last = response.Status;
            }

            await state.Changed.WaitAsync(ending);
        }
    }

    private static async Task HoldUnknownAsync(IServerStreamWriter<HealthCheckResponse> stream, CancellationToken ending)
    {
        await stream.WriteAsync(new HealthCheckResponse { Status = ServingStatus.ServiceUnknown }, ending);
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, ending);
    }

    private bool IsKnown(string service, ServerCallContext context) =>
        RequestFraming.IsBroken(context.GetHttpContext())
            ? throw new RpcException(new Status(StatusCode.InvalidArgument, $"request: {RequestFraming.Expected}"))
            : service.Length == 0 || service == profile.Name;

    private static HealthCheckResponse Response(ReadinessState state) =>
        new() { Status = state.IsReady ? ServingStatus.Serving : ServingStatus.NotServing };
}
