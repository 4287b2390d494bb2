using System.Collections.Immutable;

namespace Custodian.Server.Log;

/// <summary>
/// How a node's log stands against what its peers hold of it. A peer's answer counts only by a checkpoint that the node's own audit key
/// signed, so no peer can make a node believe that it is behind. Immutable.
/// </summary>
/// <param name="AnswersNeeded">How many peers must have answered since the start before the node signs or evaluates.</param>
/// <param name="Answered">The peers that have answered.</param>
/// <param name="LostEpoch">
/// The newest epoch of which a peer holds entries that this node's database lacks; -1 if there is none. The node signs nothing more in this
/// epoch and in those before it.
/// </param>
internal sealed record PeerCheckState(int AnswersNeeded, ImmutableSortedSet<NodeId> Answered, long LostEpoch)
{
    /// <summary>The standing of a node that starts.</summary>
    internal static PeerCheckState AtStart(int answersNeeded) => new(answersNeeded, [], LostEpoch: -1);

    /// <summary>How often the node had reconnected to its database when it asked these peers.</summary>
    internal long Reconnections { get; init; }

    /// <summary>A new connection may lead to an older database, so it counts as a start: the peers must answer again.</summary>
    internal PeerCheckState After(long reconnections) =>
        reconnections > Reconnections ? this with { Answered = [], Reconnections = reconnections } : this;

    /// <summary>Whether enough peers have answered since the start.</summary>
    internal bool IsChecked => Answered.Count >= AnswersNeeded;

    /// <summary>Whether the database is older than it was, and no newer epoch has begun since.</summary>
    internal bool IsBehind(long epoch) => epoch <= LostEpoch;

    /// <summary>
    /// Whether the database must be marked as a copy now. One that awaits its operator already is not marked again: otherwise two copies of
    /// one node that run by mistake would begin epochs without end.
    /// </summary>
    internal bool MustMark(long epoch, bool awaitsAcceptance) => IsBehind(epoch) && !awaitsAcceptance;

    /// <summary>Whether the node may sign checkpoints of its log.</summary>
    internal bool MaySign(long epoch) => IsChecked && !IsBehind(epoch);

    /// <summary>Notes that the database lacks entries of an epoch that the node itself remembers.</summary>
    internal PeerCheckState Lose(long epoch) => this with { LostEpoch = Math.Max(LostEpoch, epoch) };

    /// <summary>
    /// Takes in a peer's answer. A log that contains a checkpoint is in its epoch or a later one. If it is not, the entry that began the
    /// epoch is damaged, and the node must not go on under the older name.
    /// </summary>
    /// <param name="shown">The newest checkpoint that it holds, signed by the node's own audit key; null if it holds none.</param>
    /// <param name="epoch">The epoch that the node's log is in.</param>
    /// <param name="contains">Whether the node's committed log contains that checkpoint.</param>
    internal PeerCheckState Hear(NodeId peer, Checkpoint? shown, long epoch, bool contains) =>
        (
            shown is { Size: > 0 }
            && LogOrigin.Parse(shown.Origin) is { } origin
            && (origin.Epoch > epoch || (origin.Epoch == epoch && !contains))
                ? Lose(origin.Epoch)
                : this
        ) with
        {
            Answered = Answered.Add(peer),
        };
}
