using Custodian.Core.Rules;
using Custodian.Server.Log;
using Custodian.Server.Replicas;

namespace Custodian.Node.Calls;

/// <summary>Stores the warnings of claimed sheets when they are due, while this process leads (sheets.md section 5, "The wait").</summary>
/// <remarks>
/// A warning is one transaction with its log entry and its notice. After a crash before it, the warning is still due, and the sheet opens
/// that much later. If two replicas lead at once, the second finds nothing due.
/// </remarks>
internal sealed class WarningLoop(
    NodeProfile profile,
    NodeStore store,
    WitnessedLog auditLog,
    Leadership leadership,
    ILogger<WarningLoop> logger
) : BackgroundLoop(logger)
{
    private const int PageSize = 64;

    /// <summary>How long an account waits whose rows do not authenticate. It must not keep the others waiting.</summary>
    private const long RefusedPauseMs = 60 * 60 * 1000;

    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    /// <summary>The pause while this process may not write warnings, or cannot.</summary>
    private static readonly TimeSpan HeldPause = TimeSpan.FromSeconds(1);

    private TimeSpan _pause;

    /// <summary>
    /// The pause while nothing is due sooner. The loop learns of a new claim only by looking, because it may come from another replica.
    /// So a warning is at most this late, and only if it is due this soon after its claim.
    /// </summary>
    private TimeSpan IdlePause => TimeSpan.FromTicks(Math.Min(profile.ShortestWait.Ticks / 4, LongestPause.Ticks));

    /// <summary>Stores one page of due warnings, and returns the pause before the next.</summary>
    internal async Task<TimeSpan> StepAsync(CancellationToken stop)
    {
        if (!leadership.IsLeader || !auditLog.TakesEntries)
        {
            return HeldPause;
        }

        try
        {
            List<SheetRow> next = await store.Database.ReadAsync(sql => SheetTable.ReadNextDue(sql, PageSize), stop);
            long nowMs = store.NowMs();
            await Task.WhenAll(next.Where(row => row.DueMs <= nowMs).Select(row => WarnAsync(row, stop)));
            return next is [var first, ..]
                ? TimeSpan.FromMilliseconds(Math.Clamp(first.DueMs - nowMs, 0, (long)IdlePause.TotalMilliseconds))
                : IdlePause;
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

    /// <summary>If no warning was due, the row of the index is wrong. It gets the right time, so that it does not come again at once.</summary>
    private async Task WarnAsync(SheetRow row, CancellationToken stop)
    {
        if ((row.Account.Length == RowMacs.Size ? await TryWarnAsync(row.Account, stop) : 0) is { } dueMs)
        {
            await store.Database.WriteAsync(sql => SheetTable.Reschedule(sql, row, dueMs), WriteTurn.Patient, stop);
        }
    }

    /// <summary>Returns null if it has stored a warning. Otherwise returns when to look at the account again; 0 for never.</summary>
    private async Task<long?> TryWarnAsync(byte[] account, CancellationToken stop)
    {
        try
        {
            Decision<StoredRecord> decision = await store.DecidePatientlyAsync(account, Decide, stop);
            return decision.Change is not null || decision.Refusal?.Reason == RefusalReason.StorageUnavailable ? null
                : decision.Answer is { } sheet ? SheetWait.NextWarningMs(sheet) ?? 0
                : 0;
        }
        catch (StorageException refused) when (refused.Fault == StorageFault.Tampered)
        {
            return store.NowMs() + RefusedPauseMs;
        }
    }

    /// <summary>The last day must not begin while the node is not ready, because the owner's Stop may not reach it.</summary>
    private Decision<StoredRecord> Decide(Account account) =>
        auditLog.TakesEntries ? SheetRule.Warn(account, store.NowMs()) : Decision<StoredRecord>.Refuse(RefusalReason.StorageUnavailable);
}
