namespace Custodian.Vault.Transport;

/// <summary>A ciphertext that arrives in parts. It is hashed at the same time, so that nothing reads it only for that.</summary>
internal sealed class ArrivingCiphertext(FileStream file) : IAsyncDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>How much has arrived, in bytes.</summary>
    internal long Length { get; private set; }

    /// <summary>Begins anew.</summary>
    internal void Clear()
    {
        file.SetLength(0);
        _ = _hash.GetHashAndReset();
        Length = 0;
    }

    /// <summary>Keeps a part. Nothing cancels this, because file and hash must have the same bytes if the download goes on.</summary>
    /// <exception cref="TemporaryFileException">The disk is full.</exception>
    internal async Task AppendAsync(ReadOnlyMemory<byte> part)
    {
        try
        {
            Task written = file.WriteAsync(part, CancellationToken.None).AsTask();
            _hash.AppendData(part.Span);
            await written.ConfigureAwait(false);
        }
        catch (IOException error)
        {
            throw TemporaryFileException.Of(Path.GetDirectoryName(file.Name)!, error);
        }

        Length += part.Length;
    }

    /// <summary>The whole ciphertext, from its beginning, if it has the hash that the owner signed.</summary>
    /// <exception cref="VaultException">The vault sent another content.</exception>
    internal Stream Read(ObjectHash expected)
    {
        if (!ObjectHash.TryRead(_hash.GetCurrentHash(), out ObjectHash found) || found != expected)
        {
            throw new VaultException(VaultFailure.Untrustworthy, "the vault sent another content than the one that its owner signed");
        }

        file.Position = 0;
        return file;
    }

    public ValueTask DisposeAsync()
    {
        _hash.Dispose();
        return file.DisposeAsync();
    }
}
