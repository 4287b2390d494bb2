namespace Custodian.Client.Accounts;

/// <summary>Whether the nodes allow a new record by an account (protocol.md section 14). Pure.</summary>
internal static class ChangeRule
{
    /// <summary>Why no new record can go to so many present nodes now; null if it can.</summary>
    internal static CustodyException? Hindrance(CustodianSet set, AccountView view, int needed) =>
        view.Unknown.IsEmpty ? Shortage(set, view.Outcomes, needed) : new OutdatedSetException(view.Unknown, view.Outcomes);

    /// <summary>The same for an account whose records name no unknown node.</summary>
    internal static CustodyException? Shortage(CustodianSet set, IReadOnlyDictionary<NodeId, NodeOutcome> nodes, int needed)
    {
        int takers = set.Participants.Count(node => nodes[node.Id].Condition == NodeCondition.Answered);
        if (takers < needed)
        {
            return Explain(needed, takers, nodes);
        }

        // Silent retired nodes count too: together with the others, they could hold a newer record.
        int answered = nodes.Values.Count(outcome => outcome.Condition == NodeCondition.Answered);
        int enoughToSeeAll = nodes.Count - set.MinThreshold + 1;
        return answered < enoughToSeeAll ? Explain(enoughToSeeAll, answered, nodes) : null;
    }

    /// <summary>
    /// The nodes at which a record is in the way that only their operator can remove. A thief of the login can enrol one wherever the user
    /// has no record.
    /// </summary>
    /// <param name="set">The device's set.</param>
    /// <param name="view">The account.</param>
    /// <param name="isOwned">Tells whether the client has a record's owner key; null if it has no owner keys.</param>
    internal static ImmutableArray<NodeId> Blocked(CustodianSet set, AccountView view, Func<Header, bool>? isOwned)
    {
        return [.. set.Nodes.Where(IsBlocked).Select(node => node.Id).Order()];

        bool IsBlocked(CustodianNode node)
        {
            ImmutableArray<ReportedRecord> live = view.At(node.Id)?.Live ?? [];
            if (view.IsStray(node.Id) || DescribeAnswerCheck.HasLowThreshold(view.Outcomes[node.Id]))
            {
                // Beside the user's record, the unknown record is a change by a device with a newer set.
                return !live.Any(s => MayBeUsers(s.Header)) && (!node.Retired || view.CouldHideWholeRecord);
            }

            // Without owner keys, a former record of the user looks the same.
            bool hasSettledRecord = live.Any(s => s.State != Protocol.Wire.RecordState.Pending);
            return isOwned is not null && !node.Retired && hasSettledRecord && !live.Any(s => MayBeUsers(s.Header));
        }

        bool MayBeUsers(Header record) =>
            isOwned?.Invoke(record) == true || RecordChoice.Shown(view.Nodes).Any(r => r.Header.IsSameAs(record) && view.CouldBeHeld(r));
    }

    private static CustodyException Explain(int needed, int answered, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        answered + nodes.Values.Count(MissingRecordReason.IsTokenTrouble) >= needed
            ? new TokenRejectedException("too few nodes take the access tokens", nodes)
            : new TooFewNodesException(needed, answered, nodes);
}
