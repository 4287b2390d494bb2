namespace Custodian.Core.Rules;

/// <summary>A parsed Delete.</summary>
/// <param name="ExpectedState">The state that the client expects the record to have. The client signed it.</param>
/// <param name="Signature">64 bytes, r || s.</param>
internal sealed record DeleteCall(RecordId Record, RecordState ExpectedState, ReadOnlyMemory<byte> Signature);

/// <summary>Delete (protocol.md section 11), and the operator's way to destroy an account.</summary>
internal static class DeleteRule
{
    private static readonly StateAnswer Gone = new(RecordState.Destroyed, 0);

    /// <summary>Destroys the record. If it is ACTIVE, destroys all records of the account.</summary>
    internal static Decision<StateAnswer> Decide(Account account, DeleteCall call, AccountId accountId, NodeId node)
    {
        if (account.FindTombstone(call.Record) is not null)
        {
            return Decision<StateAnswer>.KeepDestroyed(Gone);
        }

        if (account.Find(call.Record) is not { } record)
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.RecordNotFound);
        }

        byte[] body = SignatureBody.Delete(call.ExpectedState, record.Header.Hash.Span);
        var place = new SignatureTarget(node, accountId, record.Id);
        if (!place.IsSigned(SignaturePurpose.Delete, record.Header.OwnerPublicKey, body, call.Signature))
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.BadSignature);
        }

        if (record.State != call.ExpectedState)
        {
            // A Delete that was signed for a PENDING record must not destroy the whole account if the record is ACTIVE by now.
            return Decision<StateAnswer>.Refuse(RefusalReason.WrongState);
        }

        Account next =
            record.State == RecordState.Active
                ? DestroyAll(account, DestroyReason.Deleted)
                : account.Destroy(record, DestroyReason.Deleted);
        return Decision<StateAnswer>.Write(Gone, next, AuditEvent.Of(AuditKind.Deleted, record));
    }

    /// <summary>Destroys all records of the account for the operator.</summary>
    internal static Decision<StateAnswer> DecideForOperator(Account account)
    {
        if (account.Records.IsEmpty)
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.RecordNotFound);
        }

        return Decision<StateAnswer>.Write(
            Gone,
            DestroyAll(account, DestroyReason.DestroyedByOperator),
            AuditEvent.OfAccount(AuditKind.DestroyedByOperator, account)
        );
    }

    /// <summary>
    /// Destroys all records of the account, and forgets that there were any. A thief of the user's tokens can leave tombstones of so high
    /// generations that no honest client can enrol any more.
    /// </summary>
    internal static Decision<StateAnswer> ForgetForOperator(Account account) =>
        account.HighestGeneration == 0
            ? Decision<StateAnswer>.Refuse(RefusalReason.RecordNotFound)
            : Decision<StateAnswer>.Write(Gone, Account.Empty, AuditEvent.OfAccount(AuditKind.DestroyedByOperator, account));

    private static Account DestroyAll(Account account, DestroyReason reason) =>
        account.Records.OrderBy(r => r.Header.Generation).Aggregate(account, (next, record) => next.Destroy(record, reason));
}
