namespace Custodian.Server;

/// <summary>
/// Does work in the background, turn after turn, until it is disposed. If a turn fails in an unforeseen way, this logs it and goes on.
/// </summary>
internal sealed partial class BackgroundLoop : IAsyncDisposable
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(1);

    private readonly Func<CancellationToken, Task> _turn;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    /// <param name="turn">Waits until there is work, and does it. The token is cancelled when the loop is disposed.</param>
    internal BackgroundLoop(Func<CancellationToken, Task> turn, ILogger logger)
    {
        (_turn, _logger) = (turn, logger);
        _running = Task.Run(RunAsync);
    }

    /// <summary>Cancels the turn, and waits for its end.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        string? reported = null;
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await _turn(_stop.Token);
                reported = null;
            }
            catch (Exception unforeseen) when (!_stop.IsCancellationRequested)
            {
                if (unforeseen.Message != reported)
                {
                    LogFailed(_logger, unforeseen);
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
