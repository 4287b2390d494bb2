namespace Custodian.Vault.Protocol;

/// <summary>
/// Writes data without its padding. The padding can begin in the segment before the last one, so the last block is held back until the end.
/// </summary>
/// <param name="data">Gets the data.</param>
/// <param name="paddedLength">The number of bytes that will be written, with padding.</param>
internal sealed class PaddedSink(Stream data, long paddedLength) : IDisposable
{
    private readonly byte[] _lastBlock = Pinned.Bytes(PaddedText.Block);
    private long _written;

    internal async ValueTask WriteAsync(ReadOnlyMemory<byte> padded, CancellationToken cancellation)
    {
        long beforeLastBlock = paddedLength - PaddedText.Block - _written;
        int direct = (int)Math.Clamp(beforeLastBlock, 0, padded.Length);
        padded.Span[direct..].CopyTo(_lastBlock.AsSpan((int)Math.Max(0, -beforeLastBlock)));
        _written += padded.Length;
        await data.WriteAsync(padded[..direct], cancellation).ConfigureAwait(false);
    }

    /// <exception cref="VaultFormatException">The padding breaks the format.</exception>
    internal async ValueTask EndAsync(CancellationToken cancellation)
    {
        int length = PaddedText.DataIn(_lastBlock);
        if (length < 0)
        {
            throw new VaultFormatException("content", "padded to 4096 bytes");
        }

        await data.WriteAsync(_lastBlock.AsMemory(0, length), cancellation).ConfigureAwait(false);
    }

    public void Dispose() => CryptographicOperations.ZeroMemory(_lastBlock);
}
