using System.Buffers.Binary;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Pkcs11.Sealing;

/// <summary>
/// A blob: <c>header || IV || ciphertext || tag(16)</c>, with AES-256-GCM and the version of the token's seal key that the header names.
/// The AAD is <c>"custodian/v1 seal" || lp(header) || lp(caller's aad)</c>. The header tells the length of the IV: 12 or 16 bytes.
/// </summary>
/// <remarks>IVs are random, so one seal key serves fewer than 2^32 blobs (NIST SP 800-38D section 8.3).</remarks>
internal static class SealedBlob
{
    /// <summary>The most one blob holds.</summary>
    public const int MaxPlaintext = 65536;

    /// <summary>The <see cref="HsmException.Function"/> of a failure because a blob is of the other mode.</summary>
    public const string ModeCheck = "evaluation mode";

    private static ReadOnlySpan<byte> Domain => "custodian/v1 seal"u8;

    /// <summary>Seals under the newest seal key.</summary>
    /// <param name="wrapVersion">The wrap key's version if the blob holds a wrapped key; else null.</param>
    public static byte[] Seal(
        Pkcs11Session session,
        TokenKeySet keys,
        BlobRole role,
        uint? wrapVersion,
        ReadOnlySpan<byte> plaintext,
        ReadOnlySpan<byte> aad
    )
    {
        var headerLength = BlobHeader.Length(keys.Mode, role);
        var ivEnd = headerLength + keys.IvOrigin.IvLength();
        var blob = new byte[ivEnd + plaintext.Length + Pkcs11Session.GcmTagLength];
        var header = blob.AsSpan(0, headerLength);
        BlobHeader.Write(keys.Mode, role, keys.IvOrigin, new BlobVersions(keys.New.Seal.Version, wrapVersion), header);
        session.Encrypt(
            keys.New.Seal.Use,
            keys.IvOrigin,
            blob.AsSpan(headerLength..ivEnd),
            Aad(header, aad),
            plaintext,
            blob.AsSpan(ivEnd)
        );
        return blob;
    }

    /// <summary>
    /// The plaintext's length; -1 if these bytes cannot be a blob of this mode and role. For that case see <see cref="Refused"/>.
    /// </summary>
    public static int PlaintextLength(EvaluationMode mode, BlobRole role, ReadOnlySpan<byte> blob, out BlobVersions versions)
    {
        if (!BlobHeader.TryRead(mode, role, blob, out versions))
        {
            return -1;
        }
        var length = blob.Length - BlobHeader.Length(mode, role) - BlobHeader.IvLength(blob) - Pkcs11Session.GcmTagLength;
        return length is >= 0 and <= MaxPlaintext ? length : -1;
    }

    /// <summary>The memory that <see cref="Open"/> needs for a plaintext, because modules want room for the tag, too.</summary>
    public static int RoomFor(int plaintextLength) => plaintextLength + Pkcs11Session.GcmTagLength;

    /// <summary>
    /// Opens a blob into memory of the size <see cref="RoomFor"/>. Call <see cref="PlaintextLength"/> first. The caller zeroes the memory.
    /// </summary>
    /// <exception cref="HsmException">It does not open: class Data or Ambiguous.</exception>
    public static void Open(
        Pkcs11Session session,
        List<SealKey> candidates,
        EvaluationMode mode,
        BlobRole role,
        ReadOnlySpan<byte> blob,
        ReadOnlySpan<byte> aad,
        Span<byte> room
    )
    {
        var headerLength = BlobHeader.Length(mode, role);
        var iv = blob.Slice(headerLength, BlobHeader.IvLength(blob));
        var context = Aad(blob[..headerLength], aad);
        foreach (var key in candidates)
        {
            try
            {
                session.Decrypt(key.Use, iv, context, blob[(headerLength + iv.Length)..], room);
                return;
            }
            catch (HsmException e) when (key != candidates[^1] && TokenKeySet.MayBeOfAnother(e))
            {
                // Two keys of one version can only be told apart by trying them.
            }
        }
    }

    /// <summary>The failure for a blob that cannot be opened here: it is of the other mode, or malformed.</summary>
    public static HsmException Refused(EvaluationMode mode, ReadOnlySpan<byte> blob) =>
        EvaluationModes.TryRead(blob, out var said) && said != mode
            ? new(
                HsmErrorClass.Data,
                (ulong)CKR_ENCRYPTED_DATA_INVALID,
                ModeCheck,
                $"The sealed blob is of a node that evaluates {said.Words()}; this one evaluates {mode.Words()}, and does not open it."
            )
            : Malformed();

    /// <summary>The failure for a malformed blob, or one whose content does not match its role.</summary>
    public static HsmException Malformed() =>
        new(HsmErrorClass.Data, (ulong)CKR_ENCRYPTED_DATA_INVALID, "open", "The sealed blob does not open.");

    private static byte[] Aad(ReadOnlySpan<byte> header, ReadOnlySpan<byte> aad)
    {
        var joined = new byte[Domain.Length + 4 + header.Length + 4 + aad.Length];
        Domain.CopyTo(joined);
        var rest = WriteLengthPrefixed(joined.AsSpan(Domain.Length), header);
        WriteLengthPrefixed(rest, aad);
        return joined;
    }

    private static Span<byte> WriteLengthPrefixed(Span<byte> destination, ReadOnlySpan<byte> value)
    {
        BinaryPrimitives.WriteUInt32BigEndian(destination, (uint)value.Length);
        value.CopyTo(destination[4..]);
        return destination[(4 + value.Length)..];
    }
}
