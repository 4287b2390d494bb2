using Custodian.Client.Recovery;

namespace Custodian.Client;

/// <summary>
/// Enough nodes answered, and their answers do not give the key: the secret is wrong, or a node is faulty, or the secret is for another
/// record, which takes no attempt now (<see cref="MayBeLocked"/>).
/// </summary>
public sealed class WrongSecretException : CustodyException
{
    internal WrongSecretException(
        int attemptsLeft,
        TimeSpan? delay,
        bool isCertain,
        IReadOnlyDictionary<NodeId, NodeOutcome> nodes,
        bool mayBeLocked = false
    )
        : base(Text(attemptsLeft, delay, isCertain, mayBeLocked), nodes) =>
        (AttemptsLeft, Delay, IsCertain, MayBeLocked) = (attemptsLeft, delay, isCertain, mayBeLocked);

    /// <summary>How many more attempts there are, as the threshold-th highest count over the nodes says.</summary>
    public int AttemptsLeft { get; }

    /// <inheritdoc cref="RecordAttempts.AttemptsLater"/>
    public int AttemptsLater { get; internal init; }

    /// <summary>How long to wait before the next attempt; zero for not at all, null when no node said.</summary>
    public TimeSpan? Delay { get; }

    /// <summary>
    /// Whether the secret is certainly wrong. This needs good answers from 2t-1 nodes. With fewer, a node may have answered falsely, and
    /// the same secret may succeed when more nodes answer (protocol.md section 14).
    /// </summary>
    public bool IsCertain { get; }

    /// <summary>
    /// Whether this may be the right secret for another record, which takes no attempt now. After an interrupted change of the secret, the
    /// old and the new one have a record each. <see cref="Attempts"/> says when each can be tried.
    /// </summary>
    public bool MayBeLocked { get; }

    /// <summary>As <see cref="AccountDescription.Attempts"/>, after this attempt.</summary>
    public ImmutableArray<RecordAttempts> Attempts { get; internal init; } = [];

    /// <summary>
    /// Whether a program may try the same secret in another form without asking anybody: at least half of the attempts are left at every
    /// record, and the next one has to wait for 2 minutes at most.
    /// </summary>
    public bool AllowsSecondReading =>
        !Attempts.IsEmpty && Attempts.All(a => ByteOrderMarkPolicy.AllowsSecond(Delay, a.AttemptsLeft, a.Record.MaxAttempts));

    private static string Text(int attemptsLeft, TimeSpan? delay, bool isCertain, bool mayBeLocked) =>
        (
            isCertain ? "the secret is wrong"
            : mayBeLocked ? "the secret is wrong, or it is for another record, which takes no attempt now"
            : "the secret is wrong, or a node is faulty"
        )
        + $"; {attemptsLeft} attempts left"
        + (delay is { } wait && wait > TimeSpan.Zero ? $", the next in {InSeconds(wait)}" : "");
}

