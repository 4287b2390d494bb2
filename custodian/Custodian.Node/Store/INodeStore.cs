using Custodian.Server.Log;

namespace Custodian.Node.Store;

/// <summary>
/// The whole store of one node. Calls use its accounts, the key commands its keys, checkpoints its audit log, and operators the rest.
/// </summary>
internal interface INodeStore : IAccountStore, IKeyStore, IWitnessedStore, IWitnessStore
{
    /// <summary>Counts what the store holds.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<StoreStatus> ReadStatusAsync(CancellationToken cancellationToken);

    /// <summary>Records that the operator accepts the attempts which the restored backup has forgotten.</summary>
    /// <exception cref="StorageException">It could not be written. The node still waits for the acceptance.</exception>
    Task AcceptRestorationAsync(CancellationToken cancellationToken);

    /// <summary>Writes a copy of the store to a new file while the node serves.</summary>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task BackupAsync(string path, CancellationToken cancellationToken);

    /// <summary>Destroys an account whose rows do not authenticate: its key material and its records.</summary>
    /// <param name="opens">Asks the HSM whether a sealed part belongs to the account.</param>
    /// <param name="cancellationToken">Ends the search for its parts.</param>
    /// <exception cref="StorageException">Nothing was changed.</exception>
    Task<Destruction> DestroyTamperedAsync(AccountId account, OpensPart opens, CancellationToken cancellationToken);

    /// <summary>The entries of one account, newest first.</summary>
    /// <param name="accountRow">The name of the account's row, as <see cref="IAccountStore.RowOf"/> gives it.</param>
    /// <param name="before">Only entries with a lower key.</param>
    /// <param name="count">How many at most.</param>
    /// <exception cref="StorageException">The log cannot be read, or an entry is not the node's own.</exception>
    Task<List<(long Id, byte[] Entry)>> ReadHistoryAsync(
        ReadOnlyMemory<byte> accountRow,
        long before,
        int count,
        CancellationToken cancellationToken
    );

    /// <summary>The public half of the node's Ed25519 log key, under the name of its log.</summary>
    NoteKey LogKey { get; }

    /// <summary>Signs the text of a checkpoint with the Ed25519 log key.</summary>
    NoteSignature SignCheckpoint(string text);
}
