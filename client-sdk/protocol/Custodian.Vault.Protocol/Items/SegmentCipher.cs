using System.Buffers.Binary;

namespace Custodian.Vault.Protocol;

/// <summary>
/// One ciphertext of the AES-GCM-HKDF streaming AEAD of Google's Tink: AES-256, SHA-256, segments of 1 MiB. The nonce contains the
/// segment's number, and marks the last segment. So nobody can move, repeat or cut off a segment.
/// </summary>
[SuppressMessage("Interoperability", "CA1416", Justification = "iOS has AES-GCM from version 13 on, which the SDK requires.")]
internal sealed class SegmentCipher : IDisposable
{
    /// <summary>The header's length, 32 bytes of salt, 7 bytes that begin each nonce.</summary>
    internal const int HeaderSize = 1 + SaltSize + PrefixSize;

    /// <summary>The size of a segment with its tag. The first segment also contains the header.</summary>
    internal const int SegmentSize = 1 << 20;

    internal const int TagSize = 16;

    private const int SaltSize = 32;
    private const int PrefixSize = 7;
    private const int NonceSize = 12;

    private readonly AesGcm _aes;
    private readonly byte[] _nonce = new byte[NonceSize];
    private uint _next;

    private SegmentCipher(ReadOnlySpan<byte> header, ItemKey key, VaultId vault, AttributeId itemId)
    {
        byte[] contentKey = key.ContentKey(header.Slice(1, SaltSize), vault, itemId);
        _aes = new AesGcm(contentKey, TagSize);
        CryptographicOperations.ZeroMemory(contentKey);
        header[(1 + SaltSize)..].CopyTo(_nonce);
    }

    /// <summary>The most bytes of plaintext that the next segment can take.</summary>
    internal int Room => SegmentSize - TagSize - (_next == 0 ? HeaderSize : 0);

    /// <summary>Begins a ciphertext.</summary>
    /// <param name="random">39 random bytes, never used before.</param>
    /// <param name="header">Gets the header.</param>
    /// <param name="key">The item's key.</param>
    /// <param name="vault">The vault.</param>
    /// <param name="itemId">The item.</param>
    internal static SegmentCipher Begin(ReadOnlySpan<byte> random, Span<byte> header, ItemKey key, VaultId vault, AttributeId itemId)
    {
        header[0] = HeaderSize;
        random.CopyTo(header[1..]);
        return new SegmentCipher(header, key, vault, itemId);
    }

    /// <summary>Reads the header of a ciphertext.</summary>
    /// <exception cref="VaultFormatException">The ciphertext has another format.</exception>
    internal static SegmentCipher Read(ReadOnlySpan<byte> header, ItemKey key, VaultId vault, AttributeId itemId) =>
        header[0] == HeaderSize
            ? new SegmentCipher(header, key, vault, itemId)
            : throw new VaultFormatException("content", "begun by a header of 40 bytes");

    /// <summary>Encrypts the next segment. The result has the length of the plaintext, plus a tag.</summary>
    internal void Encrypt(ReadOnlySpan<byte> plaintext, Span<byte> segment, bool isLast) =>
        _aes.Encrypt(NextNonce(isLast), plaintext, segment[..^TagSize], segment[^TagSize..]);

    /// <summary>Decrypts the next segment.</summary>
    /// <exception cref="VaultFormatException">It is not the next segment under this key.</exception>
    internal void Decrypt(ReadOnlySpan<byte> segment, Span<byte> plaintext, bool isLast)
    {
        try
        {
            _aes.Decrypt(NextNonce(isLast), segment[..^TagSize], segment[^TagSize..], plaintext);
        }
        catch (AuthenticationTagMismatchException)
        {
            throw new VaultFormatException("content", "encrypted under the attribute's key, and unchanged");
        }
    }

    /// <summary>Decrypts the segment with this number, which counts from 0.</summary>
    /// <exception cref="VaultFormatException">It is not that segment under this key.</exception>
    internal void DecryptAt(uint number, ReadOnlySpan<byte> segment, Span<byte> plaintext, bool isLast)
    {
        _next = number;
        Decrypt(segment, plaintext, isLast);
    }

    public void Dispose() => _aes.Dispose();

    private byte[] NextNonce(bool isLast)
    {
        BinaryPrimitives.WriteUInt32BigEndian(_nonce.AsSpan(PrefixSize), _next++);
        _nonce[^1] = isLast ? (byte)1 : (byte)0;
        return _nonce;
    }
}
