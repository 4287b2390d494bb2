namespace ExampleBank;

/// <summary>Stores the vault's events for as long as the site runs.</summary>
public sealed partial class Inbox(BusinessClient vault, Ledger ledger, TimeProvider time, ILogger<Inbox> log) : BackgroundService
{
    /// <summary>Stores everything that the vault has now. A visitor can come back before their answer has arrived here.</summary>
    public async Task CatchUpAsync(CancellationToken cancellation)
    {
        BusinessNews? news = null;
        do
        {
            news = await vault.ReadNewsAsync(news?.Cursor ?? ledger.ReadCursor(), wait: TimeSpan.Zero, cancellation);
            Store(news);
        } while (news.HasMore);
    }

    /// <summary>A failure that the SDK does not try again stops the site: a bank must not go on while it misses withdrawals.</summary>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await foreach (
                BusinessNews news in vault.FollowAsync(ledger.ReadCursor(), failure => Trouble(log, failure.Message), stoppingToken)
            )
            {
                Store(news);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The site stops.
        }
    }

    private void Store(BusinessNews news)
    {
        ledger.Store(news, time.GetUtcNow());
        if (news.BeganAgain)
        {
            BeganAgain(log);
        }

        if (news.Skipped is [var first, ..])
        {
            Skipped(log, news.Skipped.Count, first.Reason);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Trouble with the vault: {Cause}")]
    private static partial void Trouble(ILogger log, string cause);

    [LoggerMessage(LogLevel.Warning, "The vault was restored from a backup, and its news begins again")]
    private static partial void BeganAgain(ILogger log);

    [LoggerMessage(LogLevel.Information, "Skipped {Count} events that belong to no true answer; the first: {Reason}")]
    private static partial void Skipped(ILogger log, int count, string reason);
}
