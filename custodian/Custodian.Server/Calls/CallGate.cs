using System.Net;
using Custodian.Server.Limits;
using Custodian.Server.Tokens;
using Grpc.AspNetCore.Server;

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
    ILogger<CallGate> logger,
    CallerWatch? watch = null
)
{
    private readonly ConcurrentCallLimits _usual = new(limits);
    private readonly ConcurrentCallLimits _reserve = new(limits.OfSmallPool());
    private readonly ConcurrentCallLimits _ofThrottled = new(limits.OfSmallPool());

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

    /// <summary>
    /// Whether people defend themselves with this call: they find and stop a sheet, end a thief's login, or get their attempts back. It has
    /// a reserve of places, so that neither a flood nor a throttle refuses it.
    /// </summary>
    private static bool IsDefence(string method) => method is "Sheets" or "Stop" or "EndLogins" or "Confirm";

    private async Task InvokeAsync(HttpContext context, RequestDelegate call, string method)
    {
        long started = time.GetTimestamp();
        (CallSlot? slot, Refusal? refusal) = await AdmitAsync(context, method);
        using (slot)
        {
            context.Features.Set(slot);
            await (slot is null ? RefuseAsync(context, method, refusal!, started) : call(context));
        }
    }

    /// <summary>Returns a slot if the token is good and its user may call now. Then <see cref="CallPipeline"/> finds the decision.</summary>
    private async ValueTask<(CallSlot? Slot, Refusal? Refusal)> AdmitAsync(HttpContext context, string method)
    {
        IPAddress? client = context.Connection.RemoteIpAddress;
        if (rates.ByAddress(client) is { } tooOften)
        {
            return (null, tooOften);
        }

        AccessDecision decision = await (
            keys.TokenOf(context) is { } token ? keys.CheckAsync(token, context, method) : checkAccess(context)
        );
        context.Features.Set(decision);
        if (decision.Caller is not { } caller)
        {
            return (null, decision.Refusal ?? new Refusal(RefusalReason.TokenRejected));
        }

        // An ended login must not use up the rate of its account.
        if (ended.RefusalOf(caller, decision.Issued, decision.Authenticated) is { } isEnded)
        {
            return (null, isEnded);
        }

        bool isDefence = IsDefence(method);
        CallOrigin origin = CallOrigin.Of(client, caller, decision.Login) with { IsThrottled = watch?.Invoke(caller) == true };

        // The account comes first, so that one above its rate uses up nothing of its issuer's.
        if ((rates.ByAccount(origin) ?? (isDefence ? null : rates.ByIssuer(caller))) is { } overRate)
        {
            return (null, overRate);
        }

        return await TryTakeSlotAsync(context, origin, isDefence) is { } slot ? (slot, null) : (null, Overload.Refusal);
    }

    private async ValueTask<CallSlot?> TryTakeSlotAsync(HttpContext context, CallOrigin origin, bool isDefence)
    {
        ConcurrentCallLimits slots = origin.IsThrottled ? _ofThrottled : _usual;
        if (slots.TryTake(origin) is not { } limit)
        {
            return new CallSlot(slots, origin);
        }

        // Only a request that has arrived gets a place of the reserve, so nobody can hold these by keeping calls open.
        if (isDefence && await RequestFraming.ArrivesAtOnceAsync(context.Request, service, time) && _reserve.TryTake(origin) is null)
        {
            return new CallSlot(_reserve, origin);
        }

        metrics.Overloaded(limit);
        return null;
    }

    private Task RefuseAsync(HttpContext context, string method, Refusal refusal, long started)
    {
        using var scope = new CallScope(RequestId.Draw(), context.RequestAborted);
        log.Refused(logger, method, refusal, scope);
        metrics.CallEnded(method, refusal.Reason.WireName(), started);
        return RefusalStatus.WriteAsync(context.Response, RefusalStatus.Of(refusal, service.Domain, scope.RequestId), scope.RequestId);
    }
}
