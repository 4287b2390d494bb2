namespace Custodian.Core.Rules;

/// <summary>A parsed Activate or Retire.</summary>
internal sealed record SignedCall(RecordId Record, ReadOnlyMemory<byte> Signature);

/// <summary>Activate (protocol.md section 11): makes the PENDING record ACTIVE.</summary>
internal static class ActivateRule
{
    internal static Decision<StateAnswer> Decide(Account account, SignedCall call, AccountId accountId, NodeId node)
    {
        if (account.Find(call.Record) is not { } record)
        {
            return Decision<StateAnswer>.Refuse(MissingRecord.Reason(account, call.Record));
        }

        if (record.Sheet is not null)
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.WrongState);
        }

        byte[] body = SignatureBody.Activate(record.Header.Hash.Span);
        var place = new SignatureTarget(node, accountId, record.Id);
        if (!place.IsSigned(SignaturePurpose.Activate, record.Header.OwnerPublicKey, body, call.Signature))
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.BadSignature);
        }

        return record.State switch
        {
            RecordState.Pending => Activate(account, record),
            RecordState.Active => Decision<StateAnswer>.Keep(StateAnswer.Of(record)),
            _ => Decision<StateAnswer>.Refuse(RefusalReason.WrongState),
        };
    }

    /// <summary>Makes the PENDING record ACTIVE, and the former ACTIVE record SUPERSEDED.</summary>
    internal static (Account Next, StoredRecord Active) Promote(Account account, StoredRecord pending)
    {
        Account demoted = account.Active is { } former ? account.With(former with { State = RecordState.Superseded }) : account;
        StoredRecord active = pending with { State = RecordState.Active };
        return (demoted.With(active), active);
    }

    private static Decision<StateAnswer> Activate(Account account, StoredRecord pending)
    {
        (Account next, StoredRecord active) = Promote(account, pending);
        return Decision<StateAnswer>.Write(StateAnswer.Of(active), next, AuditEvent.Of(AuditKind.Activated, active));
    }
}
