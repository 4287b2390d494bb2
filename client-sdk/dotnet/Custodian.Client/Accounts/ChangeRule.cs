namespace Custodian.Client.Accounts;

/// <summary>Decides whether the state of the nodes allows storing a new record (protocol.md section 14). Pure.</summary>
internal static class ChangeRule
{
    /// <summary>
    /// The error that prevents storing a new record at <paramref name="needed"/> nodes: an outdated set file, or too few answers. Null if
    /// there is no such error.
    /// </summary>
    internal static CustodyException? Hindrance(CustodianSet set, AccountView view, int needed) =>
        view.Unknown.IsEmpty ? Shortage(set, view.Outcomes, needed) : new OutdatedSetException(view.Unknown, view.Outcomes);

    /// <summary>The error if too few nodes answer to store a new record, or to rule out an unseen record; else null.</summary>
    internal static CustodyException? Shortage(CustodianSet set, IReadOnlyDictionary<NodeId, NodeOutcome> nodes, int needed)
    {
        int takers = set.Participants.Count(node => nodes[node.Id].Condition == NodeCondition.Answered);
        if (takers < needed)
        {
            return Explain(needed, takers, nodes);
        }

        // The silent nodes, including retired nodes, must be fewer than the lowest threshold. Otherwise they could hold a newer record that
        // the client has not seen.
        int answered = nodes.Values.Count(outcome => outcome.Condition == NodeCondition.Answered);
        int enoughToSeeAll = nodes.Count - set.MinThreshold + 1;
        return answered < enoughToSeeAll ? Explain(enoughToSeeAll, answered, nodes) : null;
    }

    /// <summary>
    /// Whether a node's answer after the Deposits shows that no deletion has reached it. The node still has the replaced record, or another
    /// device's recovery has activated the new record there, and may have retired the replaced record.
    /// </summary>
    internal static bool RulesOutDeletion(NodeView node, Header replaced, Header next) =>
        node.Live.Any(s => s.Header.IsSameAs(replaced) || (s.Header.IsSameAs(next) && s.State != Protocol.Wire.RecordState.Pending));

    /// <summary>
    /// The nodes that hold a foreign record which blocks changes, and which only their operator can remove. A thief of the login can enrol
    /// such a record at any node where the user has no record.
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
                // The node shows a record that does not match this set file. If it also holds the user's record, it is not reported: the
                // unknown record then comes from the user's own device with a newer set file.
                return !live.Any(s => MayBeUsers(s.Header)) && (!node.Retired || view.CouldHideWholeRecord);
            }

            // A node is reported only if the client has owner keys to compare. Without them, it cannot tell a foreign record from a former
            // record of the user.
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
