namespace Custodian.Core;

/// <summary>
/// Corrects times in the future. They arise if the clock was ahead and is set back (protocol.md section 11). Such a time counts as now, and
/// must also be stored as now: otherwise its delay would begin again with each call and never end.
/// </summary>
internal static class ClockRule
{
    /// <summary>Returns the account without times in the future, and writes it if there were any.</summary>
    internal static Decision<Account> Decide(Account account, long nowMs)
    {
        Change? corrected = Correct(account, nowMs);
        return Decision<Account>.Keep(corrected?.Next ?? account).OrWrite(corrected);
    }

    /// <summary>The change that sets every time in the future to now; null if there is none.</summary>
    internal static Change? Correct(Account account, long nowMs)
    {
        if (!account.Records.Any(r => IsAhead(r, nowMs)))
        {
            return null;
        }

        Account next = account with { Records = [.. account.Records.Select(r => IsAhead(r, nowMs) ? Correct(r, nowMs) : r)] };
        return new Change(next, EventOf(account.Records.First(r => IsAhead(r, nowMs)), nowMs));
    }

    /// <summary>
    /// Whether a time that the rules use is in the future. They use the time of storing only while the record is PENDING.
    /// </summary>
    private static bool IsAhead(StoredRecord record, long nowMs) =>
        HasChargeAhead(record, nowMs) || (record.State == RecordState.Pending && record.StoredMs > nowMs);

    private static bool HasChargeAhead(StoredRecord record, long nowMs) => record.Charges.Any(c => c.ChargedMs > nowMs);

    private static StoredRecord Correct(StoredRecord record, long nowMs) =>
        record with
        {
            StoredMs = Math.Min(record.StoredMs, nowMs),
            Charges = [.. record.Charges.Select(c => c.ChargedMs > nowMs ? c with { ChargedMs = nowMs } : c)],
        };

    /// <summary>The audit log repeats the entry whose time was wrong; the repeated entry has the right time.</summary>
    private static AuditEvent EventOf(StoredRecord record, long nowMs) =>
        HasChargeAhead(record, nowMs)
            ? AuditEvent.Of(AuditKind.Charged, record, record.Charges.Last(c => c.ChargedMs > nowMs).Attempt)
            : AuditEvent.Of(AuditKind.Deposited, record);
}
