using Custodian.Client.Set;
using Custodian.Protocol.Sets;

namespace Custodian.Client;

/// <summary>What one node of the former set says about a new set.</summary>
public enum NodeVote
{
    /// <summary>The call has failed.</summary>
    Silent,

    /// <summary>The node has no file with a set.</summary>
    Unable,

    /// <summary>The node's operator has installed the new set.</summary>
    Agrees,

    /// <summary>The node follows another set, such as the former one.</summary>
    Disagrees,
}

/// <summary>What the nodes of the former set say together.</summary>
public enum SetVoteResult
{
    /// <summary>None of the other results holds. A change may be under way.</summary>
    Undecided,

    /// <summary>A threshold of nodes cannot vote, and none disagrees.</summary>
    Unable,

    /// <summary>A threshold of nodes agree, and no node that stays present disagrees.</summary>
    Confirmed,

    /// <summary>A threshold of nodes disagree.</summary>
    Rejected,
}

/// <summary>The votes of a key's custodians on the set that should follow theirs (sets.md section 2).</summary>
public sealed class SetVote
{
    private readonly CustodianSet _former;
    private readonly CustodianSet _next;

    private SetVote(CustodianSet former, CustodianSet next, IReadOnlyDictionary<NodeId, NodeVote> votes) =>
        (_former, _next, Votes) = (former, next, votes);

    /// <summary>A vote for each present node of the former set.</summary>
    public IReadOnlyDictionary<NodeId, NodeVote> Votes { get; }

    /// <summary>The result, by the former set's threshold.</summary>
    public SetVoteResult Result
    {
        get
        {
            // A node that leaves need not install the new set. One that stays has a veto, which only a fingerprint overrules.
            bool isVetoed = _next.Participants.Any(node => Votes.GetValueOrDefault(node.Id) == NodeVote.Disagrees);
            return HasThreshold(NodeVote.Agrees) && !isVetoed ? SetVoteResult.Confirmed
                : HasThreshold(NodeVote.Disagrees) ? SetVoteResult.Rejected
                : HasThreshold(NodeVote.Unable) && !Votes.Values.Contains(NodeVote.Disagrees) ? SetVoteResult.Unable
                : SetVoteResult.Undecided;
        }
    }

    /// <summary>Asks at the former set's addresses, with its pins and under its name. The new file has no say in that.</summary>
    /// <param name="former">The last set that a fingerprint or a vote has confirmed.</param>
    /// <param name="next">The new set.</param>
    /// <param name="options">The time-outs and the clock. No token is needed.</param>
    /// <param name="cancellation">Cancels.</param>
    public static async Task<SetVote> TakeAsync(
        CustodianSet former,
        CustodianSet next,
        CustodianClientOptions options,
        CancellationToken cancellation
    )
    {
        ArgumentNullException.ThrowIfNull(former);
        ArgumentNullException.ThrowIfNull(next);
        ArgumentNullException.ThrowIfNull(options);
        return new(former, next, (await Task.WhenAll(former.Participants.Select(AskAsync)).ConfigureAwait(false)).ToDictionary());

        async Task<(NodeId, NodeVote)> AskAsync(CustodianNode node) =>
            (node.Id, Read(await NodeProbing.AskForSetAsync(node, former.Id, options, cancellation).ConfigureAwait(false), next));
    }

    /// <summary>Whether a person must still type the fingerprint. Votes confirm only nodes and thresholds, and no other login.</summary>
    /// <param name="formerLogin">The former set's login; null if it had none.</param>
    /// <param name="login">The new set's login; null if it has none.</param>
    public bool NeedsFingerprint(CustodianLogin? formerLogin, CustodianLogin? login) =>
        Result != SetVoteResult.Confirmed || SetChange.NeedsMoreThanVotes(_former, formerLogin, _next, login);

    private static NodeVote Read(string? answer, CustodianSet next) =>
        answer switch
        {
            null => NodeVote.Silent,
            FollowedSet.None => NodeVote.Unable,
            _ => answer == next.Digest ? NodeVote.Agrees : NodeVote.Disagrees,
        };

    private bool HasThreshold(NodeVote vote) => Votes.Values.Count(given => given == vote) >= _former.Threshold;
}
