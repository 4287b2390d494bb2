namespace Custodian.Vault.Backups;

/// <summary>
/// The data of a ciphertext in the format of <see cref="Content"/>, readable at any position. It holds one segment in memory, and returns
/// no byte before it has checked that segment's tag. A damaged segment throws a <see cref="VaultException"/>.
/// </summary>
internal sealed class DecryptingStream : Stream
{
    private const int DataPerSegment = SegmentCipher.SegmentSize - SegmentCipher.TagSize;

    private readonly byte[] _segment = Pinned.Bytes(SegmentCipher.SegmentSize);
    private readonly Stream _file;
    private readonly long _start;
    private readonly long _size;
    private readonly SegmentCipher _cipher;
    private readonly long _length;
    private long? _loaded;

    /// <param name="file">The ciphertext runs from its position to its end. The caller disposes it.</param>
    /// <exception cref="VaultFormatException">The ciphertext has a wrong length, header or padding.</exception>
    internal DecryptingStream(Stream file, ItemKey key, VaultId vault)
    {
        (_file, _start, _size) = (file, file.Position, file.Length - file.Position);
        _length = Content.PaddedLength(_size);
        file.ReadExactly(_segment, 0, SegmentCipher.HeaderSize);
        _cipher = SegmentCipher.Read(_segment.AsSpan(0, SegmentCipher.HeaderSize), key, vault, itemId: default);
        Span<byte> lastBlock = stackalloc byte[PaddedText.Block];
        Position = _length - lastBlock.Length;
        ReadExactly(lastBlock);
        int data = PaddedText.DataIn(lastBlock);
        CryptographicOperations.ZeroMemory(lastBlock);
        _length -= data >= 0 ? lastBlock.Length - data : throw new VaultFormatException("content", "padded to 4096 bytes");
        Position = 0;
    }

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => _length;

    public override long Position
    {
        get;
        set => field = value >= 0 ? value : throw new InvalidDataException("the zip points before its beginning");
    }

    public override int Read(Span<byte> buffer)
    {
        if (Position >= _length)
        {
            return 0;
        }

        // The ciphertext's header takes the place of data in the first segment.
        (long number, long offset) = Math.DivRem(Position + SegmentCipher.HeaderSize, DataPerSegment);
        if (_loaded != number)
        {
            Load(number);
        }

        int count = (int)Math.Min(buffer.Length, Math.Min(DataPerSegment - offset, _length - Position));
        _segment.AsSpan((int)offset, count).CopyTo(buffer);
        Position += count;
        return count;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override long Seek(long offset, SeekOrigin origin) =>
        Position =
            offset
            + (
                origin == SeekOrigin.Begin ? 0
                : origin == SeekOrigin.Current ? Position
                : _length
            );

    public override void Flush() { }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _cipher.Dispose();
        CryptographicOperations.ZeroMemory(_segment);
        base.Dispose(disposing);
    }

    private void Load(long number)
    {
        long left = _size - (number * SegmentCipher.SegmentSize);
        Span<byte> stored = _segment.AsSpan(0, (int)Math.Min(left, SegmentCipher.SegmentSize));
        Span<byte> segment = number == 0 ? stored[SegmentCipher.HeaderSize..] : stored;
        _loaded = null;
        try
        {
            _file.Position = _start + _size - left;
            _file.ReadExactly(stored);
            _cipher.DecryptAt((uint)number, segment, segment[..^SegmentCipher.TagSize], isLast: left == stored.Length);
        }
        catch (VaultFormatException)
        {
            throw VaultException.BackupDamaged();
        }

        _loaded = number;
    }
}
