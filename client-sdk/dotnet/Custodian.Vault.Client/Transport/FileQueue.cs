namespace Custodian.Vault.Transport;

/// <summary>
/// Bytes in a row of temporary files. All are written first, and then they are read once. Each file is closed as soon as it is read. So
/// a plaintext takes the place of its ciphertext, on the disk and in the system's cache.
/// </summary>
internal sealed class FileQueue : Stream
{
    private readonly Func<FileStream> _create;
    private readonly long _leastFileBytes;
    private readonly Queue<FileStream> _files = new();
    private FileStream _last;
    private long _length;
    private long _readOfFirst;

    /// <summary>Makes the first file.</summary>
    /// <param name="create">Makes an empty file that disappears when it is closed.</param>
    /// <param name="leastFileBytes">A file takes so many bytes, or an eighth of all if that is more. So 10 GiB need about 50 files.</param>
    internal FileQueue(Func<FileStream> create, long leastFileBytes = 8 << 20)
    {
        (_create, _leastFileBytes) = (create, leastFileBytes);
        _files.Enqueue(_last = create());
    }

    /// <summary>The folder of the files, for messages.</summary>
    internal string Folder => Path.GetDirectoryName(_last.Name)!;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    /// <summary>How many bytes were written.</summary>
    public override long Length => _length;

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Forgets all that was written. Only before the first read.</summary>
    internal void Clear()
    {
        while (_files.Count > 1)
        {
            _files.Dequeue().Dispose();
        }

        // When a file was cut to no bytes, ext4 writes it to the disk as it is closed. A new file is spared that.
        if (_last.Position > 0)
        {
            _last.SetLength(0);
        }

        _length = 0;
    }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        if (_last.Position >= Math.Max(_leastFileBytes, _length / 8))
        {
            _files.Enqueue(_last = _create());
        }

        _last.Write(buffer);
        _length += buffer.Length;
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (_files.TryPeek(out FileStream? first))
        {
            if (_readOfFirst < first.Position)
            {
                int read = await RandomAccess
                    .ReadAsync(first.SafeFileHandle, buffer, _readOfFirst, cancellationToken)
                    .ConfigureAwait(false);
                _readOfFirst += read;
                return read;
            }

            _readOfFirst = 0;
            await _files.Dequeue().DisposeAsync().ConfigureAwait(false);
        }

        return 0;
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        while (disposing && _files.TryDequeue(out FileStream? file))
        {
            file.Dispose();
        }

        base.Dispose(disposing);
    }
}
