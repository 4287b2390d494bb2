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

    private static CustodyException Explain(int needed, int answered, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        answered + nodes.Values.Count(MissingRecordReason.IsTokenTrouble) >= needed
            ? new TokenRejectedException("too few nodes take the access tokens", nodes)
            : new TooFewNodesException(needed, answered, nodes);
}
