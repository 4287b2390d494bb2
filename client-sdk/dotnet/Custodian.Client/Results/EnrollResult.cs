using System.Collections.ObjectModel;

namespace Custodian.Client;

/// <summary>A record that was enrolled. Dispose it when the owner key is kept or not wanted.</summary>
public sealed class EnrollResult : IDisposable
{
    internal EnrollResult(SecretBytes ownerKey) => OwnerKey = ownerKey;

    /// <summary>The new record.</summary>
    public required RecordSummary Record { get; init; }

    /// <summary>
    /// The owner key, 32 bytes. It can replace or delete the record without the user's secret, but does not help anybody to guess the
    /// secret. Keep it in the device's key store. Each change and each renewal makes a new one; the former owner key is useless then.
    /// Zeroed with this result.
    /// </summary>
    public SecretBytes OwnerKey { get; }

    /// <summary>The nodes where the record is in effect. The others that stored it put it into effect at the next recovery.</summary>
    public required ImmutableArray<NodeId> Active { get; init; }

    /// <summary>The nodes that stored the record.</summary>
    public required ImmutableArray<NodeId> Stored { get; init; }

    /// <summary>How each node fared at the last step it was asked for.</summary>
    public required IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; init; }

    /// <summary>
    /// Nodes that still have the old record. Either they could not be reached, or the new record is in effect at too few nodes, so the old
    /// one must stay, or <see cref="EnrollOptions.KeepFormerRecord"/> was set. The old secret still recovers its key while threshold nodes
    /// have the old record.
    /// </summary>
    public required ImmutableArray<NodeId> StillHoldingOld { get; init; }

    /// <summary>
    /// After <c>ChangeSecretAsync</c> of <see cref="CustodianClient"/>: attempts at the replaced record that this client did not make, as
    /// <see cref="RecoverResult.ForeignAttempts"/>. After any change, also those at a leftover record that the new secret opened.
    /// </summary>
    public IReadOnlyDictionary<NodeId, int> ForeignAttempts { get; internal set; } = ReadOnlyDictionary<NodeId, int>.Empty;

    /// <summary>
    /// Whether the record is in effect at threshold nodes. If not, it is only stored. Its secret recovers the key, and the next recovery
    /// puts the record into effect. Until then, the old secret still works, too, and an enrolment by another device may replace the new
    /// record.
    /// </summary>
    public bool IsInEffect => Active.Length >= Record.Threshold;

    /// <summary>Whether every node of the record has it in effect and nothing older is left.</summary>
    public bool IsComplete => Active.Length == Record.Participants.Length && StillHoldingOld.IsEmpty;

    /// <summary>Zeroes the owner key.</summary>
    public void Dispose() => OwnerKey.Dispose();
}
