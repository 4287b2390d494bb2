using System.Threading.Channels;
using Custodian.Client.Access;

namespace Custodian.Vault.Unlocking;

/// <summary>Lets the steps of an unlocked account run one after the other. So none of them finds its key zeroed or replaced.</summary>
internal sealed class StepQueue
{
    /// <summary>It has an item while a step runs.</summary>
    private readonly Channel<bool> _taken = Channel.CreateBounded<bool>(1);
    private readonly Queue<Func<Task>> _later = [];
    private bool _isClosed;
    private bool _isFirstTurn = true;

    /// <summary>Runs a step between the present one and the next. If it fails, the next unlocking takes it again.</summary>
    internal void Later(Func<Task> step) => _later.Enqueue(step);

    internal async Task<T> TakeAsync<T>(Func<Task<T>> step, CancellationToken cancellation)
    {
        await _taken.Writer.WriteAsync(true, cancellation).ConfigureAwait(false);
        try
        {
            ObjectDisposedException.ThrowIf(_isClosed, typeof(UnlockedAccount));

            // The first turn belongs to the call that unlocks, and has its tokens.
            if (!Interlocked.Exchange(ref _isFirstTurn, false))
            {
                CallToken.BeginCall();
            }

            return await step().ConfigureAwait(false);
        }
        finally
        {
            _ = EndTurnAsync();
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

    /// <summary>Takes the last turn. It can be repeated.</summary>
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

    private async Task EndTurnAsync()
    {
        while (_later.TryDequeue(out Func<Task>? step))
        {
            await Task.Run(step).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _taken.Reader.TryRead(out _);
    }
}
