using Custodian.Server.Data;
using Custodian.Server.Restore;

namespace Custodian.Server.Log;

/// <summary>
/// The part of a store that every server needs: for its start and stop, for its signed log, and to follow what witnesses say of that log
/// (docs/spec/audit-log.md). Both a node's and a vault's store have it.
/// </summary>
internal interface IWitnessedStore : ITreeStore
{
    /// <summary>
    /// Completes if a commit failed and its outcome is unknown. From then on the store takes no writes, and the server must stop. At its
    /// next start it continues with the data on the disk.
    /// </summary>
    Task<StorageException> Failed { get; }

    /// <summary>Tests whether the store accepts writes, and writes nothing.</summary>
    /// <exception cref="StorageException">It accepts no writes.</exception>
    Task ProbeAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Whether the database is older than it was, and the operator has not yet accepted what it has forgotten. Then the server refuses the
    /// calls that rely on that.
    /// </summary>
    bool AwaitsAcceptance { get; }

    /// <summary>
    /// Treats the database as a restored copy, because it is older than it was: begins a new epoch of the log, and waits for the operator.
    /// <see cref="AwaitsAcceptance"/> is true from the first moment.
    /// </summary>
    /// <param name="lostEpoch">The newest epoch in which the server has signed entries that this database lacks.</param>
    /// <param name="cancellationToken">Stops between two steps. The next opening of the database completes them.</param>
    /// <exception cref="StorageException">A step could not be written. <see cref="AwaitsAcceptance"/> stays true; call this
    /// again.</exception>
    Task MarkBehindAsync(long lostEpoch, CancellationToken cancellationToken);

    /// <summary>
    /// The restore that the database comes from; null if there was none. Also updates <see cref="AwaitsAcceptance"/>.
    /// </summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<Restoration?> ReadRestorationAsync(CancellationToken cancellationToken);

    /// <summary>The newest signed checkpoint; null if there is none.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<string?> ReadCheckpointAsync(CancellationToken cancellationToken);

    /// <summary>Keeps the newest checkpoint that a majority of the peers cosigned.</summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    Task KeepSafeCheckpointAsync(string checkpoint, CancellationToken cancellationToken);

    /// <summary>That checkpoint; null if there is none.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    Task<string?> ReadSafeCheckpointAsync(CancellationToken cancellationToken);
}
