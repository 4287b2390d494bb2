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
        return new Change(next, EventOf(account.Records.First(r => IsAhead(r, nowMs)), nowMs)) { IsCorrection = true };
    }

    /// <summary>
    /// Whether a time that the rules use is in the future. They use the time of storing only while the record is PENDING.
    /// </summary>
    private static bool IsAhead(StoredRecord record, long nowMs) =>
        HasChargeAhead(record, nowMs)
        || (record.State == RecordState.Pending && record.StoredMs > nowMs)
        || EventAhead(record.Sheet, nowMs) is not null;

    /// <summary>The first of a sheet's events whose time is in the future; null if there is none.</summary>
    private static AuditKind? EventAhead(StoredSheet? sheet, long nowMs) =>
        sheet?.Claim?.ClaimedMs > nowMs ? AuditKind.SheetClaimed
        : sheet?.Claim?.WarnedMs > nowMs ? AuditKind.SheetWarned
        : sheet?.ResumedMs > nowMs ? AuditKind.SheetResumed
        : null;

    private static bool HasChargeAhead(StoredRecord record, long nowMs) => record.Charges.Any(c => c.ChargedMs > nowMs);

    private static StoredRecord Correct(StoredRecord record, long nowMs) =>
        record with
        {
            StoredMs = Math.Min(record.StoredMs, nowMs),
            Charges = [.. record.Charges.Select(c => c with { ChargedMs = Math.Min(c.ChargedMs, nowMs) })],
            Sheet = record.Sheet is { } sheet ? Correct(sheet, nowMs) : null,
        };

    private static StoredSheet Correct(StoredSheet sheet, long nowMs) =>
        sheet with
        {
            Claim = sheet.Claim is { } claim
                ? new SheetClaim(Math.Min(claim.ClaimedMs, nowMs), claim.Warning, Math.Min(claim.WarnedMs, nowMs))
                : null,
            ResumedMs = Math.Min(sheet.ResumedMs, nowMs),
        };

    /// <summary>The audit log repeats the entry whose time was wrong; the repeated entry has the right time.</summary>
    private static AuditEvent EventOf(StoredRecord record, long nowMs) =>
        HasChargeAhead(record, nowMs)
            ? AuditEvent.Of(AuditKind.Charged, record, record.Charges.Last(c => c.ChargedMs > nowMs).Attempt)
            : AuditEvent.Of(EventAhead(record.Sheet, nowMs) ?? AuditKind.Deposited, record);
}
