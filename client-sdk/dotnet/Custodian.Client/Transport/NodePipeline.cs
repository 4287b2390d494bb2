using System.Security.Cryptography;
using Polly;
using Polly.CircuitBreaker;
using Polly.Retry;

namespace Custodian.Client.Transport;

/// <summary>
/// The resilience of one node's calls. Transient failures are tried again, with jitter. A node that keeps
/// failing gets no calls for a moment. A resend brings the same bytes, so it costs no attempt (protocol.md section 14).
/// </summary>
internal static class NodePipeline
{
    private const int Steps = 1 << 16;

    private static readonly TimeSpan FailureWindow = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RestTime = TimeSpan.FromSeconds(3);

    internal static ResiliencePipeline Create(CustodianClientOptions options)
    {
        ResiliencePipelineBuilder builder = new() { TimeProvider = options.TimeProvider };
        if (options.MaxRetries > 0)
        {
            builder.AddRetry(Retry(options));
        }

        return builder.AddCircuitBreaker(Breaker(options)).Build();
    }

    private static RetryStrategyOptions Retry(CustodianClientOptions options) =>
        new()
        {
            MaxRetryAttempts = options.MaxRetries,
            Delay = options.RetryDelay,
            BackoffType = DelayBackoffType.Exponential,
            UseJitter = true,
            ShouldHandle = arguments => ValueTask.FromResult(FailureReading.IsTransient(arguments.Outcome.Exception)),
            DelayGenerator = arguments =>
                ValueTask.FromResult<TimeSpan?>(
                    FailureReading.RetryAfter(arguments.Outcome.Exception) is { } wait ? Later(wait, options) : null
                ),
        };

    /// <summary>
    /// Waits at least as long as the node asks, and up to half as long again. A busy node asks everybody for the same, and not all may come
    /// back at once.
    /// </summary>
    internal static TimeSpan Later(TimeSpan wait, CustodianClientOptions options) =>
        wait + (((wait / 2) + options.RetryDelay) * (RandomNumberGenerator.GetInt32(Steps) / (double)Steps));

    /// <summary>Opens after as many failures in a row as one call can make, so that no call is stopped by its own failures.</summary>
    private static CircuitBreakerStrategyOptions Breaker(CustodianClientOptions options) =>
        new()
        {
            FailureRatio = 1,
            MinimumThroughput = Math.Max(2, options.MaxRetries + 1),
            SamplingDuration = FailureWindow,
            BreakDuration = RestTime,
            ShouldHandle = arguments => ValueTask.FromResult(FailureReading.IsOutage(arguments.Outcome.Exception)),
        };
}
