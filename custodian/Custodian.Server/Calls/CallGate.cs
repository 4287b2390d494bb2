using System.Net;
using Custodian.Server.Limits;
using Custodian.Server.Tokens;
using Grpc.AspNetCore.Server;
using Microsoft.AspNetCore.Http.Features;

namespace Custodian.Server.Calls;

/// <summary>
/// Lets a call in before anything is read of its request: checks the rate of its address, its token, the rate of its user, and the calls at
/// once. The limit on calls at once bounds the memory for requests and for waiting work. It comes last: otherwise strangers, or one user,
/// could hold all slots with requests that never end.
/// </summary>
internal sealed class CallGate(
    AccessCheck checkAccess,
    KeyGate keys,
    EndedLogins ended,
    CallRates rates,
    CallLimits limits,
    ServiceProfile service,
    BoundedCallLog log,
    CallMetrics metrics,
    TimeProvider time,
    ILogger<CallGate> logger
)
{
    private readonly ConcurrentCallLimits _slots = new(limits);

    /// <summary>Puts this in front of every method of a service, and of every guard that was put there before.</summary>
    internal void Guard(IEndpointConventionBuilder methods) =>
        methods.Add(endpoint =>
        {
            if (endpoint.RequestDelegate is { } call)
            {
                string method = endpoint.Metadata.OfType<GrpcMethodMetadata>().FirstOrDefault()?.Method.Name ?? "unknown";
                endpoint.RequestDelegate = context => InvokeAsync(context, call, method);
            }
        });

    private async Task InvokeAsync(HttpContext context, RequestDelegate call, string method)
    {
        long started = time.GetTimestamp();
        IPAddress? client = context.Connection.RemoteIpAddress;
        if ((rates.ByAddress(client) ?? await CheckCallerAsync(context, method)) is { } unwelcome)
        {
            await RefuseAsync(context, method, unwelcome, started);
            return;
        }

        CallOrigin origin = OriginOf(context);
        if (_slots.TryTake(origin) is { } limit)
        {
            metrics.Overloaded(limit);
            await RefuseAsync(context, method, Overload.Refusal, started);
            return;
        }

        using var slot = new CallSlot(_slots, origin);
        context.Features.Set(slot);
        await call(context);
    }

    /// <summary>Returns null if the token is good and its user may call now. Then <see cref="CallPipeline"/> finds the decision.</summary>
    private async ValueTask<Refusal?> CheckCallerAsync(HttpContext context, string method)
    {
        AccessDecision decision = await (
            keys.TokenOf(context) is { } token ? keys.CheckAsync(token, context, method) : checkAccess(context)
        );
        context.Features.Set(decision);

        // An ended login must not use up the rate of its account.
        return decision.Caller is { } caller
            ? ended.RefusalOf(caller, decision.Issued, decision.Authenticated) ?? rates.ByCaller(caller, decision.Login)
            : decision.Refusal ?? new Refusal(RefusalReason.TokenRejected);
    }

    private static CallOrigin OriginOf(HttpContext context)
    {
        AccessDecision decision = context.Features.GetRequiredFeature<AccessDecision>();
        return new(
            ClientAddress.KeyOf(context.Connection.RemoteIpAddress),
            CallRates.KeyOf(decision.Caller),
            CallRates.KeyOf(decision.Login)
        );
    }

    private Task RefuseAsync(HttpContext context, string method, Refusal refusal, long started)
    {
        using var scope = new CallScope(RequestId.Draw(), context.RequestAborted);
        log.Refused(logger, method, refusal, scope);
        metrics.CallEnded(method, refusal.Reason.WireName(), started);
        return RefusalStatus.WriteAsync(context.Response, RefusalStatus.Of(refusal, service.Domain, scope.RequestId), scope.RequestId);
    }
}
