namespace Custodian.Core.Rules;

/// <summary>The claim key's permission for an Evaluate by the login.</summary>
/// <param name="Blinded">The request's <c>blinded</c>, which the signature covers.</param>
/// <param name="Signature">64 bytes, r || s; empty if the request has none.</param>
internal sealed record ClaimProof(ReadOnlyMemory<byte> Blinded, ReadOnlyMemory<byte> Signature);

/// <summary>
/// Evaluate of a sheet (sheets.md section 5). It charges no attempt, because the caller has proved 125 bits. Its time is durable before the
/// HSM is asked, and stays if the HSM fails: the owner must learn of every try.
/// </summary>
internal static class SheetEvaluateRule
{
    /// <summary>For the sheet's token: only while the sheet is open.</summary>
    internal static Decision<EvaluateGrant> ByToken(Account account, EvaluateCall call, long nowMs) =>
        SheetRule.Decide<EvaluateGrant>(account, call.Record, nowMs, (corrected, record, sheet) =>
        {
            SheetPhase phase = SheetWait.PhaseOf(record, nowMs);
            if (phase.State == SheetState.Waiting)
            {
                return Decision<EvaluateGrant>.Refuse(SheetRule.Delayed(phase.UntilMs - nowMs));
            }

            return phase.State == SheetState.Open
                ? Grant(corrected, record, sheet.Evaluated with { ByTokenMs = nowMs }, AuditKind.SheetEvaluatedByToken, call)
                : Decision<EvaluateGrant>.Refuse(RefusalReason.WrongState);
        });

    /// <summary>
    /// For the login together with the claim key: only a sheet for the drawer, unless it is stopped. Its claim stays as it is.
    /// </summary>
    internal static Decision<EvaluateGrant> ByLogin(Account account, EvaluateCall call, ClaimProof proof, NodeId node, long nowMs) =>
        SheetRule.Decide<EvaluateGrant>(account, call.Record, nowMs, (corrected, record, sheet) =>
        {
            if (!IsSigned(record.Header, call, proof, node))
            {
                return Decision<EvaluateGrant>.Refuse(RefusalReason.BadSignature);
            }

            bool opensByLogin = record.Header.Sheet!.Kind == SheetKind.Drawer && !sheet.IsStopped;
            return opensByLogin
                ? Grant(corrected, record, sheet.Evaluated with { ByLoginMs = nowMs }, AuditKind.SheetEvaluatedByLogin, call)
                : Decision<EvaluateGrant>.Refuse(RefusalReason.WrongState);
        });

    private static bool IsSigned(Header header, EvaluateCall call, ClaimProof proof, NodeId node) =>
        new SignatureTarget(node, header.AccountId, header.RecordId).IsSigned(
            SignaturePurpose.Evaluate,
            header.Sheet!.ClaimPublicKey,
            SignatureBody.Evaluate(call.Attempt, proof.Blinded.Span),
            proof.Signature
        );

    private static Decision<EvaluateGrant> Grant(
        Account account,
        StoredRecord record,
        SheetEvaluations times,
        AuditKind kind,
        EvaluateCall call
    )
    {
        StoredRecord next = record with { Sheet = record.Sheet! with { Evaluated = times }, LastSequence = record.LastSequence + 1 };
        var change = new Change(account.With(next), AuditEvent.Of(kind, next, call.Attempt)) { Blinded = call.BlindedDigest };
        return Decision<EvaluateGrant>.Keep(new EvaluateGrant(next, next.LastSequence)).OrWrite(change);
    }
}
