namespace Custodian.Client;

/// <summary>The user still knows the secret.</summary>
public sealed record CheckResult
{
    /// <summary>The record that the secret opened.</summary>
    public required RecordSummary Record { get; init; }

    /// <summary>
    /// SHA-256 of the private key that the nodes keep. Compare it with the key of this device: after a change elsewhere, it may be another
    /// one.
    /// </summary>
    public ReadOnlyMemory<byte> PrivateKeySha256 { get; init; }

    /// <summary>The records of other keys that the same secret opens: see <see cref="RecoverResult.OtherKeys"/>.</summary>
    public ImmutableArray<RecordSummary> OtherKeys { get; init; } = [];

    /// <summary>See <see cref="RecoverResult.IsOlderRecord"/>.</summary>
    public required bool IsOlderRecord { get; init; }

    /// <summary>See <see cref="RecoverResult.HasFormerRecord"/>.</summary>
    public bool HasFormerRecord { get; init; }

    /// <summary>See <see cref="RecoverResult.HasUnreadableRecord"/>.</summary>
    public bool HasUnreadableRecord { get; init; }

    /// <summary>See <see cref="RecoverResult.NewerRecordError"/>.</summary>
    public CustodyException? NewerRecordError { get; init; }

    /// <summary>See <see cref="RecoverResult.MissingAt"/>.</summary>
    public ImmutableArray<NodeId> MissingAt { get; init; } = [];

    /// <summary>See <see cref="SettlementReport.ForeignAttempts"/>.</summary>
    public required IReadOnlyDictionary<NodeId, int> ForeignAttempts { get; init; }

    /// <summary>
    /// The settlement after the check. Every node that could be reached has given the attempts back.
    /// Tell the user of its <see cref="SettlementReport.Leftovers"/>.
    /// </summary>
    public required SettlementReport Settlement { get; init; }
}
