namespace Custodian.Core.Rules;

/// <summary>
/// Restricts an account after the node's database was restored from a backup (protocol.md section 11). The backup lacks the attempts that
/// were made since, so placeholders fill all attempts of each record but one. Until the next Confirm, <see cref="EvaluateRule"/> replaces
/// one placeholder a day, so that a typo cannot lock the key. A recovery sheet has no attempts. Its running claim is cancelled, because
/// the backup may lack the owner's Stop.
/// </summary>
internal static class RestoreRule
{
    /// <summary>
    /// A restore raises each record's sequence number for attempts by this amount, so that no number from after the backup is used again.
    /// </summary>
    internal const ulong SequenceLeap = 1UL << 32;

    /// <summary>Limits every record to one attempt a day. Applying the rule twice gives no record more attempts.</summary>
    internal static Decision<StateAnswer> Decide(Account account)
    {
        if (account.Records.IsEmpty)
        {
            return Decision<StateAnswer>.Keep(new StateAnswer(RecordState.Destroyed, 0));
        }

        Account next = account with { Records = [.. account.Records.Select(Limit)] };
        StoredRecord newest = next.Records.MaxBy(r => r.Header.Generation)!;
        return Decision<StateAnswer>.Write(StateAnswer.Of(newest), next, AuditEvent.Of(AuditKind.Restored, newest));
    }

    /// <summary>
    /// Copies tombstones and generations from the former database to the restored account, and destroys the records that the former
    /// database knows as destroyed. Other records stay, and no record is revived.
    /// </summary>
    internal static Decision<StateAnswer> CopyTombstones(Account restored, Account former)
    {
        Tombstone[] all = [.. restored.Tombstones.Concat(former.Tombstones).DistinctBy(t => t.Id).OrderBy(t => t.Generation)];
        Account next = restored with
        {
            HighestGeneration = Math.Max(restored.HighestGeneration, former.HighestGeneration),
            ForgottenGeneration = all.SkipLast(Account.TombstonesKept)
                .Select(t => t.Generation)
                .Aggregate(Math.Max(restored.ForgottenGeneration, former.ForgottenGeneration), Math.Max),
            Tombstones = [.. all.TakeLast(Account.TombstonesKept)],
            Records = [.. restored.Records.Where(r => !IsDestroyed(r, former))],
        };
        bool isSame =
            next.Records.Length == restored.Records.Length
            && next.Tombstones.SequenceEqual(restored.Tombstones)
            && (next.HighestGeneration, next.ForgottenGeneration) == (restored.HighestGeneration, restored.ForgottenGeneration);
        var answer = new StateAnswer(RecordState.Destroyed, 0);
        return isSame
            ? Decision<StateAnswer>.Keep(answer)
            : Decision<StateAnswer>.Write(answer, next, new AuditEvent(AuditKind.Restored, default, next.HighestGeneration, null, 0));
    }

    /// <summary>
    /// Whether the former database knows the record as destroyed. Old tombstones are dropped, so a missing record is also destroyed if its
    /// generation is not above that of the newest dropped tombstone.
    /// </summary>
    private static bool IsDestroyed(StoredRecord record, Account former) =>
        former.FindTombstone(record.Id) is not null
        || (record.Header.Generation <= former.ForgottenGeneration && former.Find(record.Id) is null);

    private static StoredRecord Limit(StoredRecord record) =>
        record.Sheet is { } sheet ? record with { Sheet = sheet with { Claim = null } } : LimitToOneAttempt(record);

    private static StoredRecord LimitToOneAttempt(StoredRecord record)
    {
        ulong first = record.LastSequence + SequenceLeap;
        int forgotten = Math.Max(record.Header.MaxAttempts - 1 - record.Charges.Length, 0);
        return record with
        {
            Charges = [.. record.Charges, .. Enumerable.Range(0, forgotten).Select(i => ForgottenCharge(record.Id, first + (ulong)i))],
            LastSequence = first + (ulong)forgotten,
        };
    }

    /// <summary>
    /// Makes a placeholder for an attempt that the backup may lack. Nobody can resend it, because no client knows its id and no point has
    /// its digest. It is stored as sent twice, so it is never refunded. Its time is 0, so it does not delay the remaining attempt.
    /// </summary>
    private static Charge ForgottenCharge(RecordId record, ulong sequence)
    {
        byte[] id = new LengthPrefixed("custodian/v1 forgotten").Lp(record.ToArray()).U64(sequence).Sha256();
        return new Charge(AttemptId.Read(id.AsSpan(0, AttemptId.Size)), new byte[32], ChargedMs: 0, sequence, Evaluations: 2);
    }
}
