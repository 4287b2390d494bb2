using System.Diagnostics.Metrics;

namespace Custodian.Node.Keys;

/// <summary>Metrics of resealing (meter <c>Custodian.Node</c>).</summary>
internal sealed class KeyMetrics
{
    private readonly Counter<long> _resealed;
    private readonly Counter<long> _failures;
    private long _left;

    internal KeyMetrics(IMeterFactory meters)
    {
        Meter meter = meters.Create(NodeMeter.Name);
        _resealed = meter.CreateCounter<long>("custodian.reseal.records", "{record}", "Records moved to the newest seal key.");
        _failures = meter.CreateCounter<long>(
            "custodian.reseal.failures",
            "{record}",
            "Records that could not be moved, because they do not open or do not authenticate."
        );
        meter.CreateObservableGauge(
            "custodian.reseal.left",
            () => Interlocked.Read(ref _left),
            "{record}",
            "Records under a seal key older than the newest."
        );
    }

    internal void SetLeft(long records) => Interlocked.Exchange(ref _left, records);

    internal void CountResealed()
    {
        _resealed.Add(1);
        Interlocked.Decrement(ref _left);
    }

    internal void CountFailed() => _failures.Add(1);
}
