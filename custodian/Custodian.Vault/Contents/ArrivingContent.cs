using System.Security.Cryptography;

namespace Custodian.Vault.Service.Contents;

/// <summary>The file of an upload, while one call appends to it.</summary>
/// <remarks>
/// If one call brings all bytes, they are hashed as they arrive. Otherwise the file is read once, when it is whole. So an upload in many
/// pieces costs no more than one in two.
/// </remarks>
internal sealed class ArrivingContent : IAsyncDisposable
{
    private readonly Stream _file;
    private readonly IncrementalHash? _digest;
    private readonly bool _willBeSynced;

    /// <param name="file">Has the bytes of earlier calls. It is disposed with this object.</param>
    /// <param name="willBeSynced">False if the file only waits for a bucket. Then the disk may never have to write it.</param>
    internal ArrivingContent(Stream file, bool willBeSynced = false)
    {
        (_file, _willBeSynced) = (file, willBeSynced);
        _digest = file.Seek(0, SeekOrigin.End) == 0 ? IncrementalHash.CreateHash(HashAlgorithmName.SHA256) : null;
    }

    /// <summary>How many bytes have arrived.</summary>
    internal long Length => _file.Position;

    internal async Task AppendAsync(ReadOnlyMemory<byte> data)
    {
        Task written = _file.WriteAsync(data, CancellationToken.None).AsTask();
        _digest?.AppendData(data.Span);
        await written;
        if (_willBeSynced && _file is FileStream onDisk)
        {
            EarlyWriteback.Appended(onDisk, data.Length);
        }
    }

    /// <summary>Checks the hash of all bytes. If it is wrong, empties the file.</summary>
    /// <remarks>After a power failure, a file can have its full length and still lack the data at its end.</remarks>
    internal async Task<bool> CheckAsync(ObjectHash hash, CancellationToken end)
    {
        byte[] found = _digest?.GetCurrentHash() ?? await HashFileAsync(end);
        bool isRight = found.AsSpan().SequenceEqual(hash.ToArray());
        if (!isRight)
        {
            _file.SetLength(0);
        }

        return isRight;
    }

    public ValueTask DisposeAsync()
    {
        _digest?.Dispose();
        return _file.DisposeAsync();
    }

    private async Task<byte[]> HashFileAsync(CancellationToken end)
    {
        const int BufferBytes = 256 * 1024;
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        byte[] buffer = new byte[BufferBytes];
        _file.Position = 0;
        for (int read; (read = await _file.ReadAsync(buffer, end)) > 0; )
        {
            digest.AppendData(buffer, 0, read);
        }

        return digest.GetCurrentHash();
    }
}
