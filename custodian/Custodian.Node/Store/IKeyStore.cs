namespace Custodian.Node.Store;

/// <summary>
/// The part of a node's store that handles the HSM's keys: which keys the node may use, which keys its data is under, and how data moves to
/// a newer key.
/// </summary>
internal interface IKeyStore
{
    /// <summary>The node that this store belongs to.</summary>
    NodeId Node { get; }

    /// <summary>Counts the records and the node's secrets by the key versions that they are under.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<KeyUse> ReadKeyUseAsync(CancellationToken cancellationToken);

    /// <summary>The keys that the node makes new data under. Null if the list is missing or does not authenticate.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<KeyList?> ReadKeyListAsync(CancellationToken cancellationToken);

    /// <summary>Changes the list of the node's keys. A crash leaves the former list or the new one.</summary>
    /// <param name="change">Takes the present list, null as in <see cref="ReadKeyListAsync"/>, and returns the new one.</param>
    /// <param name="cancellationToken">Checked before anything is done.</param>
    /// <exception cref="StorageException">The list could not be written.</exception>
    Task ChangeKeyListAsync(Func<KeyList?, KeyList> change, CancellationToken cancellationToken);

    /// <summary>Records that from now on new data is made under the keys in use.</summary>
    /// <exception cref="StorageException">It could not be written.</exception>
    Task NoteKeyUseAsync(KeyInventory keys, CancellationToken cancellationToken);

    /// <summary>Whether the recorded use of a key is in the future, because the clock was ahead and was set back.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<bool> IsKeyUseAheadAsync(CancellationToken cancellationToken);

    /// <summary>Reads a page of the records' sealed parts, in the order of their <see cref="StoredPart.Id"/>.</summary>
    /// <param name="from">The lowest id of the page; <see cref="long.MinValue"/> for the first page.</param>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<List<StoredPart>> ReadPartsAsync(long from, CancellationToken cancellationToken);

    /// <summary>When a record was last resealed, if that was after this time. Unix milliseconds.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<long?> ReadResealedAfterAsync(long ms, CancellationToken cancellationToken);

    /// <summary>As <see cref="IAccountStore.DecidePatientlyAsync"/>, for an account of which only the row's name is known.</summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    Task<Decision<T>> DecidePatientlyAsync<T>(byte[] row, Func<Account, Decision<T>> decide, CancellationToken cancellationToken)
        where T : class;

    /// <summary>The node's own secrets, sealed by the HSM.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<byte[]> ReadSealedSecretsAsync(CancellationToken cancellationToken);

    /// <summary>Replaces the node's sealed secrets if they are still <paramref name="former"/>. Returns whether they were.</summary>
    /// <exception cref="StorageException">Nothing was changed.</exception>
    Task<bool> ReplaceSealedSecretsAsync(byte[] former, byte[] resealed, CancellationToken cancellationToken);

    /// <summary>Erases overwritten data from the database's log. Returns false if a reader still holds the log.</summary>
    /// <exception cref="StorageException">The log cannot be truncated.</exception>
    Task<bool> TruncateLogAsync(CancellationToken cancellationToken);
}
