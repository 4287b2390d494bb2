using Custodian.Core.Requests;
using Custodian.Core.Rules;
using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Log;
using Google.Protobuf;

namespace Custodian.Node.Calls;

/// <summary>
/// Evaluate (protocol.md section 11). The attempt's charge is durable before the HSM is asked, so that no crash and no cancelled call gives
/// a free guess. After the charge, only a failing HSM stops the operation. For a sheet, the time of the call takes the place of the
/// charge.
/// </summary>
internal sealed class EvaluateFlow(
    NodeProfile profile,
    IHsm hsm,
    HsmQueue queue,
    NodeStore store,
    WitnessedLog auditLog,
    WriteRate writes,
    HsmCallMetrics metrics,
    BoundedCallLog log,
    ILogger<EvaluateFlow> logger
)
{
    internal async Task<Outcome<EvaluateResponse>> ExecuteAsync(EvaluateRequest wire, Caller caller, CallScope scope)
    {
        AccountName account = profile.NameOf(caller, wire.SetId);
        ParsedEvaluate pointed = RequestParser.Evaluate(wire, account.IsOfSheet);
        if (!auditLog.TakesEntries)
        {
            // The database is older than it was, and has forgotten attempts: the operator must accept that first. Or the node has just
            // started, and its peers have yet to say whether it is so. Or the log cannot be signed, so nobody could check that the owner
            // sees every attempt.
            return new Refusal(RefusalReason.StorageUnavailable);
        }

        using HsmUserSlot place = await queue.EnterAsync(scope, HsmPurpose.Recovery);
        var holder = scope.Holder as ClaimKeyHolder;
        Func<Account, Decision<EvaluateGrant>> decide = now => Decide(now, account.Set, pointed, scope);
        Decision<EvaluateGrant> decision = await (
            holder is null ? store.DecideAsync(account, decide, scope.Waiting) : store.DecideAsync(holder.Row, decide, scope.Waiting)
        );
        if (decision.Answer is not { } grant)
        {
            return decision.Refusal!;
        }

        // A crash after this leaves the charge. If the client sends the same attempt again, it is not charged again.
        return await EvaluateAsync(place.Admission, holder?.Row ?? store.RowOf(account.Id), pointed, grant, scope);
    }

    /// <summary>
    /// Runs inside the transaction. That may be the first to use a new connection, or to find another replica's restore mark.
    /// </summary>
    private Decision<EvaluateGrant> Decide(Account account, SetId set, ParsedEvaluate pointed, CallScope scope) =>
        auditLog.TakesEntries
            ? writes.Limit(scope, ApplyRule(account, set, pointed, scope.Holder as ClaimKeyHolder)).By(scope.Login)
            : Decision<EvaluateGrant>.Refuse(RefusalReason.StorageUnavailable);

    private Decision<EvaluateGrant> ApplyRule(Account account, SetId set, ParsedEvaluate pointed, ClaimKeyHolder? holder)
    {
        if (holder is not null)
        {
            // A sheet's token opens only its own sheet.
            return holder.Check(account, set, pointed.Call.Record) is { } refusal
                ? Decision<EvaluateGrant>.Refuse(refusal)
                : SheetEvaluateRule.ByToken(account, pointed.Call, store.NowMs());
        }

        // A request for a sheet has a proof, and costs no attempt. So this rule refuses a record that is no sheet.
        if (pointed.Proof is { } proof)
        {
            return SheetEvaluateRule.ByLogin(account, pointed.Call, proof, profile.Node, store.NowMs());
        }

        return EvaluateRule.Decide(account, pointed.Call, profile.Attempts, store.NowMs());
    }

    private async Task<Outcome<EvaluateResponse>> EvaluateAsync(
        HsmAdmission admission,
        ReadOnlyMemory<byte> row,
        ParsedEvaluate pointed,
        EvaluateGrant grant,
        CallScope scope
    )
    {
        byte[] aad = SealedContext.OfRecord(profile.Node, row.Span, grant.Record.Id);
        try
        {
            Evaluation evaluation = await metrics.TimeAsync("evaluate", () =>
                hsm.EvaluateAsync(admission, grant.Record.SealedPart, aad, pointed.Point)
            );
            return ToResponse(evaluation, grant, scope);
        }
        catch (HsmException failure) when (grant.Record.Sheet is null)
        {
            await RefundAsync(failure, row, pointed.Call, grant, scope);
            return new Refusal(RefusalReason.HsmUnavailable);
        }
    }

    /// <summary>
    /// Takes the charge back, because the HSM reported that it returned nothing. This happens even if the caller has gone. After a crash or
    /// a database failure here the charge stays, but sending the same attempt again is free.
    /// </summary>
    private async Task RefundAsync(
        HsmException hsmFailure,
        ReadOnlyMemory<byte> row,
        EvaluateCall call,
        EvaluateGrant grant,
        CallScope scope
    )
    {
        string message = CustodyLog.MessageOf(hsmFailure);
        try
        {
            Decision<StateAnswer> decision = await store.DecidePatientlyAsync(
                row,
                now => EvaluateRule.Refund(now, call.Record, call.Attempt, grant.Sequence),
                CancellationToken.None
            );
            string outcome = decision.Change is null ? "KEPT" : "REFUNDED";
            metrics.CountRefund(outcome);
            CustodyLog.Refund(log.For(logger, scope), hsmFailure.Class, message, outcome, scope.RequestId);
        }
        catch (StorageException failure)
        {
            metrics.CountRefund("FAILED");
            CustodyLog.RefundFailed(log.For(logger, scope), failure, hsmFailure.Class, message, scope.RequestId);
        }
    }

    private static EvaluateResponse ToResponse(Evaluation evaluation, EvaluateGrant grant, CallScope scope) =>
        new()
        {
            Evaluated = scope.Lend(evaluation.Evaluated),
            MaskedShare = scope.Lend(evaluation.MaskedShare),
            Envelope = UnsafeByteOperations.UnsafeWrap(grant.Record.Envelope),
            AttemptsRemaining = grant.Record.AttemptsRemaining,
            DepositSignature = UnsafeByteOperations.UnsafeWrap(grant.Record.DepositSignature),
            Sequence = grant.Sequence,
        };
}
