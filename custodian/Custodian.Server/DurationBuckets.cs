using System.Diagnostics.Metrics;

namespace Custodian.Server;

/// <summary>The buckets of every histogram of seconds: 1 ms to 10 s. The defaults of OpenTelemetry are meant for milliseconds.</summary>
internal static class DurationBuckets
{
    internal static InstrumentAdvice<double> Advice { get; } =
        new() { HistogramBucketBoundaries = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10] };
}
