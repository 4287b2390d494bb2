using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Google.Protobuf;

namespace Custodian.Node.Calls;

/// <summary>Describe (protocol.md section 11) and Sheets (sheets.md section 5): they return records and tombstones.</summary>
internal sealed class DescribeFlow(NodeProfile profile, NodeStore store, Outage outage)
{
    /// <summary>The status of a record that is a sheet.</summary>
    internal static SheetStatus SheetStatusOf(StoredRecord sheet, long nowMs)
    {
        SheetPhase phase = SheetWait.PhaseOf(sheet, nowMs);
        SheetStatus status = StatusOf(sheet.Sheet!.Evaluated);
        (status.State, status.ClaimedUnixMs, status.UntilUnixMs) = (phase.State, phase.ClaimedMs, phase.UntilMs);
        return status;
    }

    internal async Task<Outcome<DescribeResponse>> ExecuteAsync(DescribeRequest wire, Caller caller, CallScope scope) =>
        scope.Holder is ClaimKeyHolder holder
            ? await DescribeOwnAsync(holder, profile.SetOf(wire.SetId), scope)
            : await DescribeAsync(profile.NameOf(caller, wire.SetId), scope);

    internal async Task<Outcome<SheetsResponse>> SheetsAsync(SheetsRequest wire, Caller caller, CallScope scope)
    {
        AccountName main = profile.NameOf(caller, wire.SetId);
        if (main.Main != main)
        {
            return Refusal.Invalid("set_id", "the set's own name, without a suffix");
        }

        AccountName[] names = [.. main.Sheets];
        bool[] areStored = await store.Database.ReadAsync(FindStored, scope.Waiting);
        DescribeResponse[] accounts = await Task.WhenAll(names.Where((_, i) => areStored[i]).Select(name => DescribeAsync(name, scope)));
        return new SheetsResponse
        {
            Accounts = { accounts.Where(account => account.Records.Count > 0) },
            ShortestWaitS = (uint)profile.ShortestWait.TotalSeconds,
        };

        bool[] FindStored(Sql sql)
        {
            store.RequireMigrated(sql);
            return store.AreStored(sql, names.Select(name => name.Id));
        }
    }

    private async Task<DescribeResponse> DescribeAsync(AccountName name, CallScope scope) =>
        ToResponse(name.Set, await store.ReadCorrectedAsync(name.Id, scope.Waiting));

    /// <summary>A sheet's token sees only its own sheet.</summary>
    private async Task<Outcome<DescribeResponse>> DescribeOwnAsync(ClaimKeyHolder holder, SetId set, CallScope scope)
    {
        Account account = await store.ReadCorrectedAsync(holder.Row, scope.Waiting);
        if (holder.Check(account, set, record: null) is { } refusal)
        {
            return refusal;
        }

        RecordId own = account.FindSheet(holder.ClaimKey.Span)!.Value.Id;
        return ToResponse(
            set,
            new Account
            {
                Records = account.Records.RemoveAll(r => r.Id != own),
                Tombstones = account.Tombstones.RemoveAll(t => t.Id != own),
            }
        );
    }

    private DescribeResponse ToResponse(SetId set, Account account)
    {
        long nowMs = store.NowMs();
        return new DescribeResponse
        {
            NodeId = profile.Node.Value,
            SetId = set.Value,
            Records = { account.Records.Select(r => StatusOf(r, nowMs)), account.Tombstones.Select(t => StatusOf(t, set)) },
        };
    }

    private RecordStatus StatusOf(StoredRecord record, long nowMs)
    {
        bool isUnavailable = outage.Affects(record);
        long waitMs = (long)Math.Ceiling(profile.Attempts.WaitFor(record, nowMs).TotalMilliseconds);
        var status = new RecordStatus
        {
            Header = UnsafeByteOperations.UnsafeWrap(record.Header.Bytes),
            State = record.State,
            AttemptsUsed = record.AttemptsUsed,
            AttemptsRemaining = record.AttemptsRemaining,
            RetryAfterMs = isUnavailable ? Math.Max(waitMs, Outage.RetryAfterMs) : waitMs,
            Unavailable = isUnavailable,
            DepositSignature = UnsafeByteOperations.UnsafeWrap(record.DepositSignature),
            Attempts = { record.Charges.Where(c => !c.IsOfRestore).Select(c => UnsafeByteOperations.UnsafeWrap(c.BlindedDigest)) },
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
