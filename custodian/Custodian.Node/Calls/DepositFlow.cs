using Custodian.Core.Requests;
using Custodian.Core.Rules;
using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Log;

namespace Custodian.Node.Calls;

/// <summary>
/// Deposit (protocol.md section 11). The rule runs twice: first to refuse what it can without the HSM, whose time is scarce, and then
/// inside the transaction, because the account may have changed. After a crash the client sends the Deposit again. If the record was
/// committed, the answer is its state. A node that refuses Evaluate refuses Deposit too, because it could not give the key back.
/// </summary>
internal sealed class DepositFlow(
    NodeProfile profile,
    IHsm hsm,
    HsmQueue queue,
    NodeStore store,
    WitnessedLog auditLog,
    WriteRate writes,
    HsmCallMetrics metrics
)
{
    internal async Task<Outcome<DepositResponse>> ExecuteAsync(DepositRequest wire, Caller caller, CallScope scope)
    {
        AccountName name = profile.NameOf(caller, wire.SetId);
        AccountId account = name.Id;
        SealedDeposit call = DepositParser.Parse(wire, account, profile.Node);
        Deposit deposit = call.Deposit with { Sheet = DepositParser.ParseSheet(wire, name, profile.ShortestWait) };
        if (CheckWithoutHsm(await store.ReadCorrectedAsync(account, scope.Waiting), account, deposit) is { } early)
        {
            return early;
        }

        using HsmUserSlot place = await queue.EnterAsync(scope, HsmPurpose.Other);
        AdoptedKey adopted = await SealAsync(place.Admission, account, call);
        if (adopted.SealedRecord is not { } sealedPart)
        {
            return new Refusal(RefusalReason.SealedKeyRejected);
        }

        return ToOutcome(await store.DecideAsync(name, Decide, scope.Waiting));

        // This transaction may be the first to use a new connection, or to find another replica's restore mark.
        Decision<StateAnswer> Decide(Account now) =>
            auditLog.TakesEntries
                ? writes.Limit(scope, DepositRule.Decide(now, deposit, sealedPart, account, profile.Node, store.NowMs())).By(scope.Login)
                : Decision<StateAnswer>.Refuse(RefusalReason.StorageUnavailable);
    }

    /// <summary>The answer or refusal, if the HSM is not needed for it. Otherwise null.</summary>
    private Outcome<DepositResponse>? CheckWithoutHsm(Account stored, AccountId account, Deposit deposit)
    {
        if (!auditLog.TakesEntries)
        {
            return new Refusal(RefusalReason.StorageUnavailable);
        }

        if (DepositRule.FindStored(stored, deposit) is { } known)
        {
            return ToOutcome(known);
        }

        Refusal? refusal = DepositRule.Verify(deposit, account, profile.Node)
            ?? DepositRule.Check(stored, deposit, account, profile.Node, store.NowMs());
        return refusal is null ? null : new Outcome<DepositResponse>?(refusal);
    }

    private Task<AdoptedKey> SealAsync(HsmAdmission admission, AccountId account, SealedDeposit call)
    {
        RecordId record = call.Deposit.Header.RecordId;
        return metrics.TimeAsync("adopt", () =>
            hsm.AdoptAsync(
                admission,
                call.SealedKey,
                store.NowMs(),
                SealedContext.OfPrepare(profile.Node, store.RowOf(account).Span, record),
                call.Deposit.MaskedShare,
                SealedContext.OfRecord(profile.Node, store.RowOf(account).Span, record)
            )
        );
    }

    private static Outcome<DepositResponse> ToOutcome(Decision<StateAnswer> decision) =>
        decision.Refusal is { } refusal ? refusal : new DepositResponse { State = decision.Answer!.State };
}
