using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Accounts;

/// <summary>Says why there is no record to use: nobody enrolled, or too few nodes to tell. Pure.</summary>
internal static class MissingRecordReason
{
    internal static CustodyException Explain(CustodianSet set, AccountView view)
    {
        int silent = set.Nodes.Count(n => view.IsSilent(n.Id) || view.IsStray(n.Id));
        int tokenless = view.Outcomes.Values.Count(IsTokenTrouble);
        HeldRecord? nearest = RecordChoice.Shown(view.Nodes).Where(view.CouldBeHeld).MaxBy(r => r.Reports.Length);
        int needed = nearest?.Header.Threshold ?? set.MinThreshold;
        if (nearest is null && silent < set.MinThreshold)
        {
            // A record that is only PENDING is what a sign-up has left when it was broken off.
            if (RecordChoice.Shown(view.Nodes).FirstOrDefault(r => view.CouldBeHeldWithGone(r) && !r.IsOnlyPending) is { } lost)
            {
                return new RecordLostException([.. view.GoneIn(lost.Header)], view.Outcomes);
            }

            var remains = view.Nodes.Where(n => n.Live.Any(s => s.State == WireState.Active)).Select(n => n.Node);
            return new RecordNotFoundException([.. remains], view.Outcomes);
        }

        return silent - tokenless < needed && tokenless > 0
            ? new TokenRejectedException("too few nodes take the access tokens", view.Outcomes)
            : new TooFewNodesException(needed, nearest?.Reports.Length ?? view.Nodes.Length - view.Strays.Length, view.Outcomes);
    }

    /// <summary>Whether a node was lost to its token rather than to an outage.</summary>
    internal static bool IsTokenTrouble(NodeOutcome outcome) =>
        outcome.Condition == NodeCondition.NoToken || outcome.Refusal?.Reason is RefusalReason.TokenRejected or RefusalReason.ScopeMissing;
}
