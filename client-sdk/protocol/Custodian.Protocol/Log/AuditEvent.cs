namespace Custodian.Protocol.Log;

/// <summary>The kinds of events in the audit log. The values are stored: never renumber.</summary>
internal enum AuditKind : byte
{
    /// <summary>A record was stored as PENDING. Repeated for it when its time was in the future.</summary>
    Deposited = 1,

    /// <summary>A PENDING record became ACTIVE by Activate.</summary>
    Activated = 2,

    /// <summary>An attempt was charged. Repeated for it when its time was in the future.</summary>
    Charged = 3,

    /// <summary>A charged attempt was sent again, for the first time, and is answered again. Further resends leave no entry.</summary>
    Resent = 4,

    /// <summary>A charge was taken back because the HSM failed.</summary>
    Refunded = 5,

    /// <summary>The attempts were set to zero by someone who reconstructed the recovery key.</summary>
    Confirmed = 6,

    /// <summary>A SUPERSEDED record was destroyed.</summary>
    Retired = 7,

    /// <summary>A record was deleted under its owner key, an ACTIVE one with all others of its account.</summary>
    Deleted = 8,

    /// <summary>The operator looked at the account's records.</summary>
    ShownToOperator = 9,

    /// <summary>The operator destroyed the account's records.</summary>
    DestroyedByOperator = 10,

    /// <summary>The database was restored from a copy: the account's records have one attempt a day until their next Confirm.</summary>
    Restored = 11,

    /// <summary>The node brought a record's sealed part under a newer key of its HSM. Nothing that a caller sees changed.</summary>
    Resealed = 12,

    /// <summary>
    /// The log begins, or goes on from a copy of the database. This event is about no account. It begins an epoch: the node signs its
    /// checkpoints under another origin from here on.
    /// </summary>
    LogContinued = 13,

    /// <summary>A recovery sheet's wait began. This event and those below appear only in the accounts of sheets.</summary>
    SheetClaimed = 14,

    /// <summary>The node warned the owner again of a claim.</summary>
    SheetWarned = 15,

    /// <summary>A sheet was evaluated for its token.</summary>
    SheetEvaluatedByToken = 16,

    /// <summary>A sheet for the drawer was evaluated for the login.</summary>
    SheetEvaluatedByLogin = 17,

    /// <summary>The login stopped a sheet.</summary>
    SheetStopped = 18,

    /// <summary>The login resumed a sheet.</summary>
    SheetResumed = 19,
}

/// <summary>One event of the audit log, and the record that it is about. If it is about none, the record_id is zeros.</summary>
internal sealed record AuditEvent(AuditKind Kind, RecordId Record, ulong Generation, AttemptId? Attempt, uint AttemptsUsed);
