namespace Custodian.Node.Store;

/// <summary>Two checkpoints that a node signed, of one origin and size, with different roots.</summary>
/// <param name="FoundMs">When they were found, in Unix milliseconds.</param>
/// <param name="One">The first signed checkpoint.</param>
/// <param name="Other">The second.</param>
internal sealed record LogFork(NodeId Node, long FoundMs, string One, string Other);

/// <summary>The part of a node's store for its work as a witness of other logs, and for the audit keys that its peers know.</summary>
internal interface IWitnessStore
{
    /// <summary>The public half of the key that this node signs other nodes' checkpoints with.</summary>
    NoteKey WitnessKey { get; }

    /// <summary>Signs the text of another node's checkpoint. It must be durable before.</summary>
    NoteSignature Cosign(string text, long unixSeconds);

    /// <summary>The newest signed checkpoint that this node holds of another; null if there is none.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<string?> ReadWitnessedAsync(NodeId node, CancellationToken cancellationToken);

    /// <summary>Replaces that checkpoint. Returns when the new one is durable.</summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    Task KeepWitnessedAsync(NodeId node, string checkpoint, CancellationToken cancellationToken);

    /// <summary>Keeps evidence for good: the first of each origin, and at most 100 of each node.</summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    Task KeepForkAsync(LogFork fork, CancellationToken cancellationToken);

    /// <summary>All evidence, the oldest first.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<IReadOnlyList<LogFork>> ReadForksAsync(CancellationToken cancellationToken);

    /// <summary>Records that a peer accepted a checkpoint that only this version of the node's audit key had signed.</summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    Task NoteAuditKeyAsync(NodeId peer, uint version, CancellationToken cancellationToken);

    /// <summary>The newest such version of each peer.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<IReadOnlyDictionary<NodeId, uint>> ReadAuditKeysAsync(CancellationToken cancellationToken);
}
