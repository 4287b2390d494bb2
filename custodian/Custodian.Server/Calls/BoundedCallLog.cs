using System.Collections.Frozen;
using Custodian.Server.Limits;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Server.Calls;

/// <summary>
/// Bounds the log lines that callers can cause: a flood of calls must not become a flood of lines. The metrics count every call.
/// Thread-safe.
/// </summary>
internal sealed class BoundedCallLog(TimeProvider time, ILogger<BoundedCallLog> logger)
{
    private const int RememberedCallers = 65_536;

    /// <summary>The log lines that one user may cause. A working device causes none, and a failing one a few for each operation.</summary>
    private static readonly Rate OfCaller = new(Times: 10, Burst: 100, Seconds: 60);

    private readonly Buckets _callers = new(OfCaller, RememberedCallers, time);
    private readonly Throttle _further = new(time);

    /// <summary>
    /// Refusals that get one line a second. Refusals of signed tokens (those with a fault) are counted apart, so that forged tokens cannot
    /// hide them.
    /// </summary>
    private readonly FrozenDictionary<(RefusalReason Reason, bool HasFault), Throttle> _reasons = new[]
    {
        (RefusalReason.Overloaded, false),
        (RefusalReason.TokenRejected, false),
        (RefusalReason.TokenRejected, true),
        (RefusalReason.ScopeMissing, false),
        (RefusalReason.ScopeMissing, true),
    }.ToFrozenDictionary(reason => reason, _ => new Throttle(time));

    /// <summary>Logs a refusal: some reasons once a second, the others as <see cref="For"/> says.</summary>
    internal void Refused(ILogger log, string method, Refusal refusal, CallScope scope)
    {
        string reason = refusal.Reason.WireName();
        if (!_reasons.TryGetValue((refusal.Reason, refusal.Fault is not null), out Throttle? throttle))
        {
            string field = refusal.Fault is { } fault ? $", field {fault.Field}" : "";
            CallLog.Refused(For(log, scope), method, reason, field, scope.RequestId);
        }
        else if (throttle.Take() is { } suppressed)
        {
            string claim =
                refusal.Fault is { } fault ? $", {fault}"
                : refusal.Note is { } note ? $", {note}"
                : "";
            CallLog.RefusedAgain(log, method, reason, claim, suppressed, scope.RequestId);
        }
    }

    /// <summary>
    /// Returns the logger for one line about a call. If the call's user has caused too many lines, that logger writes nothing. Calls of
    /// unknown users share one limit.
    /// </summary>
    internal ILogger For(ILogger log, CallScope scope)
    {
        if (_callers.Take(CallRates.KeyOf(scope.Caller)) is null)
        {
            return log;
        }

        if (_further.Take() is { } suppressed)
        {
            CallLog.LinesLeftOut(logger, suppressed + 1);
        }

        return NullLogger.Instance;
    }
}
