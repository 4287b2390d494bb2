using Custodian.Server.Data;
using Custodian.Server.Health;

namespace Custodian.Server.Host;

/// <summary>
/// While the database takes no writes, tries one every few seconds, and makes the server ready again when one succeeds. Tries nothing while
/// the database works, because calls show when it fails. If the database is lost, stops the server.
/// </summary>
/// <param name="probe">Tries a write. Throws a <see cref="StorageException"/> if the database does not take it.</param>
/// <param name="lost">Completes when a commit has failed and its outcome is unknown.</param>
/// <param name="readiness">The server's readiness, which this loop watches and changes.</param>
/// <param name="interval">The time from a failure to the first try, and from one try to the next.</param>
internal sealed partial class StorageLoop(
    Func<CancellationToken, Task> probe,
    Task lost,
    Readiness readiness,
    ILogger logger,
    TimeSpan interval
) : BackgroundLoop(logger)
{
    internal bool IsLost => lost.IsCompleted;

    /// <summary>
    /// Stops the server when the database is lost. Only a restart can tell whether the last commit reached the disk. A probe may hang, so
    /// this waits for none.
    /// </summary>
    /// <returns>Completes then, or when the server has stopped for another reason.</returns>
    internal async Task StopWhenLostAsync(IHostApplicationLifetime lifetime)
    {
        await lost.WaitAsync(lifetime.ApplicationStopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (IsLost)
        {
            readiness.Fails(ReadinessPart.Storage, "the database failed");
            LogLost(Logger);
            lifetime.StopApplication();
        }
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        ReadinessState state = readiness.Current;
        if (!state.Faults.ContainsKey(ReadinessPart.Storage))
        {
            await state.Changed.WaitAsync(stop);
            return;
        }

        await Task.Delay(interval, TimeProvider.System, stop);
        try
        {
            await probe(stop);
        }
        catch (StorageException)
        {
            // That was logged when it began.
            return;
        }

        if (!IsLost)
        {
            LogBack(Logger);
            readiness.Holds(ReadinessPart.Storage);
        }
    }

    [LoggerMessage(1, LogLevel.Information, "the database takes writes again; the server is ready")]
    private static partial void LogBack(ILogger logger);

    [LoggerMessage(
        2,
        LogLevel.Critical,
        "the database could not write a change; the server stops, so that it never confirms a change that is not on the disk"
    )]
    private static partial void LogLost(ILogger logger);
}
