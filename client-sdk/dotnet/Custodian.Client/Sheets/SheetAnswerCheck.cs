using Custodian.Client.Accounts;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Sheets;

/// <summary>
/// Checks what a node shows of sheets (sheets.md section 7). Only an answer that no honest node gives makes the node faulty. A header that
/// the client refuses does not: a thief of the login could store one, and so hide every claim from the owner. Pure.
/// </summary>
internal static class SheetAnswerCheck
{
    /// <summary>How a sheet's secret is stretched. It is random, so the cost is the lowest.</summary>
    internal static StretchingCost Cost { get; } = new(Limits.MinMemoryKib, 1, 1);

    /// <summary>Why a node is faulty by its answer to Sheets, or null.</summary>
    internal static string? WhyFaulty(Wire.SheetsResponse response, NodeId node, SetId set) =>
        response.Accounts.Any(a => !SetId.TryParse(a.SetId, out SetId name) || name.SheetOf != set) ? "it answers for another set"
        : response.Accounts.DistinctBy(a => a.SetId).Count() != response.Accounts.Count ? "it shows one account twice"
        : response.Accounts.Select(a => WhyFaulty(a, node, SetId.Parse(a.SetId))).FirstOrDefault(why => why is not null);

    /// <summary>Why a node is faulty by what it shows of the account of this <c>.sheet-N</c> name, or null.</summary>
    internal static string? WhyFaulty(Wire.DescribeResponse response, NodeId node, SetId name) =>
        response.NodeId != node.Value ? "it calls itself by another node's name"
        : response.SetId != name.Value ? "it answers for another set"
        : response.Records.Count > Limits.TombstonesKept + Limits.MaxLiveRecords ? "it shows more records than a node holds"
        : response.Records.Count(r => !IsTombstone(r)) > 1 ? "it shows two sheets with one number"
        : response.Records.Any(r => IsTombstone(r) && r.RecordId.Length != RecordId.Size) ? "it shows a tombstone without a record_id"
        : response.Records.Any(r => !IsTombstone(r) && (r.State != Wire.RecordState.Active || !HasKnownState(r.Sheet)))
            ? "it shows a sheet in an unknown state"
        : null;

    internal static bool HasKnownState(Wire.SheetStatus? status) => status?.State is >= Wire.SheetState.Idle and <= Wire.SheetState.Stopped;

    /// <summary>Reads an account that is not faulty.</summary>
    /// <param name="response">The answer.</param>
    /// <param name="node">The node that gave it.</param>
    /// <param name="minThreshold">The set's lowest threshold.</param>
    /// <param name="account">The account that a header must have; null for a holder, who does not know it.</param>
    internal static SheetAccount Read(Wire.DescribeResponse response, NodeId node, int minThreshold, AccountId? account)
    {
        SetId name = SetId.Parse(response.SetId);
        ImmutableArray<ShownSheet> tombstones =
        [
            .. response
                .Records.Where(IsTombstone)
                .Select(r => new ShownSheet(node, name, RecordId.Read(r.RecordId.Span), null, r.Sheet ?? new())),
        ];
        SheetAccount read = new(name, tombstones, null, response.Records.Select(r => r.Generation).DefaultIfEmpty().Max());
        if (response.Records.FirstOrDefault(r => !IsTombstone(r)) is not { } live)
        {
            return read;
        }

        SheetAccount refused = read with
        {
            RefusedRecord = live.RecordId.Length == RecordId.Size ? RecordId.Read(live.RecordId.Span) : null,
        };
        if (!Header.TryParse(live.Header.Span, out Header? header, out FieldFault? fault))
        {
            return refused with { Refusal = $"it shows a header that is refused: {fault}" };
        }

        string? refusal =
            header.Sheet is null ? "it shows a header that is no sheet's"
            : StretchingCost.Of(header.Kdf) != Cost ? "it shows a sheet that stretches its secret at another cost"
            : DescribeAnswerCheck.CheckHeader(header, live, node, name, minThreshold, account ?? header.AccountId);
        return refusal is null
            ? read with
            {
                Shown = tombstones.Add(new ShownSheet(node, name, header.RecordId, header, live.Sheet)),
            }
            : refused with
            {
                Refusal = refusal,
            };
    }

    /// <summary>Reads a node's answer to a holder's Describe. What it shows is null if the node counts as silent.</summary>
    /// <param name="response">The answer.</param>
    /// <param name="node">The node that gave it.</param>
    /// <param name="set">The set, under the sheet's name.</param>
    /// <param name="claim">The holder's claim key.</param>
    internal static (ImmutableArray<ShownSheet>? Shown, string? WhyFaulty) ReadForHolder(
        Wire.DescribeResponse response,
        NodeId node,
        CustodianSet set,
        SigningKey claim
    )
    {
        if (WhyFaulty(response, node, set.Id) is { } why)
        {
            return (null, why);
        }

        SheetAccount account = Read(response, node, set.MinThreshold, account: null);
        return account.Refusal is not null ? (null, account.Refusal)
            : account.Shown.Any(s => s.Header?.Sheet!.ClaimPublicKey.Span.SequenceEqual(claim.PublicKey) == false)
                ? (ImmutableArray<ShownSheet>.Empty, "it shows the sheet of another code")
            : (account.Shown, null);
    }

    private static bool IsTombstone(Wire.RecordStatus status) => status.State == Wire.RecordState.Destroyed && status.Header.IsEmpty;
}
