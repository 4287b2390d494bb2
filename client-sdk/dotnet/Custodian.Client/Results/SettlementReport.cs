namespace Custodian.Client;

/// <summary>The result of the steps that follow a recovery, such as giving the attempts back (protocol.md section 14).</summary>
public sealed record SettlementReport
{
    /// <summary>Nodes that have given the attempts back.</summary>
    public required ImmutableArray<NodeId> Confirmed { get; init; }

    /// <summary>Nodes whose answer fails a check or does not fit the others': broken, or lying.</summary>
    public required ImmutableArray<NodeId> Faulty { get; init; }

    /// <summary>Nodes where a record that an earlier change had replaced was now removed.</summary>
    public required ImmutableArray<NodeId> Retired { get; init; }

    /// <summary>
    /// Nodes that still have an older record of the same key, because not all nodes answered. If these are as many as the record's
    /// threshold, the secret that the older record had still opens the key. The next recovery that reaches all nodes removes it.
    /// </summary>
    public ImmutableArray<NodeId> StillHoldingOld { get; init; } = [];

    /// <summary>
    /// The records that stay beside the recovered one, newest first: <see cref="RecoverResult.Leftovers"/> with the answers of slow nodes,
    /// and records of the same key that could not be retired. Tell the user of them.
    /// </summary>
    public ImmutableArray<LeftoverRecord> Leftovers { get; init; } = [];

    /// <summary>
    /// Whether enough nodes still have the record for another recovery. False if another device deleted it meanwhile, or undid its
    /// enrolment. Then enrol the key again. If a node refuses that because it still has the record, first delete the record with
    /// <see cref="RecoverResult.OwnerKey"/>.
    /// </summary>
    public required bool IsHeld { get; init; }

    /// <summary>
    /// Attempts that this client did not make, as <see cref="RecoverResult.ForeignAttempts"/>, with those of nodes that answered only after
    /// the key was there. They were read before the confirmation that erased them.
    /// </summary>
    public required IReadOnlyDictionary<NodeId, int> ForeignAttempts { get; init; }

    /// <summary>How each node of the record fared in the end.</summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>
    /// Whether to call <see cref="CustodianClient.RenewAsync"/> now, without asking the user (protocol.md section 14, "Renew").
    /// </summary>
    public bool IsRenewalDue { get; init; }

    /// <summary>The same, or nodes that were slow to show their records may be all that puts it off.</summary>
    internal bool MayRenewalBeDue { get; init; }

    /// <summary>Whether ceil((n+t)/2) Confirms have answered ACTIVE.</summary>
    internal bool IsInEffect { get; init; }
}
