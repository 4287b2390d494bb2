using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Google.Protobuf;

namespace Custodian.Node.Calls;

/// <summary>Describe (protocol.md section 11): returns the account's records and tombstones.</summary>
internal sealed class DescribeFlow(NodeProfile profile, NodeStore store)
{
    internal async Task<Outcome<DescribeResponse>> ExecuteAsync(DescribeRequest wire, Caller caller, CallScope scope)
    {
        Account account = await store.ReadCorrectedAsync(profile.AccountOf(caller, wire.SetId), scope.Waiting);
        long nowMs = store.NowMs();
        return new DescribeResponse
        {
            NodeId = profile.Node.Value,
            SetId = wire.SetId,
            Records = { account.Records.Select(r => StatusOf(r, nowMs)), account.Tombstones.Select(StatusOf) },
        };
    }

    private RecordStatus StatusOf(StoredRecord record, long nowMs)
    {
        var status = new RecordStatus
        {
            Header = UnsafeByteOperations.UnsafeWrap(record.Header.Bytes),
            State = record.State,
            AttemptsUsed = record.AttemptsUsed,
            AttemptsRemaining = record.AttemptsRemaining,
            RetryAfterMs = (long)Math.Ceiling(profile.Attempts.WaitFor(record, nowMs).TotalMilliseconds),
            DepositSignature = UnsafeByteOperations.UnsafeWrap(record.DepositSignature),
            Attempts = { record.Charges.Where(c => !c.IsOfRestore).Select(c => UnsafeByteOperations.UnsafeWrap(c.BlindedDigest)) },
            Restored = record.Charges.Any(c => c.IsOfRestore),
        };
        if (record.Replacement is { } replacement)
        {
            status.ReplaceSignature = UnsafeByteOperations.UnsafeWrap(replacement.Signature);
            status.ReplacesRecordId = ByteString.CopyFrom(replacement.Replaced.ToArray());
        }

        return status;
    }

    private static RecordStatus StatusOf(Tombstone tombstone) =>
        new()
        {
            RecordId = ByteString.CopyFrom(tombstone.Id.ToArray()),
            Generation = tombstone.Generation,
            State = RecordState.Destroyed,
        };
}
