using Custodian.Server.Data;
using Custodian.Server.Health;

namespace Custodian.Server.Host;

/// <summary>
/// While the database takes no writes, tries one every few seconds, and makes the server ready again when one succeeds. Tries nothing while
/// the database works, because calls show when it fails. If the database is lost, stops the server.
/// </summary>
internal sealed partial class StorageLoop : IAsyncDisposable
{
    private readonly Func<CancellationToken, Task> _probe;
    private readonly Task _lost;
    private readonly Readiness _readiness;
    private readonly IHostApplicationLifetime _lifetime;
    private readonly ILogger _logger;
    private readonly TimeSpan _interval;
    private readonly CancellationTokenSource _stop = new();
    private readonly BackgroundLoop _loop;
    private readonly Task _stopping;

    /// <param name="probe">Tries a write. Throws a <see cref="StorageException"/> if the database does not take it.</param>
    /// <param name="lost">Completes when a commit has failed and its outcome is unknown.</param>
    /// <param name="readiness">The server's readiness, which this loop watches and changes.</param>
    /// <param name="lifetime">Stops the server.</param>
    /// <param name="interval">The time from a failure to the first try, and from one try to the next.</param>
    internal StorageLoop(
        Func<CancellationToken, Task> probe,
        Task lost,
        Readiness readiness,
        IHostApplicationLifetime lifetime,
        ILogger logger,
        TimeSpan interval
    )
    {
        (_probe, _lost, _readiness, _lifetime, _logger, _interval) = (probe, lost, readiness, lifetime, logger, interval);
        _loop = new BackgroundLoop(WatchAsync, logger);
        _stopping = StopWhenLostAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _stopping;
        await _loop.DisposeAsync();
        _stop.Dispose();
    }

    /// <summary>Only a restart can tell whether the last commit reached the disk. A probe may hang, so this waits for none.</summary>
    private async Task StopWhenLostAsync()
    {
        await _lost.WaitAsync(_stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_lost.IsCompleted)
        {
            _readiness.Fails(ReadinessPart.Storage, "the database failed");
            LogLost(_logger);
            _lifetime.StopApplication();
        }
    }

    private async Task WatchAsync(CancellationToken stop)
    {
        ReadinessState state = _readiness.Current;
        if (!state.Faults.ContainsKey(ReadinessPart.Storage))
        {
            await state.Changed.WaitAsync(stop);
            return;
        }

        await Task.Delay(_interval, TimeProvider.System, stop);
        try
        {
            await _probe(stop);
        }
        catch (StorageException)
        {
            // That was logged when it began.
            return;
        }

        if (!_lost.IsCompleted)
        {
            LogBack(_logger);
            _readiness.Holds(ReadinessPart.Storage);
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
