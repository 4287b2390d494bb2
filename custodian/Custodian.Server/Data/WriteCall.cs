namespace Custodian.Server.Data;

/// <summary>
/// A call in the writer's queue. It is either taken into a transaction or cancelled, never both. Once it is taken, its decision is written
/// even if nobody waits for it any more.
/// </summary>
internal abstract class WriteCall(byte[] row)
{
    private const int Waiting = 0;
    private const int Taken = 1;
    private const int Cancelled = 2;

    private int _state = Waiting;

    /// <summary>The name of the account's row.</summary>
    internal byte[] Row { get; } = row;

    /// <summary>Whether the call has an outcome or was cancelled.</summary>
    internal abstract bool IsAnswered { get; }

    /// <summary>Whether the last decision tells the caller that a record is destroyed.</summary>
    internal abstract bool SaysDestroyed { get; }

    /// <summary>Takes the call into a transaction. Returns false if it was cancelled before.</summary>
    internal bool TryTake() => Interlocked.CompareExchange(ref _state, Taken, Waiting) != Cancelled;

    /// <summary>Returns the last decision to the caller. It must be durable.</summary>
    /// <param name="erasure">An erasure that the caller also waits for, unless it cancels; null if there is none.</param>
    internal abstract void Complete(Task? erasure = null);

    /// <summary>Returns a failure to the caller. Nothing of the call was written.</summary>
    internal abstract void Fail(Exception failure);

    /// <summary>Cancels the call with the token if it is still in the queue then.</summary>
    protected CancellationTokenRegistration CancelWith(CancellationToken cancellationToken) =>
        cancellationToken.UnsafeRegister((call, token) => ((WriteCall)call!).Cancel(token), this);

    private void Cancel(CancellationToken token)
    {
        if (Interlocked.CompareExchange(ref _state, Cancelled, Waiting) == Waiting)
        {
            Fail(new OperationCanceledException(token));
        }
    }
}

/// <summary>A write that is about no account, in the same transaction as the calls around it.</summary>
internal sealed class TableWrite(Action<SqliteConnection> write) : WriteCall([])
{
    /// <summary>
    /// Whether this write accepts that the database was put back to an older state while the node ran. No other write follows such a log.
    /// </summary>
    internal bool FollowsOlderLog { get; init; }

    private readonly TaskCompletionSource _written = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when it is durable. The wait can be cancelled while the write is in the queue.</summary>
    internal async Task WaitAsync(CancellationToken cancellationToken)
    {
        using CancellationTokenRegistration registration = CancelWith(cancellationToken);
        await _written.Task.ConfigureAwait(false);
    }

    internal override bool IsAnswered => _written.Task.IsCompleted;

    internal override bool SaysDestroyed => false;

    internal void Run(SqliteConnection connection) => write(connection);

    internal override void Complete(Task? erasure = null) => _written.TrySetResult();

    internal override void Fail(Exception failure) => _written.TrySetException(failure);
}
