using System.Buffers.Binary;
using System.Security.Cryptography;
using Custodian.Protocol.Wire;

namespace Custodian.Node.Store;

/// <summary>
/// The deposited data that never changes. It holds only ciphertext and public values, but the store encrypts it, because the header names
/// the account.
/// </summary>
internal sealed record RecordBody(
    Header Header,
    ReadOnlyMemory<byte> MaskedShareDigest,
    ReadOnlyMemory<byte> DepositSignature,
    Replacement? Replacement,
    ReadOnlyMemory<byte> Envelope
)
{
    private const int SignatureSize = 64;
    private const int ReplacementSize = RecordId.Size + SignatureSize;

    /// <summary>See <see cref="StoredSheet.Owner"/>. Null unless the header is a sheet's.</summary>
    internal AccountId? SheetOwner { get; init; }

    internal static RecordBody Of(StoredRecord record) =>
        new(record.Header, record.MaskedShareDigest, record.DepositSignature, record.Replacement, record.Envelope)
        {
            SheetOwner = record.Sheet?.Owner,
        };

    /// <summary>Its approximate size in memory, in bytes.</summary>
    internal int Weight => 1024 + (3 * Header.Bytes.Length) + Envelope.Length;

    /// <summary>
    /// <c>lp(header) || lp(H(masked)) || lp(deposit signature) || lp(replaced record_id || signature, or nothing) || envelope</c>.
    /// A sheet replaces nothing, and has its owner in that place.
    /// </summary>
    internal byte[] Encode()
    {
        byte[] replacement = Replacement is { } by ? [.. by.Replaced.ToArray(), .. by.Signature.Span] : SheetOwner?.ToArray() ?? [];
        return new LengthPrefixed()
            .Lp(Header.Bytes.Span)
            .Lp(MaskedShareDigest.Span)
            .Lp(DepositSignature.Span)
            .Lp(replacement)
            .Raw(Envelope.Span)
            .ToArray();
    }

    /// <exception cref="FormatException">The bytes are not a valid body.</exception>
    internal static RecordBody Decode(ReadOnlyMemory<byte> bytes)
    {
        ReadOnlyMemory<byte> header = Take(ref bytes);
        ReadOnlyMemory<byte> digest = Take(ref bytes);
        ReadOnlyMemory<byte> signature = Take(ref bytes);
        ReadOnlyMemory<byte> replacement = Take(ref bytes);
        return !Header.TryParse(header.Span, out Header? parsed, out _) ? throw new FormatException("a stored header that is none")
            : parsed.Sheet is null ? new RecordBody(parsed, digest, signature, DecodeReplacement(replacement), bytes)
            : AccountId.TryRead(replacement.Span, out AccountId owner)
                ? new RecordBody(parsed, digest, signature, null, bytes) { SheetOwner = owner }
            : throw new FormatException("a stored sheet without its owner");
    }

    /// <summary>Reads only the names and numbers of an authentic body. It skips the slow check of the header's points.</summary>
    internal static ActiveHeader Skim(ReadOnlyMemory<byte> bytes)
    {
        RecordHeader header = RecordHeader.Parser.ParseFrom(Take(ref bytes).Span);
        (_, _, ReadOnlyMemory<byte> replacement) = (Take(ref bytes), Take(ref bytes), Take(ref bytes));
        return new ActiveHeader(
            SetId.Parse(header.SetId),
            AccountId.TryRead(header.AccountId.Span, out AccountId account)
                ? account
                : throw new FormatException("a header without an account"),
            (int)header.Threshold,
            [.. header.Participants.Select(participant => NodeId.Parse(participant.NodeId))],
            AccountId.TryRead(replacement.Span, out AccountId owner) ? (AccountId?)owner : null
        );
    }

    private static Replacement? DecodeReplacement(ReadOnlyMemory<byte> bytes) =>
        bytes.Length switch
        {
            0 => null,
            ReplacementSize => new Replacement(RecordId.Read(bytes.Span[..RecordId.Size]), bytes[RecordId.Size..]),
            _ => throw new FormatException("a stored replacement of a broken length"),
        };

    private static ReadOnlyMemory<byte> Take(ref ReadOnlyMemory<byte> rest)
    {
        uint length = rest.Length >= sizeof(uint) ? BinaryPrimitives.ReadUInt32BigEndian(rest.Span) : uint.MaxValue;
        if (length > rest.Length - sizeof(uint))
        {
            throw new FormatException("a stored body that ends early");
        }

        ReadOnlyMemory<byte> taken = rest.Slice(sizeof(uint), (int)length);
        rest = rest[(sizeof(uint) + (int)length)..];
        return taken;
    }
}

