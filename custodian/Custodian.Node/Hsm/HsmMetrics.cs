using System.Diagnostics.Metrics;
using Custodian.Hsm.Isolation;

namespace Custodian.Node.Hsm;

/// <summary>The metrics of the HSM's processes (meter <c>Custodian.Node</c>).</summary>
internal sealed class HsmMetrics
{
    private const string NotStarted = "NotStarted";

    private readonly CountsByCause _failures;
    private readonly CountsByCause _recycles;
    private long _starts;
    private volatile bool _isPinRefused;

    internal HsmMetrics(IMeterFactory meters)
    {
        Meter meter = meters.Create(NodeMeter.Name);
        meter.CreateObservableCounter(
            "custodian.hsm.starts",
            () => Interlocked.Read(ref _starts),
            "{process}",
            "HSM processes that became ready."
        );
        meter.CreateObservableGauge(
            "custodian.hsm.pin_refused",
            () => _isPinRefused ? 1 : 0,
            null,
            "1 once the HSM has refused the PIN, until the node is started again."
        );
        _failures = new CountsByCause(
            meter,
            "custodian.hsm.failures",
            "{process}",
            "HSM processes that failed: Died, Hung, OutOfMemory, BadFrame, CanaryFailed or NotStarted. Labels: cause.",
            [.. Enum.GetNames<HostEndCause>().Where(cause => cause != nameof(HostEndCause.Retired)), NotStarted]
        );
        _recycles = new CountsByCause(
            meter,
            "custodian.hsm.recycles",
            "{process}",
            "HSM processes replaced as planned, because of Count or Memory. Labels: cause.",
            Enum.GetNames<RecycleCause>()
        );
    }

    internal void Started() => Interlocked.Increment(ref _starts);

    internal void FailedToStart() => _failures.Add(NotStarted);

    internal void PinRefused() => _isPinRefused = true;

    internal void Failed(HostEndCause cause) => _failures.Add(cause.ToString());

    internal void Recycled(RecycleCause cause) => _recycles.Add(cause.ToString());
}
