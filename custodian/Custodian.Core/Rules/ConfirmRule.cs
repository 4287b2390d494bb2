namespace Custodian.Core.Rules;

/// <summary>A parsed Confirm.</summary>
internal sealed record ConfirmCall(RecordId Record, AttemptId Attempt, ulong Sequence, ReadOnlyMemory<byte> Signature);

/// <summary>
/// Confirm (protocol.md section 11): a client has recovered the key, so the node forgets its attempt and those before it. Later attempts
/// stay, because they may be somebody else's guesses: this Confirm may come late.
/// </summary>
internal static class ConfirmRule
{
    internal static Decision<StateAnswer> Decide(Account account, ConfirmCall call, AccountId accountId, NodeId node)
    {
        if (account.Find(call.Record) is not { } record)
        {
            return Decision<StateAnswer>.Refuse(MissingRecord.Reason(account, call.Record));
        }

        if (record.Sheet is not null)
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.WrongState);
        }

        if (!IsSigned(record, call, accountId, node))
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.BadSignature);
        }

        // The sequence ties a Confirm to one charge. Otherwise a replay could erase a later guess with the same attempt_id.
        bool namesCharge = record.FindCharge(call.Attempt)?.Sequence == call.Sequence;
        bool isAfterLastConfirm = call.Sequence > record.ConfirmedSequence;
        if (namesCharge && isAfterLastConfirm)
        {
            return Reset(account, record, call);
        }

        bool repeated = record.ConfirmedAttempt == call.Attempt && record.ConfirmedSequence == call.Sequence;
        return repeated ? Decision<StateAnswer>.Keep(StateAnswer.Of(record)) : Decision<StateAnswer>.Refuse(RefusalReason.AttemptUnknown);
    }

    private static Decision<StateAnswer> Reset(Account account, StoredRecord record, ConfirmCall call)
    {
        StoredRecord reset = record with
        {
            Charges = record.Charges.RemoveAll(c => c.Sequence <= call.Sequence),
            ConfirmedAttempt = call.Attempt,
            ConfirmedSequence = call.Sequence,
        };
        Account next = account.With(reset);
        if (reset.State == RecordState.Pending)
        {
            (next, reset) = ActivateRule.Promote(next, reset);
        }

        return Decision<StateAnswer>.Write(StateAnswer.Of(reset), next, AuditEvent.Of(AuditKind.Confirmed, reset, call.Attempt));
    }

    private static bool IsSigned(StoredRecord record, ConfirmCall call, AccountId account, NodeId node)
    {
        byte[] body = SignatureBody.Confirm(call.Attempt, call.Sequence);
        var place = new SignatureTarget(node, account, record.Id);
        return place.IsSigned(SignaturePurpose.Confirm, record.Header.ConfirmPublicKey, body, call.Signature);
    }
}
