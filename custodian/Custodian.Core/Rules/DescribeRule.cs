using Google.Protobuf;

namespace Custodian.Core.Rules;

/// <summary>Describe (protocol.md section 11): what a node tells about an account.</summary>
internal static class DescribeRule
{
    /// <summary>Lists the records in their order, and then the tombstones. The account must have no times in the future.</summary>
    internal static DescribeResponse Describe(Account account, NodeId node, SetId set, AttemptPolicy policy, long nowMs) =>
        new()
        {
            NodeId = node.Value,
            SetId = set.Value,
            Records = { account.Records.Select(r => StatusOf(r, policy, nowMs)), account.Tombstones.Select(t => StatusOf(t, set)) },
        };

    /// <summary>The status of a record that is a sheet.</summary>
    internal static SheetStatus SheetStatusOf(StoredRecord sheet, long nowMs)
    {
        SheetPhase phase = SheetWait.PhaseOf(sheet, nowMs);
        SheetStatus status = StatusOf(sheet.Sheet!.Evaluated);
        (status.State, status.ClaimedUnixMs, status.UntilUnixMs) = (phase.State, phase.ClaimedMs, phase.UntilMs);
        return status;
    }

    private static RecordStatus StatusOf(StoredRecord record, AttemptPolicy policy, long nowMs)
    {
        var status = new RecordStatus
        {
            Header = UnsafeByteOperations.UnsafeWrap(record.Header.Bytes),
            State = record.State,
            AttemptsUsed = record.AttemptsUsed,
            AttemptsRemaining = record.AttemptsRemaining,
            AttemptsLater = record.AttemptsLater,
            RetryAfterMs = (long)Math.Ceiling(policy.WaitFor(record, nowMs).TotalMilliseconds),
            DepositSignature = UnsafeByteOperations.UnsafeWrap(record.DepositSignature),
            Attempts = { record.RealCharges.Select(c => UnsafeByteOperations.UnsafeWrap(c.BlindedDigest)) },
            Restored = record.Charges.Any(c => c.IsOfRestore),
            Sheet = record.Sheet is null ? null : SheetStatusOf(record, nowMs),
        };
        if (record.Replacement is { } replacement)
        {
            status.ReplaceSignature = UnsafeByteOperations.UnsafeWrap(replacement.Signature);
            status.ReplacesRecordId = ByteString.CopyFrom(replacement.Replaced.ToArray());
        }

        return status;
    }

    private static RecordStatus StatusOf(Tombstone tombstone, SetId set) =>
        new()
        {
            RecordId = ByteString.CopyFrom(tombstone.Id.ToArray()),
            Generation = tombstone.Generation,
            State = RecordState.Destroyed,
            Sheet = set.SheetOf is null ? null : StatusOf(tombstone.Sheet),
        };

    /// <param name="sheet">Null if the operator destroyed an account that could not be read.</param>
    private static SheetStatus StatusOf(DestroyedSheet? sheet)
    {
        SheetStatus status = StatusOf(sheet?.Evaluated ?? default);
        status.Commitment = UnsafeByteOperations.UnsafeWrap(sheet?.Commitment ?? default);
        return status;
    }

    private static SheetStatus StatusOf(SheetEvaluations times) =>
        new() { TokenEvaluatedUnixMs = times.ByTokenMs, LoginEvaluatedUnixMs = times.ByLoginMs };
}
