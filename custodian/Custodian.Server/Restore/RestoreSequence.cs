using Custodian.Server.Data;

namespace Custodian.Server.Restore;

/// <summary>Takes the <see cref="RestoreSteps"/> in an open database, and knows whether the server waits for its operator. Thread-safe.</summary>
/// <param name="isAwaited">Whether the database awaited the acceptance when it was opened.</param>
/// <param name="limit">Runs after the mark: limits the accounts that the mark itself did not, and logs the loss.</param>
internal sealed class RestoreSequence(Database database, RestoreSteps steps, bool isAwaited, Func<CancellationToken, Task> limit)
{
    private readonly AwaitedAcceptance _acceptance = new(isAwaited);

    /// <summary>
    /// Whether the database is older than it was, and the operator has not yet accepted what it has forgotten. Then the server refuses the
    /// calls that rely on that.
    /// </summary>
    internal bool AwaitsAcceptance => _acceptance.IsAwaited;

    /// <summary>The restore that the database comes from; null if there was none. Also updates <see cref="AwaitsAcceptance"/>.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal Task<Restoration?> ReadAsync(CancellationToken cancellation) =>
        _acceptance.ReadAsync(() => database.ReadAsync(steps.Read, cancellation));

    /// <summary>
    /// Treats the database as a restored copy, because it is older than it was. <see cref="AwaitsAcceptance"/> is true from the first
    /// moment.
    /// </summary>
    /// <param name="lostEpoch">The newest epoch in which the server has signed entries that this database lacks.</param>
    /// <param name="cancellation">Stops between two steps. The next opening of the database completes them, as after a crash.</param>
    /// <exception cref="StorageException">A step could not be written. <see cref="AwaitsAcceptance"/> stays true; call this
    /// again.</exception>
    internal async Task MarkBehindAsync(long lostEpoch, CancellationToken cancellation)
    {
        _acceptance.BeginMarking();
        await database.WriteAsync(sql => steps.BeginWhileServing(sql, lostEpoch), WriteTurn.AfterLoss, cancellation);
        await limit(cancellation);
        await _acceptance.EndMarkingAsync(() => ReadAsync(cancellation));
    }

    /// <summary>Records that the operator accepts the loss.</summary>
    /// <exception cref="StorageException">It could not be written. The server still waits for the acceptance.</exception>
    internal async Task AcceptAsync(CancellationToken cancellation)
    {
        await database.WriteApartAsync(steps.Accept, CancellationToken.None);
        await ReadAsync(cancellation);
    }
}
