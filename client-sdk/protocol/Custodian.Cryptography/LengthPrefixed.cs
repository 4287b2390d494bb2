using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace Custodian.Cryptography;

/// <summary>
/// Builds the byte strings that are hashed, signed and authenticated (protocol.md section 2): <c>u8 u16 u32 u64</c> big-endian, and
/// <c>lp(x) = u32(len(x)) || x</c>. For public data only: its buffer grows and is not zeroed.
/// </summary>
internal sealed class LengthPrefixed
{
    private const int UsualRoom = 256;

    private readonly ArrayBufferWriter<byte> _bytes;

    /// <summary>Starts with an ASCII label, written without a length.</summary>
    /// <param name="label">The label; empty for none.</param>
    /// <param name="longFields">The length of its long fields in bytes, if it is known. Then the buffer need not grow.</param>
    internal LengthPrefixed(string label = "", int longFields = 0)
    {
        _bytes = new(UsualRoom + longFields);
        _bytes.Write(Encoding.ASCII.GetBytes(label));
    }

    /// <summary>The bytes so far, without a copy.</summary>
    internal ReadOnlySpan<byte> Span => _bytes.WrittenSpan;

    internal LengthPrefixed Raw(ReadOnlySpan<byte> bytes)
    {
        _bytes.Write(bytes);
        return this;
    }

    internal LengthPrefixed U8(byte value) => Raw([value]);

    internal LengthPrefixed U32(uint value)
    {
        Span<byte> bytes = stackalloc byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, value);
        return Raw(bytes);
    }

    internal LengthPrefixed U64(ulong value)
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, value);
        return Raw(bytes);
    }

    internal LengthPrefixed Lp(ReadOnlySpan<byte> bytes) => U32((uint)bytes.Length).Raw(bytes);

    /// <exception cref="EncoderFallbackException">The text has unpaired surrogates.</exception>
    internal LengthPrefixed Lp(string text) => Lp(StrictUtf8.Encoding.GetBytes(text));

    internal byte[] ToArray() => _bytes.WrittenSpan.ToArray();

    internal byte[] Sha256() => SHA256.HashData(_bytes.WrittenSpan);
}
