using System.Globalization;
using System.Text.Json.Serialization;

namespace Custodian.Node.Commands;

/// <summary>An account as <c>custodian account show</c> prints it.</summary>
internal sealed record AccountView(IReadOnlyList<RecordView> Records, IReadOnlyList<TombstoneView> Tombstones)
{
    internal static AccountView Of(Account account, AttemptPolicy policy, long nowMs) =>
        new(
            [.. account.Records.OrderBy(r => r.Header.Generation).Select(r => RecordView.Of(r, policy, nowMs))],
            [.. account.Tombstones.Select(t => new TombstoneView(t.Id.ToString(), t.Generation, t.Reason.ToString()))]
        );

    internal void WriteTo(TextWriter text)
    {
        foreach (RecordView record in Records)
        {
            text.WriteLine($"{record.State, -10}  {record.RecordId}  generation {record.Generation}, stored {record.Stored}");
            text.WriteLine(
                $"            {record.Threshold} of {record.Participants} nodes, attempts used {record.AttemptsUsed}, left {record.AttemptsRemaining}, next in {record.NextAttemptInSeconds} s"
            );
            record.Sheet?.WriteTo(text);
        }

        foreach (TombstoneView tombstone in Tombstones)
        {
            text.WriteLine($"destroyed   {tombstone.RecordId}  generation {tombstone.Generation}, {tombstone.Reason}");
        }
    }
}

internal sealed record RecordView(
    string RecordId,
    string State,
    ulong Generation,
    string Stored,
    int Threshold,
    int Participants,
    uint AttemptsUsed,
    uint AttemptsRemaining,
    long NextAttemptInSeconds
)
{
    /// <summary>Null unless the record is a recovery sheet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SheetView? Sheet { get; init; }

    internal static RecordView Of(StoredRecord record, AttemptPolicy policy, long nowMs) =>
        new(
            record.Id.ToString(),
            record.State.ToString().ToUpperInvariant(),
            record.Header.Generation,
            DateTimeOffset.FromUnixTimeMilliseconds(record.StoredMs).ToString("u", CultureInfo.InvariantCulture),
            record.Header.Threshold,
            record.Header.Participants.Length,
            record.AttemptsUsed,
            record.AttemptsRemaining,
            (long)Math.Ceiling(policy.WaitFor(record, nowMs).TotalSeconds)
        )
        {
            Sheet = record.Sheet is null ? null : SheetView.Of(record, nowMs),
        };
}

/// <summary>A recovery sheet. A time is null if the sheet has no such event.</summary>
/// <param name="Until">While it is waiting: when it opens, at the earliest. While it is open: when it closes.</param>
internal sealed record SheetView(
    string Kind,
    long WaitSeconds,
    string State,
    string? Claimed,
    string? Until,
    string? EvaluatedByToken,
    string? EvaluatedByLogin
)
{
    internal static SheetView Of(StoredRecord sheet, long nowMs)
    {
        SheetPhase phase = SheetWait.PhaseOf(sheet, nowMs);
        return new SheetView(
            sheet.Header.Sheet!.Kind.ToString().ToUpperInvariant(),
            SheetWait.Of(sheet).WaitMs / 1000,
            phase.State.ToString().ToUpperInvariant(),
            TimeOf(phase.ClaimedMs),
            TimeOf(phase.UntilMs),
            TimeOf(sheet.Sheet!.Evaluated.ByTokenMs),
            TimeOf(sheet.Sheet.Evaluated.ByLoginMs)
        );
    }

    internal void WriteTo(TextWriter text)
    {
        string claim = Claimed is null ? "" : $" until {Until}, claimed {Claimed}";
        text.WriteLine($"            sheet {Kind}, wait {WaitSeconds} s, {State}{claim}");
        text.WriteLine(
            $"            last evaluated by its token: {EvaluatedByToken ?? "never"}; by the login: {EvaluatedByLogin ?? "never"}"
        );
    }

    private static string? TimeOf(long ms) => ms == 0 ? null : UnixTime.FromMs(ms).ToString("u", CultureInfo.InvariantCulture);
}

internal sealed record TombstoneView(string RecordId, ulong Generation, string Reason);
