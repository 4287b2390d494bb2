using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Custodian.Server.Delivery;

/// <summary>The metrics of one way. Each counter shows from 0 on, so that its first event can raise an alert. Thread-safe.</summary>
internal sealed class DeliveryMetrics
{
    internal const string Unreachable = "unreachable";
    internal const string Refused = "refused";
    internal const string Damaged = "damaged";

    private readonly ConcurrentDictionary<string, long> _failures = new()
    {
        [Unreachable] = 0,
        [Refused] = 0,
        [Damaged] = 0,
    };

    private long _sent;

    /// <param name="place">The set or vault of a webhook; null for mail.</param>
    internal DeliveryMetrics(Meter meter, string way, string? place, TimeProvider time)
    {
        KeyValuePair<string, object?>[] tags = place is null ? [new("way", way)] : [new("way", way), new("of", place)];
        meter.CreateObservableGauge(
            "custodian.notices.waiting",
            () => new Measurement<long>(Backlog?.Waiting ?? 0, tags),
            "{notice}",
            "Notices that are due or have failed. A merged mail counts only after its merge time, and then once for each type and "
                + "sheet in it. Mails to addresses that do not exist are left out. Only the leader counts. Labels: way, of."
        );
        meter.CreateObservableGauge(
            "custodian.notices.age",
            () => new Measurement<double>(AgeOf(Backlog, time), tags),
            "s",
            "How long the oldest notice of custodian.notices.waiting has waited. Labels: way, of."
        );
        meter.CreateObservableCounter(
            "custodian.notices.sent",
            () => new Measurement<long>(Interlocked.Read(ref _sent), tags),
            "{notice}",
            "Notices that the mail server or the webhook has taken. Labels: way, of."
        );
        meter.CreateObservableCounter(
            "custodian.notices.failures",
            () => _failures.Select(count => new Measurement<long>(count.Value, [.. tags, new("cause", count.Key)])),
            "{try}",
            "Failed tries to deliver a notice: unreachable, refused or damaged. Labels: way, of, cause."
        );
    }

    /// <summary>The last count; null at a replica that does not lead.</summary>
    internal Backlog? Backlog { get; set; }

    internal void CountSent() => Interlocked.Increment(ref _sent);

    internal void CountFailure(string cause) => _failures.AddOrUpdate(cause, 1, (_, count) => count + 1);

    private static double AgeOf(Backlog? backlog, TimeProvider time) =>
        backlog is { Waiting: > 0 } ? Math.Max(0, (time.GetUtcNow().ToUnixTimeMilliseconds() - (double)backlog.OldestMs) / 1000) : 0;
}
