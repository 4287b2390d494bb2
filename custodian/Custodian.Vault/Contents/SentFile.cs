namespace Custodian.Vault.Service.Contents;

/// <summary>A file on its way to the bucket. It tells when the next bytes are taken, so a long PUT differs from one that hangs.</summary>
internal sealed class SentFile(string path, Action moved)
    : FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0, FileOptions.SequentialScan)
{
    /// <summary>In a class that derives from <see cref="FileStream"/>, every kind of read ends here.</summary>
    public override int Read(byte[] buffer, int offset, int count)
    {
        moved();
        return base.Read(buffer, offset, count);
    }

    /// <summary>The bytes were written a moment ago, and are in memory. A change of threads would take longer than the read.</summary>
    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        Task.FromResult(Read(buffer, offset, count));

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) => new(Read(buffer.Span));
}
