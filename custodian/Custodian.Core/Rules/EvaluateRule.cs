using System.Collections.Immutable;
using System.Security.Cryptography;

namespace Custodian.Core.Rules;

/// <summary>A parsed Evaluate.</summary>
/// <param name="Attempt">The client's id for the attempt.</param>
/// <param name="BlindedDigest">H(blinded), 32 bytes.</param>
internal sealed record EvaluateCall(RecordId Record, AttemptId Attempt, ReadOnlyMemory<byte> BlindedDigest);

/// <summary>The permission to ask the HSM. The same decision charges the attempt, and is durable before the HSM is asked.</summary>
/// <param name="Record">The record as it is after the charge.</param>
/// <param name="Sequence">The sequence of the charge.</param>
internal sealed record EvaluateGrant(StoredRecord Record, ulong Sequence);

/// <summary>
/// Evaluate (protocol.md section 11): an attempt is charged before the evaluation, and refunded only if the HSM returned nothing.
/// </summary>
internal static class EvaluateRule
{
    /// <summary>Charges an attempt, unless it was charged before.</summary>
    internal static Decision<EvaluateGrant> Decide(Account account, EvaluateCall call, AttemptPolicy policy, long nowMs)
    {
        Change? corrected = ClockRule.Correct(account, nowMs);
        return DecideCorrected(corrected?.Next ?? account, call, policy, nowMs).OrWrite(corrected);
    }

    /// <summary>
    /// Refunds a charge after the HSM or its process failed. If the client has sent the attempt again, there is no refund, because that
    /// request may have been answered.
    /// </summary>
    internal static Decision<StateAnswer> Refund(Account account, RecordId recordId, AttemptId attempt, ulong sequence)
    {
        if (account.Find(recordId) is not { } record)
        {
            return Decision<StateAnswer>.Refuse(MissingRecord.Reason(account, recordId));
        }

        if (record.FindCharge(attempt) is not { Evaluations: 1 } charge || charge.Sequence != sequence)
        {
            return Decision<StateAnswer>.Keep(StateAnswer.Of(record));
        }

        StoredRecord refunded = record with { Charges = record.Charges.Remove(charge) };
        AuditEvent entry = AuditEvent.Of(AuditKind.Refunded, refunded, attempt);
        return Decision<StateAnswer>.Write(StateAnswer.Of(refunded), account.With(refunded), entry);
    }

    /// <summary>As <see cref="Decide"/>, for an account without times in the future.</summary>
    private static Decision<EvaluateGrant> DecideCorrected(Account account, EvaluateCall call, AttemptPolicy policy, long nowMs)
    {
        if (account.Find(call.Record) is not { } record)
        {
            return Decision<EvaluateGrant>.Refuse(MissingRecord.Reason(account, call.Record));
        }

        if (record.Sheet is not null)
        {
            // Only SheetEvaluateRule opens a sheet.
            return Decision<EvaluateGrant>.Refuse(RefusalReason.WrongState);
        }

        if (record.FindCharge(call.Attempt) is { } charged)
        {
            return Resend(account, record, charged, call);
        }

        if (record.ConfirmedAttempt == call.Attempt)
        {
            return Decision<EvaluateGrant>.Refuse(RefusalReason.AttemptReused);
        }

        if (record.AttemptsRemaining == 0)
        {
            return Decision<EvaluateGrant>.Refuse(RefusalReason.AttemptsExhausted);
        }

        TimeSpan wait = policy.WaitFor(record, nowMs);
        return wait > TimeSpan.Zero
            ? Decision<EvaluateGrant>.Refuse(new Refusal(RefusalReason.Delayed, RetryAfter: wait))
            : Charge(account, record, call, nowMs);
    }

    private static Decision<EvaluateGrant> Charge(Account account, StoredRecord record, EvaluateCall call, long nowMs)
    {
        ulong sequence = record.LastSequence + 1;
        var charge = new Charge(call.Attempt, call.BlindedDigest, nowMs, sequence, Evaluations: 1);
        ImmutableArray<Charge> kept = record.PlaceholderToReplace is { } placeholder ? record.Charges.Remove(placeholder) : record.Charges;
        StoredRecord charged = record with { Charges = kept.Add(charge), LastSequence = sequence };
        return Grant(account, charged, charge, AuditKind.Charged);
    }

    private static Decision<EvaluateGrant> Resend(Account account, StoredRecord record, Charge charged, EvaluateCall call)
    {
        if (!CryptographicOperations.FixedTimeEquals(charged.BlindedDigest.Span, call.BlindedDigest.Span))
        {
            return Decision<EvaluateGrant>.Refuse(RefusalReason.AttemptReused);
        }

        // The refund and the audit log need to know only whether the attempt was sent again. So further requests write nothing, and nobody
        // can fill the disk by repeating one attempt.
        if (charged.Evaluations > 1)
        {
            return Decision<EvaluateGrant>.Keep(new EvaluateGrant(record, charged.Sequence));
        }

        Charge again = charged with { Evaluations = 2 };
        StoredRecord resent = record with { Charges = record.Charges.Replace(charged, again) };
        return Grant(account, resent, again, AuditKind.Resent);
    }

    private static Decision<EvaluateGrant> Grant(Account account, StoredRecord next, Charge charge, AuditKind kind) =>
        Decision<EvaluateGrant>.Write(new(next, charge.Sequence), account.With(next), AuditEvent.Of(kind, next, charge.Attempt));
}
