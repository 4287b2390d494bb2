using Custodian.Server.Health;

namespace Custodian.Server.Host;

/// <summary>
/// Makes the server unready while a commit hangs. A frozen disk reports no failure, so clients would otherwise keep spending attempts at
/// the other nodes. The server does not stop, because the commit may still succeed, and reads may still work.
/// </summary>
/// <param name="commitAge">How long the running commit has taken; zero if there is none.</param>
internal sealed partial class HungCommitWatch(Func<TimeSpan> commitAge, Readiness readiness, TimeProvider time, ILogger logger)
    : BackgroundLoop(logger)
{
    /// <summary>The reason that <c>/readyz</c> gives.</summary>
    internal const string Fault = "a write to the database hangs";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan IntervalWhileHung = TimeSpan.FromMilliseconds(200);

    protected override async Task TurnAsync(CancellationToken stop)
    {
        if (Limit - commitAge() is { Ticks: > 0 } left)
        {
            await Task.Delay(left, time, stop);
            return;
        }

        readiness.Fails(ReadinessPart.Commits, Fault);
        LogHung(Logger, Limit.TotalSeconds);
        while (commitAge() >= Limit)
        {
            await Task.Delay(IntervalWhileHung, time, stop);
        }

        readiness.Holds(ReadinessPart.Commits);
        LogEnded(Logger);
    }

    [LoggerMessage(
        1,
        LogLevel.Error,
        "a write to the database has hung for {Seconds} s; the server is not ready until it ends; check the disk, or PostgreSQL and its standbys"
    )]
    private static partial void LogHung(ILogger logger, double seconds);

    [LoggerMessage(2, LogLevel.Information, "the write that hung has ended")]
    private static partial void LogEnded(ILogger logger);
}