/// <summary>
/// Encrypts bodies under the storage key with AES-256-GCM, bound to the account's row and the record_id. The record row has the nonce and
/// the tag, which its MAC covers. The ciphertext is in a separate table.
/// </summary>
internal static class BodyCipher
{
    private const int NonceSize = 12;
    private const int GcmTagSize = 16;

    /// <summary>The length of <c>nonce || GCM tag</c>.</summary>
    internal const int TagSize = NonceSize + GcmTagSize;

    internal static (byte[] Tag, byte[] Ciphertext) Seal(
        NodeSecrets secrets,
        ReadOnlySpan<byte> row,
        ReadOnlySpan<byte> recordId,
        ReadOnlySpan<byte> plaintext
    ) => Encrypt(secrets, plaintext, Context(row, recordId));

    /// <exception cref="CryptographicException">The ciphertext or its context was changed.</exception>
    internal static byte[] Open(
        NodeSecrets secrets,
        ReadOnlySpan<byte> row,
        ReadOnlySpan<byte> recordId,
        ReadOnlySpan<byte> tag,
        ReadOnlySpan<byte> ciphertext
    ) => Decrypt(secrets, tag, ciphertext, Context(row, recordId));

    /// <summary>Seals other data in one piece: <c>nonce || GCM tag || ciphertext</c>. The context must have a label of its own.</summary>
    internal static byte[] SealWhole(NodeSecrets secrets, byte[] plaintext, byte[] context)
    {
        (byte[] tag, byte[] ciphertext) = Encrypt(secrets, plaintext, context);
        return [.. tag, .. ciphertext];
    }

    /// <summary>Null if the bytes or their context were changed.</summary>
    internal static byte[]? OpenWhole(NodeSecrets secrets, byte[] stored, byte[] context)
    {
        try
        {
            return stored.Length < TagSize ? null : Decrypt(secrets, stored.AsSpan(0, TagSize), stored.AsSpan(TagSize), context);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    private static (byte[] Tag, byte[] Ciphertext) Encrypt(NodeSecrets secrets, ReadOnlySpan<byte> plaintext, byte[] context)
    {
        byte[] tag = new byte[TagSize];
        byte[] ciphertext = new byte[plaintext.Length];
        RandomNumberGenerator.Fill(tag.AsSpan(0, NonceSize));
        using var gcm = new AesGcm(secrets.StorageKey, GcmTagSize);
        gcm.Encrypt(tag.AsSpan(0, NonceSize), plaintext, ciphertext, tag.AsSpan(NonceSize), context);
        return (tag, ciphertext);
    }

    private static byte[] Decrypt(NodeSecrets secrets, ReadOnlySpan<byte> tag, ReadOnlySpan<byte> ciphertext, byte[] context)
    {
        byte[] plaintext = new byte[ciphertext.Length];
        using var gcm = new AesGcm(secrets.StorageKey, GcmTagSize);
        gcm.Decrypt(tag[..NonceSize], ciphertext, tag[NonceSize..], plaintext, context);
        return plaintext;
    }

    private static byte[] Context(ReadOnlySpan<byte> row, ReadOnlySpan<byte> recordId) =>
        new LengthPrefixed("custodian/store/1 bodies").Lp(row).Lp(recordId).ToArray();
}
