using System.Diagnostics.Metrics;

namespace Custodian.Node.Calls;

/// <summary>Metrics of HSM operations, and of charges whose operation failed.</summary>
internal sealed class HsmCallMetrics
{
    private readonly Histogram<double> _seconds;
    private readonly Counter<long> _refunds;
    private readonly TimeProvider _time;

    public HsmCallMetrics(IMeterFactory meters, ServiceProfile service, TimeProvider time)
    {
        Meter meter = meters.Create(service.MeterName);
        _time = time;
        _seconds = meter.CreateHistogram<double>(
            "custodian.hsm.duration",
            "s",
            "Time of one HSM operation. The outcome is OK or FAILED. Labels: operation, outcome.",
            tags: null,
            DurationBuckets.Advice
        );
        _refunds = meter.CreateCounter<long>(
            "custodian.refunds",
            "{charge}",
            "Refunds of an attempt after the HSM failed. The outcome is REFUNDED, KEPT, or FAILED if the database failed too. "
                + "Labels: outcome."
        );
    }

    /// <summary>Counts a charge whose evaluation failed. FAILED means that the database failed too.</summary>
    internal void CountRefund(string outcome) => _refunds.Add(1, new KeyValuePair<string, object?>("outcome", outcome));

    /// <summary>Runs and times an operation.</summary>
    internal async Task<T> TimeAsync<T>(string operation, Func<ValueTask<T>> run)
    {
        long started = _time.GetTimestamp();
        string outcome = "FAILED";
        try
        {
            T result = await run();
            outcome = "OK";
            return result;
        }
        finally
        {
            double seconds = _time.GetElapsedTime(started).TotalSeconds;
            _seconds.Record(seconds, new KeyValuePair<string, object?>("operation", operation), new("outcome", outcome));
        }
    }
}
