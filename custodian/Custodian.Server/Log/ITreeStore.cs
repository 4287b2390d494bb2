using Custodian.Server.Data;

namespace Custodian.Server.Log;

/// <summary>An entry of a log as its tree needs it.</summary>
/// <param name="Id">Its key: one above its index in the tree.</param>
/// <param name="Bytes">The entry, whose hash is the leaf.</param>
/// <param name="IsOwn">Whether the server wrote it under this key, as far as the store can tell.</param>
/// <param name="IsAuthentic">Whether it also wrote it directly after the entry before it.</param>
/// <param name="Epoch">The epoch that it begins; null if it begins none.</param>
internal readonly record struct TreeEntry(long Id, ReadOnlyMemory<byte> Bytes, bool IsOwn, bool IsAuthentic, long? Epoch);

/// <summary>The part of a store that a log's tree needs, whatever the entries are about.</summary>
internal interface ITreeStore
{
    /// <summary>The key of the newest entry; 0 if there is none.</summary>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    Task<long> ReadNewestEntryAsync(CancellationToken cancellationToken);

    /// <summary>The entries from a key on, in their order.</summary>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    IAsyncEnumerable<TreeEntry> ReadTreeEntriesAsync(long from, CancellationToken cancellationToken);

    /// <summary>The epoch of the log when it had this many entries; 0 before the first.</summary>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    Task<long> ReadEpochAsync(long size, CancellationToken cancellationToken);

    /// <summary>The bytes of the entries from a key on, in their order. They are not checked.</summary>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    Task<List<byte[]>> ReadEntriesAsync(long from, int count, CancellationToken cancellationToken);

    /// <summary>The kept hashes of whole blocks, from the first block on. Ends before one that is missing or not authentic.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<IReadOnlyList<byte[]>> ReadLogBlocksAsync(CancellationToken cancellationToken);

    /// <summary>Keeps a signed checkpoint, and the hashes of blocks that have become whole. A crash leaves both or none.</summary>
    /// <param name="first">The number of the first of these blocks.</param>
    /// <param name="cancellationToken">Gives up waiting for the writer.</param>
    /// <exception cref="StorageException">Nothing was written.</exception>
    Task KeepCheckpointAsync(string checkpoint, long first, IReadOnlyList<byte[]> blocks, CancellationToken cancellationToken);
}
