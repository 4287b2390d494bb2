namespace Custodian.Server.Restore;

/// <summary>A restore as <c>status</c> shows it.</summary>
/// <param name="CopiedAt">When the copy was made; null if unknown.</param>
/// <param name="BehindSince">The time after which all changes are lost.</param>
/// <param name="AcceptedAt">When the operator accepted the loss; null until then.</param>
/// <param name="LimitedRecords">How many records a node still limits to one attempt a day.</param>
/// <param name="Next">The instructions for accepting the loss; null once the operator has accepted it.</param>
internal sealed record RestorationReport(string? CopiedAt, string BehindSince, string? AcceptedAt, long? LimitedRecords, string? Next)
{
    internal string Origin => $"from a copy{(CopiedAt is { } at ? $" of {at}" : "")}";

    internal string Acceptance => Next is { } next ? $"not accepted yet: {next}" : $"accepted at {AcceptedAt}";

    /// <summary>Builds the report of a restore; null for a database that was never restored.</summary>
    internal static RestorationReport? Of(Restoration? copy, long? limitedRecords = null) =>
        copy is null
            ? null
            : new RestorationReport(
                copy.CopiedMs == 0 ? null : Restoration.FormatTime(copy.CopiedMs),
                Restoration.FormatTime(copy.BehindMs),
                copy.AwaitsAcceptance ? null : Restoration.FormatTime(copy.AcceptedMs),
                limitedRecords,
                copy.AwaitsAcceptance ? copy.Advice : null
            );
}
