using System.Diagnostics.Metrics;

namespace Custodian.Node.Keys;

/// <summary>Metrics of the keys and of resealing (meter <c>Custodian.Node</c>).</summary>
internal sealed class KeyMetrics
{
    private readonly Counter<long> _resealed;
    private readonly Counter<long> _failures;
    private long _left;
    private volatile int _unusable;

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
        meter.CreateObservableGauge(
            "custodian.keys.unusable",
            () => _unusable,
            "{key}",
            "Keys with the node's labels that the HSM cannot use, such as a disabled key in AWS KMS, and keys that records need and the "
                + "HSM lacks; 1 if the last key of a purpose is unusable."
        );
    }

    internal void SetUnusable(int keys) => _unusable = keys;

    internal void SetLeft(long records) => Interlocked.Exchange(ref _left, records);

    internal void CountResealed()
    {
        _resealed.Add(1);
        Interlocked.Decrement(ref _left);
    }

    internal void CountFailed() => _failures.Add(1);
}
