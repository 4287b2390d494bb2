namespace Custodian.Core;

/// <summary>The state of a sheet at one moment. Times are Unix milliseconds, and 0 unless the sheet is waiting or open.</summary>
/// <param name="UntilMs">While it is waiting: when it opens, at the earliest. While it is open: when it closes.</param>
internal readonly record struct SheetPhase(SheetState State, long ClaimedMs = 0, long UntilMs = 0);

/// <summary>The times that follow from a sheet's wait (sheets.md section 5, "The wait").</summary>
internal readonly record struct SheetWait(long WaitMs)
{
    private const long FullDayMs = 24 * 60 * 60 * 1000;
    private const long OpenMs = 30 * FullDayMs;

    /// <summary>The shortest wait that a node takes, unless it is one for trials.</summary>
    internal static TimeSpan UsualShortest { get; } = TimeSpan.FromMilliseconds(FullDayMs);

    /// <summary>24 hours. For a wait below 24 hours, a quarter of the wait.</summary>
    internal long DayMs => WaitMs < FullDayMs ? WaitMs / 4 : FullDayMs;

    /// <summary>The wait of a record that is a sheet.</summary>
    internal static SheetWait Of(StoredRecord sheet) => new((long)sheet.Header.Sheet!.Wait.TotalMilliseconds);

    /// <summary>The state of a record that is a sheet. It must have no times in the future.</summary>
    internal static SheetPhase PhaseOf(StoredRecord sheet, long nowMs) =>
        sheet.Sheet!.Claim is { } claim
            ? Of(sheet).PhaseOf(claim, nowMs)
            : new SheetPhase(sheet.Sheet.IsStopped ? SheetState.Stopped : SheetState.Idle);

    /// <summary>When the next warning of a record is due; null if it gets none.</summary>
    internal static long? NextWarningMs(StoredRecord record) => record.Sheet?.Claim is { } claim ? Of(record).NextWarningMs(claim) : null;

    /// <summary>A new claim, with its first warning. If the wait is a day, that counts as the last.</summary>
    internal SheetClaim Begin(long nowMs) => new(nowMs, WaitMs <= DayMs ? ClaimWarning.Last : ClaimWarning.Claimed, nowMs);

    /// <summary>The claim with the warning that is due; null if none is. A node that comes late leaves out the halfway warning.</summary>
    internal SheetClaim? Warn(SheetClaim claim, long nowMs) =>
        NextWarningMs(claim) <= nowMs
            ? claim with
            {
                Warning = nowMs >= LastWarningMs(claim) ? ClaimWarning.Last : ClaimWarning.Halfway,
                WarnedMs = nowMs,
            }
            : null;

    /// <summary>A last warning that is not stored yet counts as stored now. So the sheet stays a day away from opening.</summary>
    private SheetPhase PhaseOf(SheetClaim claim, long nowMs)
    {
        long warnedMs = claim.Warning == ClaimWarning.Last ? claim.WarnedMs : nowMs;
        long opensMs = Math.Max(claim.ClaimedMs + WaitMs, warnedMs + DayMs);
        return nowMs < opensMs ? new SheetPhase(SheetState.Waiting, claim.ClaimedMs, opensMs)
            : nowMs < opensMs + OpenMs ? new SheetPhase(SheetState.Open, claim.ClaimedMs, opensMs + OpenMs)
            : new SheetPhase(SheetState.Idle);
    }

    private long? NextWarningMs(SheetClaim claim) =>
        claim.Warning switch
        {
            ClaimWarning.Claimed => Math.Min(claim.ClaimedMs + (WaitMs / 2), LastWarningMs(claim)),
            ClaimWarning.Halfway => LastWarningMs(claim),
            _ => null,
        };

    private long LastWarningMs(SheetClaim claim) => claim.ClaimedMs + WaitMs - DayMs;
}
