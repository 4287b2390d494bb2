namespace Custodian.Client;

/// <summary>The kinds of events in a user's history.</summary>
public enum HistoryEventKind
{
    /// <summary>A new key or a new secret was stored. It does not count yet.</summary>
    Stored,

    /// <summary>A new key or a new secret came into effect.</summary>
    Enrolled,

    /// <summary>An attempt to recover the key was not completed. The secret may have been wrong; no node can know.</summary>
    Attempt,

    /// <summary>The key was recovered or checked with the right secret.</summary>
    Recovered,

    /// <summary>A replaced record was removed.</summary>
    Removed,

    /// <summary>The owner deleted the records.</summary>
    Deleted,

    /// <summary>The node's operator looked at the records. They contain no key and no secret that the operator could read.</summary>
    SeenByOperator,

    /// <summary>The node's operator destroyed the records.</summary>
    DestroyedByOperator,

    /// <summary>The node goes on from a backup. It limits the attempts until the next recovery.</summary>
    Restored,

    /// <summary>The node moved its part to a newer key of its HSM. Nothing changes for the user.</summary>
    Resealed,
}

/// <summary>An event of a user's history, as one or more nodes report it.</summary>
/// <param name="Time">The time, by the clock of the first node that reports it.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Nodes">The nodes that report it.</param>
public sealed record HistoryEvent(DateTimeOffset Time, HistoryEventKind Kind, ImmutableArray<NodeId> Nodes)
{
    /// <summary>The time that each of <see cref="Nodes"/> reports, by its own clock.</summary>
    public IReadOnlyDictionary<NodeId, DateTimeOffset> Times { get; init; } = ImmutableDictionary<NodeId, DateTimeOffset>.Empty;

    /// <summary>
    /// Whether this device made the attempt, by <see cref="CustodianClientOptions.AttemptStore"/>. Null if the event is no attempt, if the
    /// nodes' entries do not tell, or if the history was read from saved evidence.
    /// </summary>
    public bool? IsFromThisDevice { get; init; }
}

/// <summary>Everything that happened to a user's records, from the audit logs of the nodes.</summary>
public sealed class AccountHistory
{
    /// <summary>The events, newest first.</summary>
    public required ImmutableArray<HistoryEvent> Events { get; init; }

    /// <summary>
    /// How each node fared. One that shows a log that is not in order is <see cref="NodeCondition.Faulty"/>, and its events are left out.
    /// </summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>The nodes whose signatures were checked: those in <see cref="CustodianClientOptions.LogKeys"/>.</summary>
    public required ImmutableArray<NodeId> SignedBy { get; init; }

    /// <summary>
    /// Those of <see cref="SignedBy"/> whose log a majority of the other nodes has signed, too. If the list has some nodes, but not all,
    /// the missing ones may show a false log, or an old one without the newest events. An empty list says nothing: the nodes do not witness
    /// one another, <see cref="CustodianClientOptions.LogKeys"/> lacks their keys, or too few nodes are there to sign.
    /// </summary>
    public required ImmutableArray<NodeId> Witnessed { get; init; }

    /// <summary>Nodes that have older events than those shown here.</summary>
    public required ImmutableArray<NodeId> CutOff { get; init; }

    /// <summary>Those of <see cref="SignedBy"/> that proved that there are no other events.</summary>
    public required ImmutableArray<NodeId> Complete { get; init; }

    /// <summary>
    /// The nodes' answers as they came, for a third party: see <see cref="HistoryEvidence"/>. It names the user's account by a hash.
    /// </summary>
    public required HistoryEvidence Evidence { get; init; }
}
