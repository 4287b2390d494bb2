namespace Custodian.Vault.Protocol;

/// <summary>A stream of unknown length, followed by its padding.</summary>
internal sealed class PaddedSource(Stream data)
{
    private int? _paddingLeft;

    /// <summary>The number of bytes read so far, without padding.</summary>
    internal long DataLength { get; private set; }

    /// <summary>Whether all data and padding were read.</summary>
    internal bool IsAtEnd => _paddingLeft == 0;

    /// <summary>Fills the buffer. Only the last call can return less.</summary>
    internal async ValueTask<int> FillAsync(Memory<byte> buffer, CancellationToken cancellation)
    {
        if (_paddingLeft is not null)
        {
            return Pad(buffer.Span);
        }

        int read = await data.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellation).ConfigureAwait(false);
        DataLength += read;
        return read == buffer.Length ? read : read + BeginPadding(buffer.Span[read..]);
    }

    private int BeginPadding(Span<byte> buffer)
    {
        buffer[0] = PaddedText.Mark;
        _paddingLeft = (int)(PaddedText.PaddedLength(DataLength) - DataLength) - 1;
        return 1 + Pad(buffer[1..]);
    }

    private int Pad(Span<byte> buffer)
    {
        int zeros = Math.Min(buffer.Length, _paddingLeft ?? 0);
        buffer[..zeros].Clear();
        _paddingLeft -= zeros;
        return zeros;
    }
}
