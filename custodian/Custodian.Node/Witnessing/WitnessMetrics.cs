using System.Diagnostics.Metrics;

namespace Custodian.Node.Witnessing;

/// <summary>Measures what a node found of other logs (meter <c>Custodian.Node</c>).</summary>
internal static class WitnessMetrics
{
    internal static void Measure(IServiceProvider services)
    {
        Meter meter = services.GetRequiredService<IMeterFactory>().Create(NodeMeter.Name);
        Witness witness = services.GetRequiredService<Witness>();
        meter.CreateObservableCounter(
            "custodian.log.forks",
            () => witness.Forks,
            "{fork}",
            "Forks that this node found in other nodes' audit logs since it started."
        );
    }
}
