using System.Collections.Immutable;

namespace Custodian.Core;

/// <summary>One attempt that was charged since the last Confirm (protocol.md section 11).</summary>
/// <param name="Attempt">The client's id for the attempt.</param>
/// <param name="BlindedDigest">H(blinded), 32 bytes. If the client sends the attempt again, it must send the same point.</param>
/// <param name="ChargedMs">When it was charged, in Unix milliseconds of this node's clock.</param>
/// <param name="Sequence">The number of this charge within the record.</param>
/// <param name="Evaluations">1 after the first request; 2 once the client has sent the attempt again.</param>
internal sealed record Charge(AttemptId Attempt, ReadOnlyMemory<byte> BlindedDigest, long ChargedMs, ulong Sequence, uint Evaluations)
{
    /// <summary>Whether nobody made it: a restore put it in the place of one that may have been forgotten.</summary>
    internal bool IsOfRestore => !BlindedDigest.Span.ContainsAnyExcept((byte)0);
}

/// <summary>The permission of an older record's owner to replace that record.</summary>
/// <param name="Replaced">The older record, whose owner key signed.</param>
/// <param name="Signature">64 bytes, r || s.</param>
internal sealed record Replacement(RecordId Replaced, ReadOnlyMemory<byte> Signature);

/// <summary>
/// A record that is not destroyed. Its state and its counters change. Its content does not, except for the key that it is sealed under.
/// </summary>
internal sealed record StoredRecord
{
    internal required Header Header { get; init; }

    /// <summary>
    /// {wrapped k_i, its public point, masked share}, sealed by the HSM. Only resealing replaces it, by the same content under a newer key.
    /// </summary>
    internal required ReadOnlyMemory<byte> SealedPart { get; init; }

    /// <summary>H(masked_i), 32 bytes. It shows whether a Deposit is the same one, sent again.</summary>
    internal required ReadOnlyMemory<byte> MaskedShareDigest { get; init; }

    internal required ReadOnlyMemory<byte> Envelope { get; init; }

    /// <summary>64 bytes, r || s.</summary>
    internal required ReadOnlyMemory<byte> DepositSignature { get; init; }

    internal Replacement? Replacement { get; init; }

    /// <summary>When the record was stored, in Unix milliseconds of this node's clock.</summary>
    internal required long StoredMs { get; init; }

    internal required RecordState State { get; init; }

    /// <summary>The attempts charged since the last Confirm, oldest first.</summary>
    internal ImmutableArray<Charge> Charges { get; init; } = [];

    /// <summary>The highest sequence of any charge. It never decreases, not even after a refund.</summary>
    internal ulong LastSequence { get; init; }

    /// <summary>The attempt of the last Confirm, if there was one.</summary>
    internal AttemptId? ConfirmedAttempt { get; init; }

    /// <summary>The sequence of the last Confirm, 0 before the first.</summary>
    internal ulong ConfirmedSequence { get; init; }

    /// <summary>Null unless the header is a sheet's. A sheet is ACTIVE, and has no charges.</summary>
    internal StoredSheet? Sheet { get; init; }

    internal RecordId Id => Header.RecordId;

    /// <summary>The charges of attempts that somebody really made. They never lapse.</summary>
    internal IEnumerable<Charge> RealCharges => Charges.Where(c => !c.IsOfRestore);

    /// <summary>
    /// The placeholder of a restore that the next attempt replaces. Null if the record has room for another charge, or has only real ones.
    /// </summary>
    internal Charge? PlaceholderToReplace => Charges.Length < Header.MaxAttempts ? null : Charges.FirstOrDefault(c => c.IsOfRestore);

    /// <summary>The placeholder to replace does not count, because clients take a record without an attempt as locked for good.</summary>
    internal uint AttemptsUsed => (uint)(PlaceholderToReplace is null ? Charges.Length : Charges.Length - 1);

    /// <summary>How many attempts are left. Also 0 if more were used than the limit allows.</summary>
    internal uint AttemptsRemaining => (uint)Math.Max(Header.MaxAttempts - AttemptsUsed, 0);

    /// <summary>How many attempts follow the remaining ones, one a day. There is one for each placeholder that still counts.</summary>
    internal uint AttemptsLater => AttemptsUsed - (uint)RealCharges.Count();

    internal Charge? FindCharge(AttemptId attempt) => Charges.FirstOrDefault(c => c.Attempt == attempt);
}
