namespace Custodian.Client;

/// <summary>
/// A record that the nodes keep beside the present one, after a change that did not finish (protocol.md section 14). It is a danger: its
/// secret or its owner key can replace or delete the present key. But it may also hold the only copy of another key. So tell the user, and
/// remove it when the user is sure that the present key is the one in use.
/// </summary>
public sealed record LeftoverRecord
{
    /// <summary>The record.</summary>
    public required RecordSummary Record { get; init; }

    /// <summary>Why it stays.</summary>
    public required LeftoverReason Reason { get; init; }

    /// <summary>Whether it is newer than the present record.</summary>
    public required bool IsNewer { get; init; }

    /// <summary>Whether enough nodes show it for a recovery. If not, nodes that gave no answer could make up the number.</summary>
    public required bool IsHeld { get; init; }

    /// <summary>
    /// Whether <see cref="CustodianClient.RetireAsync"/> can remove it. If not, make a change with <see
    /// cref="EnrollOptions.RemoveOtherRecords"/>.
    /// </summary>
    public required bool CanBeRetired { get; init; }

    /// <summary>The nodes that show it.</summary>
    public required ImmutableArray<NodeId> Nodes { get; init; }
}

/// <summary>Why a <see cref="LeftoverRecord"/> stays.</summary>
public enum LeftoverReason
{
    /// <summary>Its key is unknown. No secret was given, the record was skipped or takes no attempt now, or too few nodes answered.</summary>
    NotTried,

    /// <summary>
    /// Its key is unknown. It is older and has few attempts left, so the secret was not tried there: see <see
    /// cref="CustodianClientOptions.TryOlderRecords"/>.
    /// </summary>
    FewAttempts,

    /// <summary>Its key is unknown. The secret did not open it: it has another one, or a node answered falsely.</summary>
    OtherSecret,

    /// <summary>It holds another key: see <see cref="RecoverResult.OtherKeys"/>.</summary>
    OtherKey,

    /// <summary>The secret opens it, and this version cannot read it: see <see cref="RecoverResult.HasUnreadableRecord"/>.</summary>
    Unreadable,

    /// <summary>It holds the same key, so nothing is lost with it. It stays because some nodes lack the present record, or failed.</summary>
    SameKey,
}
