namespace Custodian.Core.Rules;

/// <summary>
/// Replaces a record's sealed part by the same content under a newer key. Other changes that were made to the record meanwhile stay.
/// </summary>
internal static class ResealRule
{
    /// <summary>Replaces the part if the record still exists and still has the old one.</summary>
    /// <param name="old">The part that was resealed.</param>
    /// <param name="resealed">The same content under the newer key.</param>
    internal static Decision<StateAnswer> Decide(Account account, RecordId id, ReadOnlyMemory<byte> old, ReadOnlyMemory<byte> resealed)
    {
        if (account.Find(id) is not { } record || !record.SealedPart.Span.SequenceEqual(old.Span))
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.RecordNotFound);
        }

        StoredRecord next = record with { SealedPart = resealed };
        return Decision<StateAnswer>.Write(StateAnswer.Of(next), account.With(next), AuditEvent.Of(AuditKind.Resealed, next));
    }
}
