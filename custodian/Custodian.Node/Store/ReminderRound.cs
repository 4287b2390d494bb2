namespace Custodian.Node.Store;

/// <summary>Where a node stands in its walk through all accounts, for one set (notices.md, "Reminders to renew").</summary>
/// <remarks>It is stored as JSON: never rename a member.</remarks>
/// <param name="Nodes">The retired and gone nodes when the round began, with blanks between them.</param>
/// <param name="From">The key of the next account; null if the round has ended.</param>
/// <param name="DueMs">The time of the next page, or of the next round, in Unix milliseconds.</param>
internal sealed record ReminderRound(string Nodes, long? From, long DueMs)
{
    private const long SpreadMs = 5 * TimeSpan.MillisecondsPerDay;
    private const long RestMs = 180 * TimeSpan.MillisecondsPerDay;

    /// <summary>The round whose next page is due now; null if none is.</summary>
    internal static ReminderRound? FindDue(ReminderRound? stored, IReadOnlyCollection<NodeId> departed, long nowMs)
    {
        string[] names = [.. departed.Select(node => node.Value)];
        var begun = new ReminderRound(string.Join(' ', names), RowKeys.Lowest, nowMs);

        // Only a further name begins a round. So replicas with an older and a newer file do not start each other's rounds again.
        if (stored is null || names.Except(stored.Nodes.Split(' ')).Any())
        {
            return begun;
        }

        bool hasEnded = stored.From is null;
        bool isOfWrongClock = stored.DueMs > nowMs + (2 * (hasEnded ? RestMs : SpreadMs));
        if (stored.DueMs > nowMs && !isOfWrongClock)
        {
            return null;
        }

        return hasEnded ? begun : stored;
    }

    /// <summary>The round after a page. The pause counts from now, so a node that was down sends no burst.</summary>
    /// <param name="accounts">About how many accounts the node has.</param>
    internal ReminderRound After(ActivePage page, long accounts, long nowMs) =>
        new(Nodes, page.Next, nowMs + (page.Next is null ? RestMs : SpreadMs * ActivePage.Size / Math.Max(accounts, ActivePage.Size)));
}
