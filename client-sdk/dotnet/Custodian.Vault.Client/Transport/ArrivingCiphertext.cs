namespace Custodian.Vault.Transport;

/// <summary>A ciphertext that arrives in parts. It is hashed at the same time, so that nothing reads it only for that.</summary>
/// <param name="create">Makes an empty file that disappears when it is closed.</param>
internal sealed class ArrivingCiphertext(Func<FileStream> create) : IDisposable
{
    private readonly FileQueue _files = new(create);
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>How much has arrived, in bytes.</summary>
    internal long Length => _files.Length;

    /// <summary>Begins again.</summary>
    internal void Clear()
    {
        _files.Clear();
        _ = _hash.GetHashAndReset();
    }

    /// <summary>Keeps a part. The write only reaches the system's cache, so a change of threads would cost more than it does.</summary>
    /// <exception cref="TemporaryFileException">The disk is full.</exception>
    internal void Append(ReadOnlySpan<byte> part)
    {
        try
        {
            _files.Write(part);
        }
        catch (IOException error) when (error is not TemporaryFileException)
        {
            throw TemporaryFileException.Of(_files.Folder, error);
        }

        _hash.AppendData(part);
    }

    /// <summary>The whole ciphertext, if it has the hash that the owner signed. It can be read once.</summary>
    /// <exception cref="VaultException">The vault sent another content.</exception>
    internal Stream Read(ObjectHash expected) =>
        ObjectHash.TryRead(_hash.GetCurrentHash(), out ObjectHash found) && found == expected
            ? _files
            : throw VaultException.ContentDamaged("the vault sent another content than the one that its owner signed");

    public void Dispose()
    {
        _hash.Dispose();
        _files.Dispose();
    }
}
