namespace Custodian.Vault.Protocol;

/// <summary>Reads and decrypts a ciphertext. While the caller writes one segment, it decrypts the next.</summary>
/// <param name="ciphertext">A stream that knows its length, just after its header.</param>
/// <param name="cipher">Made from that header. The caller disposes it after this object.</param>
/// <param name="cancellation">Cancels.</param>
internal sealed class SegmentReader(Stream ciphertext, SegmentCipher cipher, CancellationToken cancellation) : IAsyncDisposable
{
    private readonly long _size = ciphertext.Length;
    private readonly byte[]?[] _buffers = new byte[2][];
    private Task<Memory<byte>>? _ahead;
    private int _next;

    /// <summary>How many bytes of the ciphertext the caller has got as plaintext, with the header.</summary>
    internal long Done { get; private set; } = SegmentCipher.HeaderSize;

    internal bool IsAtEnd => Done == _size;

    /// <summary>The plaintext of the next segment. It is valid until the next call.</summary>
    /// <exception cref="VaultFormatException">It is not the next segment under this key.</exception>
    internal async ValueTask<ReadOnlyMemory<byte>> ReadAsync()
    {
        Memory<byte> plaintext = await (_ahead ?? OpenAsync()).ConfigureAwait(false);
        Done += plaintext.Length + SegmentCipher.TagSize;
        _ahead = IsAtEnd ? null : Task.Run(OpenAsync, CancellationToken.None);
        return plaintext;
    }

    /// <summary>Waits for the segment that is being decrypted, and then zeroes all plaintext.</summary>
    public async ValueTask DisposeAsync()
    {
        await (_ahead ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Array.ForEach(_buffers, buffer => CryptographicOperations.ZeroMemory(buffer));
    }

    /// <summary>Decrypts a segment in its place. The segment before it is in the other buffer.</summary>
    private async Task<Memory<byte>> OpenAsync()
    {
        long left = _size - Done;
        int length = (int)Math.Min(cipher.Room + SegmentCipher.TagSize, left);
        byte[] buffer = _buffers[_next] ??= Pinned.Bytes((int)Math.Min(SegmentCipher.SegmentSize, left));
        _next = 1 - _next;
        await ciphertext.ReadExactlyAsync(buffer.AsMemory(0, length), cancellation).ConfigureAwait(false);
        Memory<byte> plaintext = buffer.AsMemory(0, length - SegmentCipher.TagSize);
        cipher.Decrypt(buffer.AsSpan(0, length), plaintext.Span, isLast: length == left);
        return plaintext;
    }
}
