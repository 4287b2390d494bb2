namespace Custodian.Client.Recovery;

/// <summary>
/// The result of a try at one node. A node that answered has charged an attempt, and gets a Confirm.
/// </summary>
internal sealed class NodeAnswer : IDisposable
{
    internal required NodeId Node { get; init; }

    /// <summary>The index of the node's share.</summary>
    internal required byte Index { get; init; }

    internal required AttemptId Attempt { get; init; }

    internal required NodeOutcome Outcome { get; init; }

    /// <summary>The node's unmasked key share; null unless its answer passed <see cref="AnswerCheck"/>.</summary>
    internal SecretBytes? Share { get; init; }

    /// <summary>The encrypted key, checked against the digest in the header; empty unless the node's answer is valid.</summary>
    internal ReadOnlyMemory<byte> Envelope { get; init; }

    /// <summary>
    /// The sequence number under which the node counted the attempt, for the Confirm. Null without an answer: the node may or may not have
    /// counted the attempt.
    /// </summary>
    internal ulong? Sequence { get; init; }

    /// <summary>How many attempts the node says are left; null when it gave no answer.</summary>
    internal int? Remaining { get; init; }

    /// <summary>How many attempts other devices have made at this node; null if the node gave no answer.</summary>
    internal int? Foreign { get; init; }

    internal bool IsGood => Share is not null;

    public void Dispose() => Share?.Dispose();
}
