namespace Custodian.Core;

/// <summary>Makes audit events from records.</summary>
internal static class AuditEvents
{
    extension(AuditEvent)
    {
        internal static AuditEvent Of(AuditKind kind, StoredRecord record, AttemptId? attempt = null) =>
            new(kind, record.Id, record.Header.Generation, attempt, record.AttemptsUsed);

        /// <summary>An event about a whole account. It names the newest record, if there is one.</summary>
        internal static AuditEvent OfAccount(AuditKind kind, Account account) =>
            account.Records.MaxBy(r => r.Header.Generation) is { } newest
                ? Of(kind, newest)
                : new AuditEvent(kind, default, account.HighestGeneration, null, 0);
    }
}

/// <summary>The new state of an account and its audit entry. Both are written in one transaction.</summary>
internal sealed record Change(Account Next, AuditEvent Event)
{
    /// <summary>The digest of the login that caused the change; empty if the node or its operator did.</summary>
    internal ReadOnlyMemory<byte> Login { get; init; }

    /// <summary>H(blinded) of the attempt that the event is about; empty if it is about none, or the attempt is settled.</summary>
    /// <remarks>A sheet keeps no charge, so its rule sets this.</remarks>
    internal ReadOnlyMemory<byte> Blinded
    {
        get => Event.Attempt is { } attempt && Next.Find(Event.Record)?.FindCharge(attempt) is { } charge ? charge.BlindedDigest : field;
        init;
    }

    /// <summary>Whether it only corrects times in the future, and repeats an earlier event (<see cref="ClockRule"/>).</summary>
    internal bool IsCorrection { get; init; }
}

/// <summary>
/// The outcome of a rule: a refusal or an answer, with or without a change. A refusal changes nothing but times in the future
/// (<see cref="ClockRule"/>).
/// </summary>
internal sealed record Decision<T>
    where T : class
{
    private Decision(Refusal? refusal, Change? change, T? answer) => (Refusal, Change, Answer) = (refusal, change, answer);

    /// <summary>Why not, or null.</summary>
    internal Refusal? Refusal { get; }

    /// <summary>The change to write before the answer; null if there is none.</summary>
    internal Change? Change { get; private init; }

    /// <summary>The answer; null exactly if the call is refused.</summary>
    internal T? Answer { get; }

    /// <summary>
    /// Whether the answer tells the caller that a record is destroyed. Then no trace of its key material may be on the disk.
    /// </summary>
    internal bool SaysDestroyed { get; private init; }

    internal static Decision<T> Refuse(Refusal refusal) => new(refusal, null, null);

    internal static Decision<T> Refuse(RefusalReason reason) => new(new Refusal(reason), null, null);

    internal static Decision<T> Keep(T answer) => new(null, null, answer);

    /// <summary>Changes nothing, and says that the record was destroyed before.</summary>
    internal static Decision<T> KeepDestroyed(T answer) => new(null, null, answer) { SaysDestroyed = true };

    internal static Decision<T> Write(T answer, Account next, AuditEvent entry) => new(null, new Change(next, entry), answer);

    /// <summary>The same decision, made for a caller.</summary>
    /// <param name="login">The digest of the caller's login.</param>
    internal Decision<T> By(ReadOnlyMemory<byte> login) =>
        Change is { } change ? this with { Change = change with { Login = login } } : this;

    /// <summary>The same decision; if it writes nothing, it writes this change instead.</summary>
    internal Decision<T> OrWrite(Change? change) => Change is null && change is not null ? this with { Change = change } : this;
}

/// <summary>The answer of Deposit, Activate, Confirm, Retire and Delete: the record's state, and its attempts where they matter.</summary>
internal sealed record StateAnswer(RecordState State, uint AttemptsRemaining)
{
    internal static StateAnswer Of(StoredRecord record) => new(record.State, record.AttemptsRemaining);
}
