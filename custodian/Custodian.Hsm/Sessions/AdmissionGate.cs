namespace Custodian.Hsm.Sessions;

/// <summary>
/// Limits how many admissions there are, how many callers wait for one, and for how long. A call that cannot be served in time is refused
/// before anything is decided or charged. It is refused at once if it would wait too long at the present pace. Thread-safe.
/// </summary>
internal sealed class AdmissionGate(HsmOptions options)
{
    private readonly Lock gate = new();
    private readonly QueueWaitEstimate pace = new(options.TimeProvider);

    // Sorted by rank, and within a rank by arrival.
    private readonly List<Waiter> line = [];
    private int admitted;
    private bool closed;

    /// <summary>Waits for an admission. Returns null if the queue is full or too slow, the wait is over, or the gate is closed.</summary>
    public async ValueTask<HsmAdmission?> EnterAsync(object owner, HsmTurn turn, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var waiter = new Waiter(turn);
        Join(waiter);
        if (!waiter.Task.IsCompleted)
        {
            await WaitAsync(waiter, cancellationToken).ConfigureAwait(false);
        }
        if (await waiter.Task.ConfigureAwait(false))
        {
            return new HsmAdmission(owner, GiveBack);
        }
        cancellationToken.ThrowIfCancellationRequested();
        return null;
    }

    /// <summary>Refuses everybody who waits or comes.</summary>
    public void Close()
    {
        lock (gate)
        {
            closed = true;
            line.ForEach(waiter => waiter.SetResult(false));
            line.Clear();
        }
    }

    /// <summary>Admits the caller, refuses it, or puts it into the line. If that is full, its last caller is refused.</summary>
    private void Join(Waiter waiter)
    {
        lock (gate)
        {
            var ahead = line.FindLastIndex(other => other.Turn.Rank <= waiter.Turn.Rank) + 1;
            if (closed || !IsInTime(ahead + 1))
            {
                waiter.SetResult(false);
                return;
            }
            line.Insert(ahead, waiter);
            AdmitNext();
            if (line.Count > options.MaxWaiting)
            {
                Refuse(line[^1]);
            }
        }
    }

    // The first in the queue always waits. Otherwise nobody would wait, and the pace would never be measured again.
    private bool IsInTime(int position) => position == 1 || pace.WaitAt(position) is not { } wait || wait <= options.AdmissionWait;

    private async Task WaitAsync(Waiter waiter, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(options.AdmissionWait, options.TimeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        using var leaving = either.Token.Register(() => Refuse(waiter));
        await waiter.Task.ConfigureAwait(false);
    }

    /// <summary>Does nothing if the caller has been admitted or refused already.</summary>
    private void Refuse(Waiter waiter)
    {
        lock (gate)
        {
            if (line.Remove(waiter))
            {
                waiter.SetResult(false);
            }
        }
    }

    private void GiveBack()
    {
        lock (gate)
        {
            pace.Freed(waited: line.Count > 0);
            admitted--;
            AdmitNext();
        }
    }

    private void AdmitNext()
    {
        while (line is [var next, ..] && admitted < options.MaxAdmitted && (next.Turn.Places == 0 || admitted < next.Turn.Places))
        {
            line.RemoveAt(0);
            admitted++;
            next.SetResult(true);
        }
    }

    /// <summary>A caller in the line. Its result is whether it was admitted.</summary>
    private sealed class Waiter(HsmTurn turn) : TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        internal HsmTurn Turn => turn;
    }
}
