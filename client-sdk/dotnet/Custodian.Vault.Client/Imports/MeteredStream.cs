namespace Custodian.Vault.Imports;

/// <summary>A zip on the disk. The runtime reads a zip's whole directory into memory, so this stream limits how much it may read.</summary>
internal sealed class MeteredStream(FileStream file) : Stream
{
    /// <summary>The bytes that may still be read.</summary>
    internal long Allowance { get; set; }

    public override bool CanRead => true;

    public override bool CanSeek => file.CanSeek;

    public override bool CanWrite => false;

    public override long Length => file.Length;

    public override long Position
    {
        get => file.Position;
        set => Seek(value, SeekOrigin.Begin);
    }

    public override int Read(byte[] buffer, int offset, int count)
    {
        int read = file.Read(buffer, offset, count);
        return (Allowance -= read) >= 0
            ? read
            : throw VaultException.OfExport($"the zip's directory has more than {ByteCount.Text(ExportFiles.LongestList)}");
    }

    public override long Seek(long offset, SeekOrigin origin) =>
        origin != SeekOrigin.Begin || (offset >= 0 && offset <= file.Length)
            ? file.Seek(offset, origin)
            : throw new InvalidDataException("the zip points beyond its end");

    public override void Flush() { }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        file.Dispose();
        base.Dispose(disposing);
    }
}
