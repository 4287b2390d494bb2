namespace Custodian.Core.Rules;

/// <summary>
/// Claim, its warnings, Stop and Resume (sheets.md section 5). Each answers with the sheet's record as it is afterwards. The caller has
/// checked who may make the call.
/// </summary>
internal static class SheetRule
{
    /// <summary>Starts the wait of an idle sheet.</summary>
    internal static Decision<StoredRecord> Claim(Account account, RecordId id, long nowMs) =>
        Decide<StoredRecord>(account, id, nowMs, (corrected, record, sheet) =>
        {
            SheetState state = SheetWait.PhaseOf(record, nowMs).State;
            if (state == SheetState.Stopped)
            {
                return Decision<StoredRecord>.Refuse(RefusalReason.WrongState);
            }

            return state == SheetState.Idle
                ? Write(corrected, record, sheet with { Claim = SheetWait.Of(record).Begin(nowMs) }, AuditKind.SheetClaimed)
                : Decision<StoredRecord>.Keep(record);
        });

    /// <summary>Stores the warning that is due, if the account has a sheet with one. The node calls this by itself.</summary>
    internal static Decision<StoredRecord> Warn(Account account, long nowMs) =>
        Decide<StoredRecord>(account, account.Active?.Id ?? default, nowMs, (corrected, record, sheet) =>
            sheet.Claim is { } claim && SheetWait.Of(record).Warn(claim, nowMs) is { } warned
                ? Write(corrected, record, sheet with { Claim = warned }, AuditKind.SheetWarned)
                : Decision<StoredRecord>.Keep(record)
        );

    /// <summary>Ends the claim, and refuses further ones.</summary>
    internal static Decision<StoredRecord> Stop(Account account, RecordId id, long nowMs) =>
        Decide<StoredRecord>(account, id, nowMs, (corrected, record, sheet) =>
            sheet.IsStopped
                ? Decision<StoredRecord>.Keep(record)
                : Write(corrected, record, sheet with { IsStopped = true, Claim = null }, AuditKind.SheetStopped)
        );

    /// <summary>
    /// Makes a stopped sheet idle, at most once a day. That also bounds the entries of Stop and Claim, which have no rate.
    /// </summary>
    internal static Decision<StoredRecord> Resume(Account account, RecordId id, long nowMs) =>
        Decide<StoredRecord>(account, id, nowMs, (corrected, record, sheet) =>
        {
            long leftMs = sheet.ResumedMs == 0 ? 0 : sheet.ResumedMs + SheetWait.Of(record).DayMs - nowMs;
            return !sheet.IsStopped ? Decision<StoredRecord>.Keep(record)
                : leftMs > 0 ? Decision<StoredRecord>.Refuse(Delayed(leftMs))
                : Write(corrected, record, sheet with { IsStopped = false, ResumedMs = nowMs }, AuditKind.SheetResumed);
        });

    internal static Refusal Delayed(long leftMs) => new(RefusalReason.Delayed, RetryAfter: TimeSpan.FromMilliseconds(leftMs));

    /// <summary>Corrects times in the future, finds the sheet, and has a rule decide on it.</summary>
    internal static Decision<T> Decide<T>(
        Account account,
        RecordId id,
        long nowMs,
        Func<Account, StoredRecord, StoredSheet, Decision<T>> rule
    )
        where T : class
    {
        Change? correction = ClockRule.Correct(account, nowMs);
        Account corrected = correction?.Next ?? account;
        Decision<T> decision = corrected.Find(id) switch
        {
            null => Decision<T>.Refuse(MissingRecord.Reason(corrected, id)),
            { Sheet: { } sheet } record => rule(corrected, record, sheet),
            _ => Decision<T>.Refuse(RefusalReason.WrongState),
        };
        return decision.OrWrite(correction);
    }

    private static Decision<StoredRecord> Write(Account account, StoredRecord record, StoredSheet changed, AuditKind kind)
    {
        StoredRecord next = record with { Sheet = changed };
        return Decision<StoredRecord>.Write(next, account.With(next), AuditEvent.Of(kind, next));
    }
}
