namespace Custodian.Client.Recovery;

/// <summary>Decides where to resend a try that too few nodes have answered (protocol.md section 14, "Resend").</summary>
internal static class OutageRule
{
    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(2);

    /// <summary>The nodes to ask again, each with the pause before that. Empty if they could not complete the threshold.</summary>
    /// <param name="outcomes">How each node has fared.</param>
    /// <param name="missing">How many valid answers are missing.</param>
    /// <param name="left">The rest of <see cref="CustodianClientOptions.OutageTimeout"/>.</param>
    internal static Dictionary<NodeId, TimeSpan> Resends(
        IEnumerable<(NodeId Node, NodeOutcome Outcome)> outcomes,
        int missing,
        TimeSpan left
    )
    {
        var pauses = outcomes
            .Where(one => one.Outcome.IsTransient && PauseAfter(one.Outcome) < left)
            .ToDictionary(one => one.Node, one => PauseAfter(one.Outcome));
        return missing > 0 && pauses.Count >= missing ? pauses : [];
    }

    private static TimeSpan PauseAfter(NodeOutcome outcome) =>
        outcome.Refusal?.RetryAfter is { } asked && asked > ShortestPause ? asked : ShortestPause;
}
