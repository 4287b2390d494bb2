namespace Custodian.Client.Sheets;

/// <summary>
/// Finds the sheet that replaces a worn one (sheets.md section 7). Nothing links the two, and the owner deletes the worn sheet on this
/// advice. So in doubt there is no successor. Pure.
/// </summary>
internal static class SuccessorRule
{
    /// <param name="worn">Any live sheet.</param>
    /// <param name="all">All live sheets.</param>
    /// <param name="wasAnyDeleted">Whether a node shows the tombstone of a sheet that held this key.</param>
    internal static int? Find(SheetSummary worn, SheetSummary[] all, bool wasAnyDeleted)
    {
        // The newer sheet may have replaced the deleted one, and be for another person.
        if (worn.SheetLabel is null && wasAnyDeleted)
        {
            return null;
        }

        SheetSummary[] matches = [.. all.Where(newer => Matches(worn, newer))];
        return matches is [var only] && all.Count(other => Matches(other, only)) == 1 ? only.Number : null;
    }

    private static bool Matches(SheetSummary worn, SheetSummary newer) =>
        worn is { HoldsKey: true, ShouldBeReplaced: true }
        && newer is { HoldsKey: true, State: SheetState.Idle, ShouldBeReplaced: false, UnknownNodes: [] }
        && (newer.Kind, newer.Wait, newer.SheetLabel) == (worn.Kind, worn.Wait, worn.SheetLabel)
        && newer.Created > worn.Created;
}