/// <summary>
/// The secret cannot be tried now, because wrong secrets were tried before. Normally this costs no attempt. But after an interrupted change
/// of the secret, there are two records. Then the client may have tried the secret at the one that is not locked, and it was wrong there.
/// </summary>
public sealed class LockedException : CustodyException
{
    internal LockedException(TimeSpan? delay, DateTimeOffset? until, int attemptsLeft, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(Text(delay), nodes) => (Delay, Until, AttemptsLeft) = (delay, until, attemptsLeft);

    private LockedException(LockedException locked, TimeSpan delay)
        : base(
            "the secret is right, but another record may hold another key, and was not tried; recover again "
                + (delay > TimeSpan.Zero ? $"in {InSeconds(delay)}" : "now"),
            locked.Nodes
        ) => (Delay, Until, AttemptsLeft, Attempts, IsOfNewerRecord) = (delay, locked.Until, locked.AttemptsLeft, locked.Attempts, true);

    /// <summary>How long until the next attempt; null when the record is exhausted.</summary>
    public TimeSpan? Delay { get; }

    /// <summary>When the next attempt can be made, by this device's clock; null when the record is exhausted.</summary>
    public DateTimeOffset? Until { get; }

    /// <summary>How many attempts are left when the delay is over.</summary>
    public int AttemptsLeft { get; }

    /// <summary>As <see cref="AccountDescription.Attempts"/>, now.</summary>
    public ImmutableArray<RecordAttempts> Attempts { get; internal init; } = [];

    /// <summary>
    /// Whether no attempt is left at too many nodes. Nothing is destroyed: whoever holds the owner key can put a new record in its place
    /// with <c>ReplaceAsync</c> of <see cref="CustodianClient"/>.
    /// </summary>
    public bool IsExhausted => Delay is null;

    /// <summary>
    /// Whether the secret opened a record, and another one is locked that it may open too: see <see
    /// cref="RecoverResult.NewerRecordError"/>.
    /// </summary>
    public bool IsOfNewerRecord { get; }

    /// <inheritdoc/>
    public override bool IsTransient => !IsExhausted;

    /// <summary>The same for a secret that opened another record.</summary>
    internal LockedException OfOtherRecord() => new(this, Delay ?? TimeSpan.Zero);

    private static string Text(TimeSpan? delay) =>
        delay is { } wait
            ? $"after wrong secrets the next attempt has to wait {InSeconds(wait)}"
            : "the record is exhausted: no attempt is left; only the owner key can replace it";
}

/// <summary>
/// The secret could not be tried at a record, because stretching it there takes more memory than this device has. No attempt was used up at
/// that record. Another device may be able to do it.
/// </summary>
public sealed class TooLittleMemoryException : CustodyException
{
    internal TooLittleMemoryException(int memoryKib, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base($"this device has too little memory to try the secret: a record needs {memoryKib / 1024} MiB", nodes) =>
        MemoryKib = memoryKib;

    /// <summary>How much memory the stretching takes, in KiB.</summary>
    public int MemoryKib { get; }
}

/// <summary>The nodes have no record of this user that could be recovered.</summary>
public sealed class RecordNotFoundException : CustodyException
{
    internal RecordNotFoundException(ImmutableArray<NodeId> remains, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(
            remains.IsEmpty
                ? "no record of this user is kept by this set of custodians"
                : $"what is left of a record of this user at {string.Join(", ", remains)} is too little to recover it",
            nodes
        ) => Remains = remains;

    /// <summary>
    /// Nodes that still hold a record, too few to recover it. An interrupted deletion has left it. Until the owner key or these operators
    /// delete it, they take no other record of the account (docs/spec/protocol.md, "After a crash").
    /// </summary>
    public ImmutableArray<NodeId> Remains { get; }
}

/// <summary>
/// The secret was right, but its record cannot be read: it was made wrongly, or by a later version of the SDK. Nothing was removed, and the
/// attempts are given back. A change throws this, too, if it would remove such a record: see <see
/// cref="RecoverResult.HasUnreadableRecord"/>.
/// </summary>
public sealed class DamagedRecordException : CustodyException
{
    internal DamagedRecordException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("the secret is right, but the record cannot be read: it was made wrongly, or by a later version", nodes) { }
}

/// <summary>
/// The change would have removed a record that holds another key, or may hold one. Nothing was changed. Find out which key is in use: see
/// <see cref="RecoverResult.OtherKeys"/>, or recover with the other record's secret. Then pass that key to <c>ReplaceAsync</c>, with <see
/// cref="EnrollOptions.RemoveOtherRecords"/>.
/// </summary>
public sealed class SeveralKeysException : CustodyException
{
    internal SeveralKeysException(int count, ImmutableArray<LeftoverRecord> leftovers, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(
            count > 1
                ? $"the secret opens {count} different keys: recover them, and replace the record with the one to keep"
                : "the nodes keep another record, which may hold another key: use its secret, or name the key to keep",
            nodes
        ) => (Count, Leftovers) = (count, leftovers);

    /// <summary>For an account's first enrolment.</summary>
    internal SeveralKeysException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("the remains of a former record keep a new one out: make a fresh start under a free number", nodes) =>
        (Count, Leftovers) = (1, []);

    /// <summary>How many keys the secret opens; 1 if the other record has another secret, or was not tried.</summary>
    public int Count { get; }

    /// <summary>The records that are in the way, newest first.</summary>
    public ImmutableArray<LeftoverRecord> Leftovers { get; }
}
