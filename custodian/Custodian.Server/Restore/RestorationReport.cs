namespace Custodian.Server.Restore;

/// <summary>A restore as <c>status</c> shows it.</summary>
/// <param name="CopiedAt">When the copy was made; null if unknown.</param>
/// <param name="BehindSince">The time after which the copy has forgotten everything.</param>
/// <param name="AcceptedAt">When the operator accepted that.</param>
/// <param name="LimitedRecords">How many records a node still limits to one attempt.</param>
/// <param name="Next">What the operator must do, as long as it is not accepted.</param>
internal sealed record RestorationReport(string? CopiedAt, string BehindSince, string? AcceptedAt, long? LimitedRecords, string? Next)
{
    internal string Origin => $"from a copy{(CopiedAt is { } at ? $" of {at}" : "")}";

    internal string Acceptance => Next is { } next ? $"not accepted yet: {next}" : $"accepted at {AcceptedAt}";

    /// <summary>Null for a database that was never restored.</summary>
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
