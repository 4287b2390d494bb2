using Custodian.Server.Data;

namespace Custodian.Server.Restore;

/// <summary>
/// Runs the <see cref="RestoreSteps"/> on an open database, and tracks whether the operator must still accept the restore. Thread-safe.
/// </summary>
/// <param name="isAwaited">Whether the operator's acceptance was still missing when the database was opened.</param>
/// <param name="forget">
/// Clears the writer's cached state, which describes the database before the restore. Runs on the writer's thread.
/// </param>
/// <param name="limit">
/// Runs after the database is flagged as restored. It restricts the accounts, unless that transaction has done so, and logs the loss.
/// </param>
internal sealed class RestoreSequence(
    Database database,
    RestoreSteps steps,
    bool isAwaited,
    Action forget,
    Func<CancellationToken, Task> limit
)
{
    private readonly AwaitedAcceptance _acceptance = new(isAwaited);

    /// <summary>The epoch of the audit log in which a write batch last found no unaccepted restore.</summary>
    private long? _unmarkedEpoch;

    /// <summary>Whether other replicas share the database, and so can flag it as restored.</summary>
    internal bool IsShared => database.Options.IsShared;

    /// <summary>
    /// Whether the database was restored to an older state, and the operator has not yet accepted the loss. The server then refuses the
    /// calls that the lost changes could affect.
    /// </summary>
    internal bool AwaitsAcceptance => _acceptance.IsAwaited;

    /// <summary>The restore that the database comes from; null if there was none. Also updates <see cref="AwaitsAcceptance"/>.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal Task<Restoration?> ReadAsync(CancellationToken cancellation) =>
        _acceptance.ReadAsync(() => database.ReadAsync(steps.Read, cancellation));

    /// <summary>Comes before a command destroys something. The newer database may need it, or would bring it back.</summary>
    /// <exception cref="OperatorException">The operator has not accepted the loss yet.</exception>
    internal async Task RequireAcceptedAsync(CancellationToken cancellation)
    {
        if (await ReadAsync(cancellation) is { AwaitsAcceptance: true } restoration)
        {
            throw new OperatorException($"nothing was changed, because a newer database may exist: {restoration.Advice}");
        }
    }

    /// <summary>
    /// Checks, inside a write batch, whether another replica has flagged the database as restored. Flagging always begins a new epoch of
    /// the audit log, so the check needs no query while the epoch is unchanged.
    /// </summary>
    /// <param name="epoch">The epoch that the log is in.</param>
    internal void Follow(Sql sql, long epoch)
    {
        if (epoch == _unmarkedEpoch)
        {
            return;
        }

        if (steps.Read(sql) is { AwaitsAcceptance: true })
        {
            _unmarkedEpoch = null;
            _acceptance.NoteMark();
        }
        else
        {
            _unmarkedEpoch = epoch;
        }
    }

    /// <summary>
    /// Flags the database as restored, because the running server has found that it lacks earlier changes. <see cref="AwaitsAcceptance"/>
    /// becomes true at once, before anything is written.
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
