using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Custodian.Server;

/// <summary>Counts and times the calls of a service. No tag names a caller, an account or a record.</summary>
internal sealed class CallMetrics
{
    private readonly Counter<long> _calls;
    private readonly Histogram<double> _callSeconds;
    private readonly TimeProvider _time;

    /// <summary>One limit is there from the start, so that the alert finds the metric.</summary>
    private readonly ConcurrentDictionary<string, long> _overloads = new() { ["calls"] = 0 };

    public CallMetrics(IMeterFactory meters, ServiceProfile service, TimeProvider time)
    {
        Meter meter = meters.Create(service.MeterName);
        _time = time;
        _calls = meter.CreateCounter<long>(
            "custodian.calls",
            "{call}",
            "Calls that ended. The outcome is OK, a refusal's reason, CANCELLED or INTERNAL. Labels: method, outcome."
        );
        _callSeconds = meter.CreateHistogram<double>(
            "custodian.call.duration",
            "s",
            "Time from a call's arrival to its answer. A vault's Received waits for up to 30 s, so leave that method out of alerts "
                + "on latency. Labels: method.",
            tags: null,
            DurationBuckets.Advice
        );
        meter.CreateObservableCounter(
            "custodian.overloads",
            () => _overloads.Select(Measure),
            "{call}",
            "Calls refused at a limit: address, account, account_writes, issuer, calls, address_calls, account_calls, key_lookups, "
                + "plain_calls, account_hsm_calls, hsm or store. key_lookups means a flood of tokens of recovery sheets, or a slow "
                + "database. Labels: limit."
        );
    }

    /// <summary>How many calls the limits have turned away since the start.</summary>
    internal long Overloads => _overloads.Values.Sum();

    /// <summary>Counts a call that ended.</summary>
    internal void CallEnded(string method, string outcome, long started)
    {
        var tag = new KeyValuePair<string, object?>("method", method);
        _calls.Add(1, tag, new("outcome", outcome));
        _callSeconds.Record(_time.GetElapsedTime(started).TotalSeconds, tag);
    }

    /// <summary>Counts a call that a limit turned away.</summary>
    internal void Overloaded(string limit) => _overloads.AddOrUpdate(limit, 1, (_, count) => count + 1);

    private static Measurement<long> Measure(KeyValuePair<string, long> refused) =>
        new(refused.Value, new KeyValuePair<string, object?>("limit", refused.Key));
}
