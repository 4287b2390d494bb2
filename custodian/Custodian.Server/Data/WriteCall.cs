namespace Custodian.Server.Data;

/// <summary>
/// A call in the writer's queue. It is either taken into a transaction or cancelled, never both. Once it is taken, it is written even if
/// nobody waits for it any more.
/// </summary>
internal abstract class WriteCall(WriteTurn turn, Action<Sql>? expect)
{
    private const int Waiting = 0;
    private const int Taken = 1;
    private const int Cancelled = 2;

    private int _state = Waiting;

    internal WriteTurn Turn => turn;

    /// <summary>Whether the call has an outcome or was cancelled.</summary>
    internal abstract bool IsAnswered { get; }

    /// <summary>What the last run did.</summary>
    internal abstract WriteEffect Effect { get; }

    /// <summary>Takes the call into a transaction. Returns false if it was cancelled before.</summary>
    internal bool TryTake() => Interlocked.CompareExchange(ref _state, Taken, Waiting) != Cancelled;

    /// <summary>Announces the call's first reads.</summary>
    internal void Expect(Sql sql) => expect?.Invoke(sql);

    /// <summary>Writes, and keeps the result for <see cref="Complete"/>.</summary>
    internal abstract void Run(Sql sql);

    /// <summary>Tells the write that its last run is durable.</summary>
    internal abstract void NoteCommit();

    /// <summary>Returns the last result to the caller. It must be durable.</summary>
    /// <param name="erasure">An erasure that the caller also waits for, unless it cancels; null if there is none.</param>
    internal abstract void Complete(Task? erasure);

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

/// <inheritdoc cref="WriteCall"/>
internal sealed class WriteCall<T>(Func<Sql, Written<T>> write, WriteTurn turn, Action<Sql>? expect = null) : WriteCall(turn, expect)
{
    // The writer's thread must not run the caller's next steps.
    private readonly TaskCompletionSource<Task?> _durable = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Written<T> _written;

    internal override bool IsAnswered => _durable.Task.IsCompleted;

    internal override WriteEffect Effect => _written.Effect;

    /// <summary>
    /// The result. The wait can be cancelled while the call is in the queue, and while an erasure waits for readers. A change is durable
    /// by then, and the same call may be sent again.
    /// </summary>
    internal async Task<T> WaitAsync(CancellationToken cancellationToken)
    {
        using CancellationTokenRegistration registration = CancelWith(cancellationToken);
        if (await _durable.Task.ConfigureAwait(false) is { } erasure)
        {
            await erasure.WaitAsync(cancellationToken).ConfigureAwait(false);
        }

        return _written.Result;
    }

    internal override void Run(Sql sql) => _written = write(sql);

    internal override void NoteCommit() => _written.Committed?.Invoke();

    internal override void Complete(Task? erasure) => _durable.TrySetResult(erasure);

    internal override void Fail(Exception failure) => _durable.TrySetException(failure);
}
