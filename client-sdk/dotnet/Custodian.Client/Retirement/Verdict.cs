using Custodian.Client.Accounts;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Retirement;

/// <summary>The decision of <see cref="RetirementRule"/>.</summary>
/// <param name="Kept">
/// The other records that must stay, because they may be recoverable and may have the only copy of a key. For a deletion: the records that
/// stay recoverable, because the client lacks their owner keys.
/// </param>
/// <param name="IsRefused">Whether a change must not begin, because it would destroy the records in <paramref name="Kept"/>.</param>
/// <param name="Calls">The Retire and Delete calls to send. Each node must get its calls in this order.</param>
internal sealed record Verdict(ImmutableArray<HeldRecord> Kept, bool IsRefused, ImmutableArray<DestructiveCall> Calls)
{
    internal ImmutableArray<DestructiveCall> At(NodeId node) => [.. Calls.Where(c => c.Node == node)];
}

/// <summary>A Retire or a Delete.</summary>
/// <param name="Node">The node.</param>
/// <param name="Record">The record to destroy.</param>
/// <param name="DeletesAs">The state that a Delete names; null for a Retire.</param>
internal sealed record DestructiveCall(NodeId Node, Header Record, WireState? DeletesAs = null)
{
    /// <summary>Deleting the ACTIVE record destroys every record of the account at the node.</summary>
    internal bool EmptiesNode => DeletesAs == WireState.Active;

    internal bool Destroys(ReportedRecord report) => report.Node == Node && (EmptiesNode || report.Header.IsSameAs(Record));
}
