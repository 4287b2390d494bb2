namespace Custodian.Vault.Protocol;

/// <summary>The result of <see cref="Content.EncryptAsync"/>.</summary>
/// <param name="Hash">SHA-256 of the ciphertext, for the manifest.</param>
/// <param name="Size">The ciphertext's length in bytes.</param>
/// <param name="DataSize">The data's length in bytes, for the card.</param>
internal sealed record EncryptedContent(ObjectHash Hash, long Size, long DataSize);

/// <summary>
/// Encrypts and decrypts an item's content, padded to 4096 bytes. It works in segments of 1 MiB, so a large content needs no more
/// memory than a small one.
/// </summary>
internal static class Content
{
    /// <summary>The random bytes of a header.</summary>
    internal const int RandomSize = SegmentCipher.HeaderSize - 1;

    /// <summary>The length of the ciphertext for data of this length, in bytes.</summary>
    internal static long SizeOf(long dataSize)
    {
        const int Overhead = SegmentCipher.TagSize;
        long padded = PaddedText.PaddedLength(dataSize);
        long segments =
            (padded + SegmentCipher.HeaderSize + SegmentCipher.SegmentSize - Overhead - 1) / (SegmentCipher.SegmentSize - Overhead);
        return SegmentCipher.HeaderSize + padded + (segments * Overhead);
    }

    /// <summary>
    /// The length of the longest data whose ciphertext has at most this length, in bytes; -1 if even no data is too long.
    /// </summary>
    internal static long LargestIn(long size)
    {
        (long segments, long rest) = Math.DivRem(size, SegmentCipher.SegmentSize);
        long overhead = SegmentCipher.HeaderSize + (segments * SegmentCipher.TagSize) + Math.Min(rest, SegmentCipher.TagSize);

        // The padding has at least one byte.
        return (Math.Max(0, size - overhead) / PaddedText.Block * PaddedText.Block) - 1;
    }

    /// <summary>Encrypts a stream.</summary>
    /// <param name="data">Read to its end.</param>
    /// <param name="ciphertext">Gets the ciphertext.</param>
    /// <param name="key">The item's key, new for each version.</param>
    /// <param name="vault">The vault.</param>
    /// <param name="itemId">The item.</param>
    /// <param name="random">39 random bytes, never used before.</param>
    /// <param name="progress">Gets how many bytes of data are encrypted.</param>
    /// <param name="cancellation">Cancels.</param>
    internal static async Task<EncryptedContent> EncryptAsync(
        Stream data,
        Stream ciphertext,
        ItemKey key,
        VaultId vault,
        AttributeId itemId,
        ReadOnlyMemory<byte> random,
        IProgress<long>? progress = null,
        CancellationToken cancellation = default
    )
    {
        var source = new PaddedSource(data);
        await using var writer = new SegmentWriter(ciphertext);
        using var cipher = SegmentCipher.Begin(random.Span, writer.Buffer.AsSpan(0, SegmentCipher.HeaderSize), key, vault, itemId);
        byte[] plaintext = Pinned.Bytes(SegmentCipher.SegmentSize);
        try
        {
            await writer.WriteAsync(SegmentCipher.HeaderSize, cancellation).ConfigureAwait(false);
            while (!source.IsAtEnd)
            {
                int length = await source.FillAsync(plaintext.AsMemory(0, cipher.Room), cancellation).ConfigureAwait(false);
                int sealedLength = length + SegmentCipher.TagSize;
                cipher.Encrypt(plaintext.AsSpan(0, length), writer.Buffer.AsSpan(0, sealedLength), source.IsAtEnd);
                await writer.WriteAsync(sealedLength, cancellation).ConfigureAwait(false);
                progress?.Report(source.DataLength);
            }

            return new EncryptedContent(await writer.EndAsync().ConfigureAwait(false), writer.Size, source.DataLength);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(plaintext);
        }
    }

    /// <summary>
    /// Decrypts a stored ciphertext. The caller must first compare its hash with the manifest. Each segment is checked before its data is
    /// written.
    /// </summary>
    /// <param name="ciphertext">A stream that knows its length, at its beginning.</param>
    /// <param name="data">Gets the data.</param>
    /// <param name="key">The item's key.</param>
    /// <param name="vault">The vault.</param>
    /// <param name="itemId">The item.</param>
    /// <param name="progress">Gets how many bytes of the ciphertext are decrypted.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultFormatException">It is no ciphertext of this item under this key.</exception>
    internal static async Task DecryptAsync(
        Stream ciphertext,
        Stream data,
        ItemKey key,
        VaultId vault,
        AttributeId itemId,
        IProgress<long>? progress = null,
        CancellationToken cancellation = default
    )
    {
        using var sink = new PaddedSink(data, PaddedLength(ciphertext.Length));
        byte[] header = new byte[SegmentCipher.HeaderSize];
        await ciphertext.ReadExactlyAsync(header, cancellation).ConfigureAwait(false);
        using var cipher = SegmentCipher.Read(header, key, vault, itemId);
        await using var reader = new SegmentReader(ciphertext, cipher, cancellation);
        while (!reader.IsAtEnd)
        {
            await sink.WriteAsync(await reader.ReadAsync().ConfigureAwait(false), cancellation).ConfigureAwait(false);
            progress?.Report(reader.Done);
        }

        await sink.EndAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>The length of data and padding in a ciphertext of this size, in bytes.</summary>
    /// <exception cref="VaultFormatException">No ciphertext has this size.</exception>
    internal static long PaddedLength(long size)
    {
        long segments = (size + SegmentCipher.SegmentSize - 1) / SegmentCipher.SegmentSize;
        long padded = size - SegmentCipher.HeaderSize - (segments * SegmentCipher.TagSize);
        bool isWhole = padded > 0 && padded % PaddedText.Block == 0 && size % SegmentCipher.SegmentSize is 0 or > SegmentCipher.TagSize;
        return isWhole ? padded : throw new VaultFormatException("content", "whole, with padding to 4096 bytes");
    }
}
