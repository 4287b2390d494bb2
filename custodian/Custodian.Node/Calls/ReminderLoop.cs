using Custodian.Server.Delivery;
using Custodian.Server.Log;
using Custodian.Server.Notices;
using Custodian.Server.Replicas;

namespace Custodian.Node.Calls;

/// <summary>
/// Reminds the owners of records and sheets that name a retired or gone node, while this process leads (notices.md, "Reminders to renew").
/// </summary>
/// <remarks>
/// One transaction stores the reminders of a page, and moves the round on. So a crash leaves both or neither. If two replicas lead at once,
/// the second finds that the round has moved, and stores nothing.
/// </remarks>
internal sealed partial class ReminderLoop(
    DepartedNodes departures,
    NodeStore store,
    WitnessedLog auditLog,
    Leadership leadership,
    ILogger<ReminderLoop> logger
) : BackgroundLoop(logger)
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    /// <summary>The pause while this process may not write reminders, or cannot.</summary>
    private static readonly TimeSpan HeldPause = TimeSpan.FromSeconds(1);

    private TimeSpan _pause;
    private ReminderRound? _logged;
    private bool _isLimitLogged;

    /// <summary>Stores one page of reminders if it is due, and returns the pause before the next look.</summary>
    internal async Task<TimeSpan> StepAsync(CancellationToken stop)
    {
        if (!store.NoticeWays.Mail && !store.NoticeWays.Webhooks.Contains(departures.Set.Value))
        {
            // The first round must wait until it can reach somebody.
            return LongestPause;
        }

        try
        {
            bool mayWrite = leadership.IsLeader && auditLog.TakesEntries;
            return mayWrite ? await AdvanceAsync(stop) : HeldPause;
        }
        catch (StorageException)
        {
            // The calls and the readiness report a database that fails.
            return HeldPause;
        }
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        // The server's start does not wait for the first page.
        await Task.Delay(_pause, store.Time, stop).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        _pause = await StepAsync(stop);
    }

    private async Task<TimeSpan> AdvanceAsync(CancellationToken stop)
    {
        ReminderRound? stored = await store.Database.ReadAsync(sql => new ReminderNotes(sql, store).ReadRound(departures.Set), stop);
        if (ReminderRound.FindDue(stored, departures.Nodes, store.NowMs()) is { From: { } from } due)
        {
            if (await IsDayFullAsync(stop))
            {
                return LongestPause;
            }

            ActivePage page = await store.ReadActiveAsync(from, stop);
            await store.Database.WriteAsync(sql => Remind(sql, stored, due, page), WriteTurn.Patient, stop);
            return TimeSpan.Zero;
        }

        if (stored!.From is null && stored != _logged)
        {
            LogEnded(Logger, departures.Set.Value);
            _logged = stored;
        }

        return TimeSpan.FromMilliseconds(Math.Clamp(stored.DueMs - store.NowMs(), 0, (long)LongestPause.TotalMilliseconds));
    }

    /// <summary>
    /// Reminders must not use up the operator's mail quota. Otherwise a sheet could open before its owner gets the warning.
    /// </summary>
    private async Task<bool> IsDayFullAsync(CancellationToken stop)
    {
        int limit = store.NoticeWays.RemindersPerDay;
        bool isFull = await store.Database.ScanAsync(sql => MailQueue.CountReminders(sql, store.NowMs()), stop) >= limit;
        if (isFull && !_isLimitLogged)
        {
            LogLimited(Logger, limit);
            _isLimitLogged = true;
        }

        return isFull;
    }

    /// <param name="stored">The round as it was before the page was read.</param>
    private void Remind(Sql sql, ReminderRound? stored, ReminderRound due, ActivePage page)
    {
        var notes = new ReminderNotes(sql, store);
        if (notes.ReadRound(departures.Set) != stored)
        {
            return;
        }

        long nowMs = store.NowMs();
        foreach (ActiveHeader header in page.Headers.Where(active => departures.NamedBy(active).Any()))
        {
            if ((header.Set.FreshStartOf is null ? header.SheetOwner ?? header.Account : notes.ReadMain(header.Account)) is { } main)
            {
                NoticeWriter
                    .For(sql, store, () => KeyNotices.AccountOf(store, header.Set, main), nowMs)
                    ?.Tell(header.SheetOwner is null ? NoticeKind.KeyRenewalDue : NoticeKind.SheetRenewalDue);
            }
        }

        // The highest key stands for the number of accounts, because counting them would read the whole table.
        notes.WriteRound(departures.Set, due.After(page, sql.Number("SELECT coalesce(max(id), 0) FROM accounts"), nowMs));
    }

    [LoggerMessage(93, LogLevel.Information, "all reminders to renew are stored for the set {Set}; they are repeated every six months")]
    private static partial void LogEnded(ILogger logger, string set);

    [LoggerMessage(
        95,
        LogLevel.Warning,
        "reminders to renew wait, because notices:mail:reminders_per_day is {Limit}; raise it if your mail quota allows"
    )]
    private static partial void LogLimited(ILogger logger, int limit);
}
