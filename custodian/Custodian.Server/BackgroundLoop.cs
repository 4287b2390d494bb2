namespace Custodian.Server;

/// <summary>
/// Does work in the background, turn after turn. The host starts it before the server listens, and stops it after the last call. If a turn
/// fails in an unforeseen way, this logs it and goes on.
/// </summary>
/// <remarks>
/// It differs from <see cref="BackgroundService"/> in two ways. The start runs the first turn up to its first wait, so a loop can keep the
/// server unready before anybody asks. And disposing waits for the turn, even after a stop that took too long, so that no turn finds the
/// database closed.
/// </remarks>
internal abstract partial class BackgroundLoop(ILogger logger) : IHostedService, IAsyncDisposable
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;

    protected ILogger Logger => logger;

    public virtual Task StartAsync(CancellationToken cancellationToken)
    {
        _running = RunAsync();
        return Task.CompletedTask;
    }

    /// <summary>Cancels the turn, and waits for its end until <paramref name="cancellationToken"/> is cancelled.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (!_stop.IsCancellationRequested)
        {
            await _stop.CancelAsync();
        }

        await _running.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Cancels the turn, and waits for its end. May be called several times.</summary>
    public virtual async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        _stop.Dispose();
    }

    /// <summary>Waits until there is work, and does it.</summary>
    protected abstract Task TurnAsync(CancellationToken stop);

    private async Task RunAsync()
    {
        string? reported = null;
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await TurnAsync(_stop.Token);
                reported = null;
            }
            catch (Exception unforeseen) when (!_stop.IsCancellationRequested)
            {
                if (unforeseen.Message != reported)
                {
                    LogFailed(logger, unforeseen);
                }

                reported = unforeseen.Message;
                Task pause = Task.Delay(PauseAfterFailure, TimeProvider.System, _stop.Token);
                await pause.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (Exception) when (_stop.IsCancellationRequested)
            {
                // The turn was cancelled. Its result does not matter.
            }
        }
    }

    [LoggerMessage(1, LogLevel.Error, "background work failed in an unforeseen way; it is tried again every second")]
    private static partial void LogFailed(ILogger logger, Exception unforeseen);
}
