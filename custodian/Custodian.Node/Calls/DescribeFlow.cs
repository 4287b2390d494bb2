using Custodian.Core.Requests;
using Custodian.Core.Rules;
using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Log;

namespace Custodian.Node.Calls;

/// <summary>Describe (protocol.md section 11) and Sheets (sheets.md section 5): they return records and tombstones.</summary>
internal sealed class DescribeFlow(NodeProfile profile, NodeStore store, OwnLog log, Outage outage)
{
    internal async Task<Outcome<DescribeResponse>> ExecuteAsync(DescribeRequest wire, Caller caller, CallScope scope)
    {
        if (scope.Holder is ClaimKeyHolder holder)
        {
            return await DescribeOwnAsync(holder, profile.SetOf(wire.SetId), scope);
        }

        DescribeResponse response = await DescribeAsync(profile.NameOf(caller, wire.SetId), scope);

        // An older database lacks records. A client would take the key for lost, and advise deleting it at the other nodes.
        log.RequireWhole();
        return response;
    }

    internal async Task<Outcome<SheetsResponse>> SheetsAsync(SheetsRequest wire, Caller caller, CallScope scope)
    {
        AccountName[] names = [.. RequestParser.Sheets(profile.NameOf(caller, wire.SetId))];
        bool[] areStored = await store.Database.ReadAsync(sql => store.AreStored(sql, names.Select(name => name.Id)), scope.Waiting);
        DescribeResponse[] accounts = await Task.WhenAll(names.Where((_, i) => areStored[i]).Select(name => DescribeAsync(name, scope)));
        return new SheetsResponse
        {
            Accounts = { accounts.Where(account => account.Records.Count > 0) },
            ShortestWaitS = (uint)profile.ShortestWait.TotalSeconds,
        };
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

        return ToResponse(set, SheetTokenRule.Visible(account, account.FindSheet(holder.ClaimKey.Span)!.Value.Id));
    }

    private DescribeResponse ToResponse(SetId set, Account account)
    {
        DescribeResponse response = DescribeRule.Describe(account, profile.Node, set, profile.Attempts, store.NowMs());
        foreach ((StoredRecord record, RecordStatus status) in account.Records.Zip(response.Records))
        {
            if (outage.Affects(record))
            {
                status.Unavailable = true;
                status.RetryAfterMs = Math.Max(status.RetryAfterMs, Outage.RetryAfterMs);
            }
        }

        return response;
    }
}
