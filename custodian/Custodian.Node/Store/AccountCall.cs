namespace Custodian.Node.Store;

/// <summary>A call about one account in the writer's queue.</summary>
internal abstract class AccountCall(byte[] row) : WriteCall(row)
{
    /// <summary>Calls the rule, and keeps its decision for <see cref="WriteCall.Complete"/>.</summary>
    internal abstract Change? Decide(Account account);
}

/// <inheritdoc cref="WriteCall"/>
internal sealed class WriteCall<T>(byte[] row, Func<Account, Decision<T>> decide) : AccountCall(row)
    where T : class
{
    // The writer's thread must not run the caller's next steps.
    private readonly TaskCompletionSource<Decision<T>> _outcome = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Decision<T>? _decision;
    private Task? _erasure;

    internal override bool IsAnswered => _outcome.Task.IsCompleted;

    internal override bool SaysDestroyed => _decision is { SaysDestroyed: true };

    /// <summary>
    /// The outcome. The wait can be cancelled while the call is in the queue, and while an erasure waits for readers. A change is durable
    /// by then, and the same call may be sent again.
    /// </summary>
    internal async Task<Decision<T>> WaitAsync(CancellationToken cancellationToken)
    {
        using CancellationTokenRegistration registration = CancelWith(cancellationToken);
        Decision<T> decision = await _outcome.Task.ConfigureAwait(false);
        if (_erasure is { } erasure)
        {
            await erasure.WaitAsync(cancellationToken).ConfigureAwait(false);
        }

        return decision;
    }

    internal override Change? Decide(Account account)
    {
        _decision = decide(account);
        return _decision.Change;
    }

    internal override void Complete(Task? erasure = null)
    {
        _erasure = erasure;
        _outcome.TrySetResult(_decision!);
    }

    internal override void Fail(Exception failure) => _outcome.TrySetException(failure);
}
