using System.Threading.Channels;
using Custodian.Client.Access;

namespace Custodian.Vault.Unlocking;

/// <summary>
/// Runs the operations of an unlocked account one at a time, so that no operation zeroes or replaces the key while another uses it.
/// </summary>
internal sealed class StepQueue(TokenCache tokens)
{
    /// <summary>An asynchronous lock: the channel holds an item while a step runs.</summary>
    private readonly Channel<bool> _taken = Channel.CreateBounded<bool>(1);
    private readonly Queue<Func<Task>> _later = [];
    private bool _isClosed;
    private bool _isFirstTurn = true;

    /// <summary>
    /// Queues a background step, which runs after the present operation and before the next. Its failure is ignored, because the next
    /// unlocking repeats the step. A step that is already waiting runs only once.
    /// </summary>
    internal void Later(Func<Task> step)
    {
        if (!_later.Contains(step))
        {
            _later.Enqueue(step);
        }
    }

    internal async Task<T> TakeAsync<T>(Func<Task<T>> step, CancellationToken cancellation)
    {
        await _taken.Writer.WriteAsync(true, cancellation).ConfigureAwait(false);

        // Each step is a new call, which asks the app for access tokens again. The first step is part of the unlocking call, and reuses
        // that call's tokens.
        IDisposable call = Interlocked.Exchange(ref _isFirstTurn, false) ? tokens.ContinueCall() : tokens.BeginCall();
        try
        {
            ObjectDisposedException.ThrowIf(_isClosed, typeof(UnlockedAccount));
            return await step().ConfigureAwait(false);
        }
        finally
        {
            _ = EndTurnAsync(call);
        }
    }

    internal Task TakeAsync(Func<Task> step, CancellationToken cancellation) =>
        TakeAsync(
            async () =>
            {
                await step().ConfigureAwait(false);
                return true;
            },
            cancellation
        );

    /// <summary>
    /// Waits for the running steps, runs <paramref name="last"/>, and refuses all later steps. A second call does nothing.
    /// </summary>
    internal async Task CloseAsync(Action last)
    {
        await _taken.Writer.WriteAsync(true).ConfigureAwait(false);
        if (!_isClosed)
        {
            _isClosed = true;
            last();
        }

        _taken.Reader.TryRead(out _);
    }

    private async Task EndTurnAsync(IDisposable call)
    {
        while (_later.TryDequeue(out Func<Task>? step))
        {
            await Task.Run(step).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        call.Dispose();
        _taken.Reader.TryRead(out _);
    }
}
