using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Custodian.Server;

/// <summary>
/// Counts events by cause, and shows every cause from 0 on. Prometheus sees an increase only between two values: the first event of a
/// counter that appears with it would raise no alert. Thread-safe.
/// </summary>
internal sealed class CountsByCause
{
    private readonly ConcurrentDictionary<string, long> _counts;

    /// <param name="meter">The meter of the counter.</param>
    /// <param name="unit">The unit, in braces, such as <c>{process}</c>.</param>
    /// <param name="description">The description of the counter.</param>
    internal CountsByCause(Meter meter, string name, string unit, string description, IEnumerable<string> causes)
    {
        _counts = new ConcurrentDictionary<string, long>(causes.Select(cause => KeyValuePair.Create(cause, 0L)));
        meter.CreateObservableCounter(name, Read, unit, description);
    }

    internal void Add(string cause) => _counts.AddOrUpdate(cause, 1, (_, count) => count + 1);

    private IEnumerable<Measurement<long>> Read() =>
        _counts.Select(count => new Measurement<long>(count.Value, new KeyValuePair<string, object?>("cause", count.Key)));
}
