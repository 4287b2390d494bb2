namespace Custodian.Client;

/// <summary>The records that the nodes hold for a user.</summary>
public sealed record AccountDescription
{
    /// <summary>The record that a recovery would use; null when no record is shown by a threshold of its nodes.</summary>
    public RecordSummary? Record { get; init; }

    /// <summary>
    /// Why there is no record, as a recovery would say it: <see cref="RecordNotFoundException"/>, <see cref="RecordLostException"/>,
    /// <see cref="TooFewNodesException"/> or <see cref="TokenRejectedException"/>. Null when there is one.
    /// </summary>
    public CustodyException? Absence { get; init; }

    /// <summary>How many attempts the record has left, as the threshold-th highest count over its nodes says; 0 without a record.</summary>
    public int AttemptsLeft { get; init; }

    /// <inheritdoc cref="RecordAttempts.AttemptsLater"/>
    public int AttemptsLater { get; init; }

    /// <summary>
    /// How long until a threshold of nodes takes an attempt; zero for now, null without a record or when too few of the nodes that answered
    /// have an attempt left. <see cref="RecordAttempts.IsExhausted"/> says whether the others could have one.
    /// </summary>
    public TimeSpan? Delay { get; init; }

    /// <summary>
    /// When a secret can be tried at <see cref="Record"/> and at each of <see cref="OtherRecords"/>, in the order in which a recovery tries
    /// them. After an interrupted change of the secret, the new secret may be locked while the old one is not, or the other way round.
    /// </summary>
    public ImmutableArray<RecordAttempts> Attempts { get; init; } = [];

    /// <summary>Other records that a recovery would fall back to, newest first: left by a change that was interrupted.</summary>
    public required ImmutableArray<RecordSummary> OtherRecords { get; init; }

    /// <summary>
    /// The records beside <see cref="Record"/>, newest first: <see cref="OtherRecords"/>, and those that could be held together with nodes
    /// that did not answer. Without a secret, nothing is known of their keys.
    /// </summary>
    public ImmutableArray<LeftoverRecord> Leftovers { get; init; } = [];

    /// <summary>The records that each node shows, for the nodes that answered.</summary>
    public required IReadOnlyDictionary<NodeId, ImmutableArray<RecordAtNode>> AtNodes { get; init; }

    /// <summary>How each node fared.</summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>Nodes that answered and lack the record: see <see cref="RecoverResult.MissingAt"/>. Empty without a record.</summary>
    public ImmutableArray<NodeId> MissingAt { get; init; } = [];

    /// <summary>Nodes at which the record has no attempt left. A renewal gives the attempts back.</summary>
    public ImmutableArray<NodeId> ExhaustedAt { get; init; } = [];

    /// <summary>The nodes for which a renewal is due. It is empty while a present node is silent.</summary>
    public ImmutableArray<NodeId> RenewalFor { get; init; } = [];

    /// <summary>Nodes with a record in the way that only their operator can remove. A thief of the login may have planted it.</summary>
    public ImmutableArray<NodeId> BlockedAt { get; init; } = [];

    /// <summary>Participants that the set lacks: the set file is out of date. A recovery works, and no change does.</summary>
    public ImmutableArray<NodeId> UnknownNodes { get; init; } = [];

    /// <summary>
    /// Attempts at the record, since the last recovery, that this client did not make; only nodes with some. Someone else was guessing, or
    /// it was the user on another device.
    /// </summary>
    public required IReadOnlyDictionary<NodeId, int> ForeignAttempts { get; init; }

    /// <summary>Whether the renewal that is due is made only on the user's request.</summary>
    internal bool RenewalNeedsRequest { get; init; }

    /// <summary>Whether ceil((n+t)/2) nodes show the record as ACTIVE.</summary>
    internal bool IsInEffect { get; init; }

    /// <summary>The header of <see cref="Record"/>.</summary>
    internal Header? Header { get; init; }
}
