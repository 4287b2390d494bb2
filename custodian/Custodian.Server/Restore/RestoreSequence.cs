using Custodian.Server.Data;

namespace Custodian.Server.Restore;

/// <summary>Takes the <see cref="RestoreSteps"/> in an open database, and knows whether the server waits for its operator. Thread-safe.</summary>
/// <param name="isAwaited">Whether the database awaited the acceptance when it was opened.</param>
/// <param name="forget">Makes the writer forget what it wrote to the database that was there before. Runs on the writer's thread.</param>
/// <param name="limit">Runs after the mark: limits the accounts that the mark itself did not, and logs the loss.</param>
internal sealed class RestoreSequence(
    Database database,
    RestoreSteps steps,
    bool isAwaited,
    Action forget,
    Func<CancellationToken, Task> limit
)
{
    private readonly AwaitedAcceptance _acceptance = new(isAwaited);

    /// <summary>The epoch in which a batch last found no mark.</summary>
    private long? _unmarkedEpoch;

    /// <summary>Whether other replicas can mark the database.</summary>
    internal bool IsShared => database.Options.IsShared;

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
    /// Looks in a batch of the writer whether another replica has marked the database. Each mark begins an epoch, so this reads nothing
    /// while the epoch stays the same.
    /// </summary>
    /// <param name="epoch">The epoch that the log is in.</param>
    internal void Follow(Sql sql, long epoch)
    {
        if (epoch == _unmarkedEpoch)
        {
            return;
        }

        _unmarkedEpoch = steps.Read(sql) is { AwaitsAcceptance: true } ? null : epoch;
        if (_unmarkedEpoch is null)
        {
            _acceptance.NoteMark();
        }
    }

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
        await database.WriteAsync(Mark, WriteTurn.AfterLoss, cancellation);
        await limit(cancellation);
        await _acceptance.EndMarkingAsync(() => ReadAsync(cancellation));

        void Mark(Sql sql)
        {
            forget();
            steps.BeginWhileServing(sql, lostEpoch);
        }
    }

    /// <summary>Records that the operator accepts the loss.</summary>
    /// <exception cref="StorageException">It could not be written. The server still waits for the acceptance.</exception>
    internal async Task AcceptAsync(CancellationToken cancellation)
    {
        await database.WriteApartAsync(steps.Accept, CancellationToken.None);
        await ReadAsync(cancellation);
    }
}
