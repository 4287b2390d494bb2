namespace Custodian.Vault.Backups;

/// <summary>
/// Encrypts what is written to it, in the format of <see cref="Content"/>. Only <see cref="End"/> writes the last segment, so a reader
/// refuses what a failed run has left.
/// </summary>
internal sealed class EncryptingStream : Stream
{
    private readonly byte[] _segment = Pinned.Bytes(SegmentCipher.SegmentSize);
    private readonly Stream _ciphertext;
    private readonly SegmentCipher _cipher;
    private int _filled;
    private long _length;

    /// <param name="ciphertext">The caller disposes it.</param>
    internal EncryptingStream(Stream ciphertext, ItemKey key, VaultId vault)
    {
        byte[] random = RandomNumberGenerator.GetBytes(Content.RandomSize);
        Span<byte> header = stackalloc byte[SegmentCipher.HeaderSize];
        (_ciphertext, _cipher) = (ciphertext, SegmentCipher.Begin(random, header, key, vault, itemId: default));
        ciphertext.Write(header);
    }

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Writes the padding and the last segment.</summary>
    internal void End()
    {
        byte[] padding = new byte[PaddedText.PaddedLength(_length) - _length];
        padding[0] = PaddedText.Mark;
        Write(padding);
        WriteSegment(isLast: true);
    }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        _length += buffer.Length;
        while (!buffer.IsEmpty)
        {
            if (_filled == _cipher.Room)
            {
                WriteSegment(isLast: false);
            }

            int count = Math.Min(buffer.Length, _cipher.Room - _filled);
            buffer[..count].CopyTo(_segment.AsSpan(_filled));
            buffer = buffer[count..];
            _filled += count;
        }
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Flush() { }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _cipher.Dispose();
        CryptographicOperations.ZeroMemory(_segment);
        base.Dispose(disposing);
    }

    private void WriteSegment(bool isLast)
    {
        Span<byte> segment = _segment.AsSpan(0, _filled + SegmentCipher.TagSize);
        _filled = 0;
        _cipher.Encrypt(segment[..^SegmentCipher.TagSize], segment, isLast);
        _ciphertext.Write(segment);
    }
}
