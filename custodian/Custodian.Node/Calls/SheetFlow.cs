using Custodian.Core.Requests;
using Custodian.Core.Rules;
using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Log;

namespace Custodian.Node.Calls;

/// <summary>
/// Claim, Stop and Resume (sheets.md section 5). Each is one transaction with its log entry and its notice, so a crash leaves all of it or
/// nothing. Sending the same call again has no further effect.
/// </summary>
internal sealed class SheetFlow(NodeProfile profile, NodeStore store, OwnLog log, WitnessedLog auditLog)
{
    private static readonly Refusal NeedsToken = new(RefusalReason.ScopeMissing, new FieldFault("typ", KeyToken.SheetType));

    private delegate Decision<StoredRecord> Rule(Account account, RecordId record, long nowMs);

    internal async Task<Outcome<SheetStatus>> ClaimAsync(SheetRequest wire, Caller caller, CallScope scope)
    {
        SetId set = profile.SetOf(wire.SetId);
        RecordId record = RequestParser.Sheet(wire);
        return scope.Holder is ClaimKeyHolder holder ? ToOutcome(await store.DecideAsync(holder.Row, Decide, scope.Waiting)) : NeedsToken;

        // A node that answers no Evaluate is not ready, so the owner's Stop may not reach it. No wait begins there.
        Decision<StoredRecord> Decide(Account account) =>
            holder.Check(account, set, record) is { } refusal ? Decision<StoredRecord>.Refuse(refusal)
            : auditLog.TakesEntries ? SheetRule.Claim(account, record, store.NowMs()).By(scope.Login)
            : Decision<StoredRecord>.Refuse(RefusalReason.StorageUnavailable);
    }

    /// <summary>A Stop works even if the database is behind or its queue is full, because the claim's wait goes on elsewhere.</summary>
    internal Task<Outcome<SheetStatus>> StopAsync(SheetRequest wire, Caller caller, CallScope scope) =>
        DecideAsync(wire, caller, scope, SheetRule.Stop, WriteTurn.Patient);

    internal Task<Outcome<SheetStatus>> ResumeAsync(SheetRequest wire, Caller caller, CallScope scope) =>
        DecideAsync(wire, caller, scope, ResumeIfWhole, WriteTurn.IfRoom);

    private Decision<StoredRecord> ResumeIfWhole(Account account, RecordId record, long nowMs) =>
        log.IsWhole ? SheetRule.Resume(account, record, nowMs) : Decision<StoredRecord>.Refuse(RefusalReason.StorageUnavailable);

    private async Task<Outcome<SheetStatus>> DecideAsync(SheetRequest wire, Caller caller, CallScope scope, Rule rule, WriteTurn turn)
    {
        AccountName name = profile.NameOf(caller, wire.SetId);
        RecordId record = RequestParser.Sheet(wire, name);
        return ToOutcome(
            await store.DecideAsync(name, account => rule(account, record, store.NowMs()).By(scope.Login), turn, scope.Waiting)
        );
    }

    private Outcome<SheetStatus> ToOutcome(Decision<StoredRecord> decision) =>
        decision.Refusal is { } refusal ? refusal : DescribeRule.SheetStatusOf(decision.Answer!, store.NowMs());
}
