using System.Security.Cryptography;

namespace Custodian.Core.Rules;

/// <summary>A parsed Deposit.</summary>
internal sealed record Deposit
{
    internal required Header Header { get; init; }

    /// <summary>masked_i, 32 bytes.</summary>
    internal required ReadOnlyMemory<byte> MaskedShare { get; init; }

    internal required ReadOnlyMemory<byte> Envelope { get; init; }

    internal required ReadOnlyMemory<byte> DepositSignature { get; init; }

    internal Replacement? Replacement { get; init; }

    internal RecordId? ReplacesPending { get; init; }

    /// <summary>Set exactly if the header is a sheet's.</summary>
    internal SheetDeposit? Sheet { get; init; }
}

/// <summary>
/// Deposit (protocol.md section 11). <see cref="FindStored"/>, <see cref="Verify"/> and <see cref="Check"/> run before the HSM opens the
/// sealed key, and <see cref="Decide"/> after it has sealed the record.
/// </summary>
internal static class DepositRule
{
    /// <summary>
    /// The answer for a record that the node has stored before, or null for a new one. This is checked first. It ignores the signatures:
    /// ECDSA is randomised, so they may differ if the client sends the Deposit again.
    /// </summary>
    internal static Decision<StateAnswer>? FindStored(Account account, Deposit deposit)
    {
        if (account.FindTombstone(deposit.Header.RecordId) is not null)
        {
            return Decision<StateAnswer>.Refuse(RefusalReason.RecordDestroyed);
        }

        if (account.Find(deposit.Header.RecordId) is not { } stored)
        {
            return null;
        }

        bool same =
            stored.Header.Hash.Span.SequenceEqual(deposit.Header.Hash.Span)
            && CryptographicOperations.FixedTimeEquals(stored.MaskedShareDigest.Span, SHA256.HashData(deposit.MaskedShare.Span));
        return same ? Decision<StateAnswer>.Keep(StateAnswer.Of(stored)) : Decision<StateAnswer>.Refuse(RefusalReason.RecordConflict);
    }

    /// <summary>
    /// Checks the envelope's digest and the new owner key's signature, which need no stored data. Returns null if both are right.
    /// </summary>
    internal static Refusal? Verify(Deposit deposit, AccountId account, NodeId node)
    {
        Header header = deposit.Header;
        if (!header.EnvelopeDigest.Span.SequenceEqual(SHA256.HashData(deposit.Envelope.Span)))
        {
            return Refusal.Invalid("envelope", "bytes whose SHA-256 is the header's envelope_digest");
        }

        byte[] body = SignatureBody.Deposit(header.Hash.Span, deposit.MaskedShare.Span);
        var place = new SignatureTarget(node, account, header.RecordId);
        if (!place.IsSigned(SignaturePurpose.Deposit, header.OwnerPublicKey, body, deposit.DepositSignature))
        {
            return new Refusal(RefusalReason.BadSignature);
        }

        return deposit.Sheet is { } sheet ? SheetDepositRule.Verify(deposit, sheet, place) : null;
    }

    /// <summary>Checks whether the account has a place for the record. Returns null if it has.</summary>
    internal static Refusal? Check(Account account, Deposit deposit, AccountId accountId, NodeId node, long nowMs) =>
        (deposit.Sheet is null ? null : SheetDepositRule.Check(account, deposit.Header))
        ?? CheckGeneration(account, deposit.Header.Generation)
        ?? CheckReplacement(account, deposit, accountId, node)
        ?? CheckPending(account, deposit, nowMs)
        ?? CheckRoom(account);

    /// <summary>
    /// Stores the record as PENDING, and a sheet as ACTIVE. Destroys the PENDING record that it replaces, if there is one.
    /// </summary>
    internal static Decision<StateAnswer> Decide(
        Account account,
        Deposit deposit,
        ReadOnlyMemory<byte> sealedPart,
        AccountId accountId,
        NodeId node,
        long nowMs
    )
    {
        if (FindStored(account, deposit) is { } known)
        {
            return known;
        }

        if (Check(account, deposit, accountId, node, nowMs) is { } refusal)
        {
            return Decision<StateAnswer>.Refuse(refusal);
        }

        StoredRecord record = NewRecord(deposit, sealedPart, nowMs);
        Account remaining = account.Pending is { } displaced ? account.Destroy(displaced, DestroyReason.Replaced) : account;
        return Decision<StateAnswer>.Write(StateAnswer.Of(record), remaining.Add(record), AuditEvent.Of(AuditKind.Deposited, record));
    }

    private static StoredRecord NewRecord(Deposit deposit, ReadOnlyMemory<byte> sealedPart, long nowMs) =>
        new()
        {
            Header = deposit.Header,
            SealedPart = sealedPart,
            MaskedShareDigest = SHA256.HashData(deposit.MaskedShare.Span),
            Envelope = deposit.Envelope,
            DepositSignature = deposit.DepositSignature,
            Replacement = deposit.Replacement,
            StoredMs = nowMs,
            State = deposit.Sheet is null ? RecordState.Pending : RecordState.Active,
            Sheet = deposit.Sheet is { } sheet ? new StoredSheet(sheet.Owner) : null,
        };

    private static Refusal? CheckGeneration(Account account, ulong generation)
    {
        if (generation > account.HighestGeneration + Limits.MaxGenerationStep)
        {
            return Refusal.Invalid("header.generation", "at most 2^33 above the highest generation of the account at this node");
        }

        bool above = account.Records.Where(r => r.State != RecordState.Pending).All(r => generation > r.Header.Generation);
        return above && generation > account.ForgottenGeneration ? null : new Refusal(RefusalReason.StaleGeneration);
    }

    private static Refusal? CheckReplacement(Account account, Deposit deposit, AccountId accountId, NodeId node)
    {
        if (account.Records.All(r => r.State == RecordState.Pending))
        {
            return null;
        }

        if (
            deposit.Replacement is not { } replacement
            || account.Find(replacement.Replaced) is not { State: not RecordState.Pending } replaced
        )
        {
            return new Refusal(RefusalReason.BadSignature);
        }

        byte[] body = SignatureBody.Replace(deposit.Header.Hash.Span);
        var place = new SignatureTarget(node, accountId, deposit.Header.RecordId);
        return place.IsSigned(SignaturePurpose.Replace, replaced.Header.OwnerPublicKey, body, replacement.Signature)
            ? null
            : new Refusal(RefusalReason.BadSignature);
    }

    private static Refusal? CheckPending(Account account, Deposit deposit, long nowMs)
    {
        if (account.Pending is not { } pending)
        {
            return null;
        }

        // A time in the future counts as now, as for charges.
        TimeSpan age = TimeSpan.FromMilliseconds(nowMs - Math.Min(pending.StoredMs, nowMs));
        bool isOld = age > Limits.PendingProtection;
        if (isOld && deposit.ReplacesPending == pending.Id)
        {
            return null;
        }

        // One millisecond more, because a client that comes back exactly at the end would be refused again.
        TimeSpan wait = isOld ? TimeSpan.Zero : Limits.PendingProtection - age + TimeSpan.FromMilliseconds(1);
        return new Refusal(RefusalReason.PendingExists, RetryAfter: wait);
    }

    /// <summary>If there are too many records, the client must first retire SUPERSEDED ones.</summary>
    private static Refusal? CheckRoom(Account account)
    {
        int others = account.Records.Count(r => r.State != RecordState.Pending);
        return others < Limits.MaxLiveRecords ? null : new Refusal(RefusalReason.WrongState);
    }
}
