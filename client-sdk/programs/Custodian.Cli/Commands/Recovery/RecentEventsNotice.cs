using Custodian.Cli.State.Keys;

namespace Custodian.Cli.Commands.Recovery;

/// <summary>
/// Says in one line what happened to the key since this device last said so, as systems do with the last login. A new device begins where
/// the key or its secret was last set. Somebody who knows the secret leaves no other trace. Nor does somebody who guessed it in the end:
/// the right secret erases the count of wrong ones.
/// </summary>
internal static class RecentEventsNotice
{
    /// <summary>The logs show what happened a second or two ago.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(5);

    /// <summary>How long the person waits for the logs; the result of the command is out already.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>Prints the new events, if there are any, and stores the time. If the logs are slow, the next command prints them.</summary>
    /// <param name="begun">When the command began to leave events of its own, which are not reported; null if it leaves none.</param>
    internal static async Task TellAsync(KeyCommandContext call, DateTimeOffset? begun, CancellationToken cancellation)
    {
        if (call.State?.Account is not { } account || !call.Reporter.IsForPerson)
        {
            return;
        }

        using CancellationTokenSource patience = new(call.Environment.Timeouts.For(Patience), call.Environment.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellation, patience.Token);
        try
        {
            await TellAsync(call, account, begun, either.Token);
        }
        catch (OperationCanceledException) { }
    }

    private static async Task TellAsync(KeyCommandContext call, SavedAccount account, DateTimeOffset? begun, CancellationToken cancellation)
    {
        DateTimeOffset now = call.Environment.Time.GetUtcNow();
        AccountHistory history = await call.Client.HistoryAsync(progress: null, cancellation);
        LogComparison.Run(call, history.Evidence);
        DateTimeOffset? told = account.HistoryTold <= now ? account.HistoryTold : null;
        if ((told ?? history.Events.FirstOrDefault(e => e.Kind == HistoryEventKind.Enrolled)?.Time) is not { } last)
        {
            return;
        }

        var recent = history.Events.Where(e =>
            e.Time > last && e.Time <= now && (begun is null || e.Time < begun) && IsWorthTelling(e.Kind)
        );
        string words = string.Join("; ", recent.GroupBy(HistoryReport.Words).Select(Counted));
        if (words.Length > 0)
        {
            call.Reporter.Step($"since {Wording.Time(last)}: {words} (custody history shows when)");
        }

        Remember(call, account, begun is null ? Shown(history, now) : now);
    }

    private static string Counted(IGrouping<string, HistoryEvent> alike) =>
        alike.Count() == 1 ? alike.Key : $"{alike.Key}, {alike.Count()} times";

    /// <summary>Remembers that the person has seen the whole history.</summary>
    internal static void Remember(KeyCommandContext call, AccountHistory seen)
    {
        if (call.State?.Account is { } account && call.Reporter.IsForPerson)
        {
            Remember(call, account, Shown(seen, call.Environment.Time.GetUtcNow()));
        }
    }

    /// <summary>
    /// Until when the logs showed everything. Each custodian chooses the times of its own events: one from the future would silence all
    /// others until then. So it is reported when its time comes.
    /// </summary>
    private static DateTimeOffset Shown(AccountHistory history, DateTimeOffset now) =>
        history.Events.Select(e => e.Time).Where(time => time <= now).Append(now - Lag).Max();

    private static void Remember(KeyCommandContext call, SavedAccount account, DateTimeOffset told)
    {
        try
        {
            account.KeepHistoryTold(told);
        }
        catch (CommandFailedException failure)
        {
            call.Reporter.Warn($"this device does not remember what it said of your key's history: {failure.Message}");
        }
    }

    /// <summary>The others are parts of these, or change nothing for the person.</summary>
    private static bool IsWorthTelling(HistoryEventKind kind) =>
        kind is not (HistoryEventKind.Stored or HistoryEventKind.Removed or HistoryEventKind.Resealed);
}
