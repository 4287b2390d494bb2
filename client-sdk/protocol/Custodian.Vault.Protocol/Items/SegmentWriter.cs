namespace Custodian.Vault.Protocol;

/// <summary>Writes and hashes a ciphertext. While it writes one segment, the caller can encrypt the next.</summary>
/// <param name="ciphertext">Gets the segments in order.</param>
internal sealed class SegmentWriter(Stream ciphertext) : IAsyncDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly byte[][] _buffers = [new byte[SegmentCipher.SegmentSize], new byte[SegmentCipher.SegmentSize]];
    private Task _last = Task.CompletedTask;
    private int _next;

    /// <summary>The number of bytes written.</summary>
    internal long Size { get; private set; }

    /// <summary>The buffer for the next segment. The segment before it is in the other buffer.</summary>
    internal byte[] Buffer => _buffers[_next];

    /// <summary>Begins to write the first bytes of <see cref="Buffer"/>, once the segment before them is written.</summary>
    internal async ValueTask WriteAsync(int length, CancellationToken cancellation)
    {
        ReadOnlyMemory<byte> segment = Buffer.AsMemory(0, length);
        await _last.ConfigureAwait(false);
        Task hashing = Task.Run(() => _hash.AppendData(segment.Span), CancellationToken.None);
        _last = Task.WhenAll(ciphertext.WriteAsync(segment, cancellation).AsTask(), hashing);
        _next = 1 - _next;
        Size += length;
    }

    /// <summary>Waits for the last segment.</summary>
    /// <returns>SHA-256 of all that was written.</returns>
    internal async ValueTask<ObjectHash> EndAsync()
    {
        await _last.ConfigureAwait(false);
        ObjectHash.TryRead(_hash.GetHashAndReset(), out ObjectHash whole);
        return whole;
    }

    public async ValueTask DisposeAsync()
    {
        await _last.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _hash.Dispose();
    }
}
