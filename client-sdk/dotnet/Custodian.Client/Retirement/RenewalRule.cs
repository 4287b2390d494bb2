using Custodian.Client.Accounts;

namespace Custodian.Client.Retirement;

internal enum RenewalTime
{
    Never,

    /// <summary>A renewal is due, but is not possible now.</summary>
    Later,

    /// <summary>A renewal is due, but has a risk, such as leaving a node out. It runs only if the user asks for it.</summary>
    OnRequest,
    Now,
}

/// <summary>Whether and when a record is renewed, and the nodes because of which the renewal is due.</summary>
internal sealed record Renewal(RenewalTime When, ImmutableArray<NodeId> Nodes);

/// <summary>
/// Decides whether a record needs a renewal, and whether the client may renew it without asking the user (protocol.md section 14, "Renew").
/// Pure.
/// </summary>
internal static class RenewalRule
{
    /// <summary>
    /// Once the nodes hold this many records, their reports alone cause no more automatic renewals. A lying node can keep each renewal from
    /// retiring the former record, and each extra record gives a thief more guesses.
    /// </summary>
    internal const int MostRecordsForNodeReports = 3;

    /// <summary>
    /// How old a record must be before a single node's report makes a renewal due. Otherwise one lying node could cause a renewal, and its
    /// mails, at each unlock.
    /// </summary>
    private static readonly TimeSpan s_ageForSingleReport = TimeSpan.FromDays(30);

    /// <param name="set">The device's set.</param>
    /// <param name="now">The account after a recovery.</param>
    /// <param name="time">The device's time.</param>
    /// <param name="sawDepositFail">Whether this device made the record, and so knows that a node has missed it.</param>
    internal static Renewal Decide(CustodianSet set, RetirementFacts now, DateTimeOffset time, bool sawDepositFail = false)
    {
        (AccountView view, Header present) = (now.View, now.Present);
        NodeId[] participants = [.. present.Participants.Select(p => p.Node)];
        NodeId[] presentNodes = [.. set.Participants.Select(n => n.Id)];
        NodeId[] left = [.. participants.Except(presentNodes)];
        NodeId[] weaker = present.Threshold < set.Threshold ? participants : [];
        NodeId[] changes = [.. left, .. presentNodes.Except(participants), .. weaker];
        ILookup<bool, HeldRecord> bySameKey = now.Others.ToLookup(r => now.IsKnownAs(TryResult.SameKey, r.Header));
        IEnumerable<HeldRecord> withSameKey = bySameKey[true];
        IEnumerable<HeldRecord> others = bySameKey[false];
        HashSet<NodeId> reportingNodes =
        [
            .. view.Lacking(set, present),
            .. view.ExhaustedAt(present),
            .. withSameKey.SelectMany(r => r.Reports).Select(s => s.Node),
        ];
        ImmutableArray<NodeId> nodes = [.. changes.Union(reportingNodes).Order()];

        // A creation time far in the future is treated as old too, because the device that made the record may have had a wrong clock.
        bool isOld = Math.Abs((double)time.ToUnixTimeMilliseconds() - present.CreatedUnixMs) > s_ageForSingleReport.TotalMilliseconds;
        bool hasSetChanged = changes.Length > 0;
        bool hasEnoughReports = reportingNodes.Count >= (isOld || sawDepositFail ? 1 : 2);
        if (!hasSetChanged && !hasEnoughReports)
        {
            return new(RenewalTime.Never, []);
        }

        // The renewal waits until every present node answers. Otherwise the new record could have fewer key shares than the record that it
        // replaces.
        int quorum = Majority.ToRetire(presentNodes.Length, set.Threshold);
        bool lacksAnswers = !presentNodes.All(node => view.Outcomes[node].HasAnswered);
        if (lacksAnswers || ChangeRule.Hindrance(set, view, quorum) is not null)
        {
            return new(RenewalTime.Later, nodes);
        }

        if (others.Any(view.CouldBeHeld))
        {
            return new(RenewalTime.Later, nodes);
        }

        // A renewal destroys the other records. It needs the user's consent if such a record could be recovered with nodes that the set
        // file calls gone. Records that are only PENDING are exempt: an interrupted renewal leaves them, and they must not block the next
        // renewal.
        bool destroysWhatGoneNodesComplete = others.Any(r => view.CouldBeHeldWithGone(r) && !r.IsOnlyPending);
        bool leavesNodeOut = ChangeRule.Hindrance(set, view, presentNodes.Length) is not null;
        bool isCrowded = !hasSetChanged && IsCrowded(set, view);
        bool needsRequest = destroysWhatGoneNodesComplete || leavesNodeOut || isCrowded || IsLargeChange(set, present);
        return new(needsRequest ? RenewalTime.OnRequest : RenewalTime.Now, nodes);
    }

    /// <summary>
    /// Whether the nodes hold too many records for another automatic renewal. Lying nodes can hide theirs, so the n-t+1 nodes that are
    /// certainly honest must be enough, also if they are fewer than the threshold.
    /// </summary>
    private static bool IsCrowded(CustodianSet set, AccountView view) =>
        view.Nodes.Count(node => node.Live.Length >= MostRecordsForNodeReports)
        >= Math.Min(set.Threshold, set.Participants.Length - set.Threshold + 1);

    /// <summary>
    /// Whether the set lowers the threshold, or has so many new nodes that they alone could guess the secret offline. The user must agree
    /// to such a renewal, because the set file may be wrong.
    /// </summary>
    private static bool IsLargeChange(CustodianSet set, Header present) =>
        set.Threshold < present.Threshold || set.Participants.Count(node => !present.TryGetIndex(node.Id, out _)) >= set.Threshold;
}
