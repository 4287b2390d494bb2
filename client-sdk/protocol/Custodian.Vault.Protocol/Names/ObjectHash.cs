using System.Buffers.Binary;
using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>SHA-256 of an object, of a ciphertext or of a public key. Signed objects refer to others by this hash.</summary>
internal readonly record struct ObjectHash
{
    /// <summary>Length in bytes.</summary>
    internal const int Size = SHA256.HashSizeInBytes;

    private readonly UInt128 _high;
    private readonly UInt128 _low;

    private ObjectHash(ReadOnlySpan<byte> bytes) =>
        (_high, _low) = (BinaryPrimitives.ReadUInt128BigEndian(bytes), BinaryPrimitives.ReadUInt128BigEndian(bytes[(Size / 2)..]));

    /// <summary>The hash of an object, exactly as received.</summary>
    internal static ObjectHash Of(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[Size];
        SHA256.HashData(bytes, hash);
        return new ObjectHash(hash);
    }

    /// <summary>The hash of a JWS or JWE in its compact form.</summary>
    internal static ObjectHash Of(string compact) => Of(Encoding.UTF8.GetBytes(compact));

    /// <summary>Reads exactly 32 bytes. Returns false for any other length.</summary>
    internal static bool TryRead(ReadOnlySpan<byte> bytes, out ObjectHash hash)
    {
        bool fits = bytes.Length == Size;
        hash = fits ? new ObjectHash(bytes) : default;
        return fits;
    }

    /// <summary>Reads the text of <see cref="ToString"/>. Returns false for any other text.</summary>
    internal static bool TryParse([NotNullWhen(true)] string? text, out ObjectHash hash)
    {
        hash = default;
        return Base64Text.TryDecode(text, out byte[]? bytes) && TryRead(bytes, out hash);
    }

    /// <summary>The 32 bytes, in a new array.</summary>
    internal byte[] ToArray()
    {
        byte[] bytes = new byte[Size];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, _high);
        BinaryPrimitives.WriteUInt128BigEndian(bytes.AsSpan(Size / 2), _low);
        return bytes;
    }

    /// <summary>43 characters of base64url, as in the signed objects.</summary>
    public override string ToString() => Base64Text.Encode(ToArray());
}
