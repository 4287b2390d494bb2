namespace Custodian.Cli.Files;

/// <summary>Reads a stream, and has it checked at its end. If the check throws, the reader never sees the end and keeps nothing.</summary>
/// <param name="data">The stream. The caller disposes it.</param>
/// <param name="check">Gets the number of bytes that were read.</param>
internal sealed class CheckedStream(Stream data, Action<long> check) : Stream
{
    private long _read;
    private bool _isChecked;

    public override bool CanRead => true;

    public override bool CanSeek => data.CanSeek;

    public override bool CanWrite => false;

    public override long Length => data.Length;

    public override long Position
    {
        get => data.Position;
        set => data.Position = value;
    }

    public override int Read(byte[] buffer, int offset, int count) => Count(data.Read(buffer, offset, count), count);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Count(await data.ReadAsync(buffer, cancellationToken), buffer.Length);

    public override long Seek(long offset, SeekOrigin origin) => data.Seek(offset, origin);

    public override void Flush() { }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    private int Count(int read, int wanted)
    {
        _read += read;
        if (read == 0 && wanted > 0 && !_isChecked)
        {
            check(_read);
            _isChecked = true;
        }

        return read;
    }
}
