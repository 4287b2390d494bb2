namespace Custodian.Platform.Connecting;

/// <summary>
/// Ends a call that has stalled. Each byte that moves earns a millisecond, and a call can save up no more than the allowed silence. So a
/// transfer of 1 kB a second may take hours, while a trickle ends almost as soon as a silence. Thread-safe.
/// </summary>
internal sealed class StallGuard : IDisposable
{
    /// <summary>Shorter writes earn nothing, because new calls would otherwise keep each other waiting on a dead connection.</summary>
    private const int LongWrite = 8 * 1024;

    /// <summary>Sent bytes wait unseen in the system's buffers, so they can save up this many times the silence.</summary>
    private const int SilencesToDrain = 3;

    private readonly Lock _gate = new();
    private readonly TimeSpan _silence;
    private readonly TimeProvider _time;
    private readonly long _began;
    private readonly CancellationTokenSource _end = new();
    private readonly CancellationTokenRegistration _caller;
    private readonly ITimer _timer;
    private Traffic? _traffic;
    private TimeSpan _deadline;
    private long _budget;
    private long _spent;
    private bool _hasLookedUp;

    internal StallGuard(TimeSpan silence, TimeProvider time, CancellationToken cancellation)
    {
        (_silence, _deadline, _time, _began) = (silence, silence, time, time.GetTimestamp());
        _caller = cancellation.Register(_end.Cancel);

        // The timer could fire before it is assigned.
        lock (_gate)
        {
            _timer = time.CreateTimer(_ => Check(), null, silence, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Cancelled by the caller or by the stall.</summary>
    internal CancellationToken Token => _end.Token;

    internal bool HasStalled { get; private set; }

    /// <summary>How much of the allowed silence is used up.</summary>
    internal TimeSpan Lag => _silence - (_deadline - Elapsed);

    private TimeSpan Elapsed => _time.GetElapsedTime(_began);

    /// <summary>
    /// Leaves out the time of one lookup, and counts all bytes of the connection, because a call can wait behind others on a slow line.
    /// </summary>
    /// <param name="budget">How many bytes count beyond the call's own messages. A server could send padding for ever.</param>
    internal void Watch(Traffic traffic, long budget)
    {
        (_traffic, _budget) = (traffic, budget);
        traffic.Received += NoteReceived;
        traffic.Sent += NoteSent;
        traffic.LookedUp += NoteLookedUp;
    }

    /// <summary>Notes that so many bytes of the call's own messages have moved.</summary>
    internal void Moved(long bytes)
    {
        // The connection has moved these bytes too, with their framing.
        Interlocked.Add(ref _spent, -2 * bytes);
        Extend(TimeSpan.FromMilliseconds(bytes), _silence);
    }

    /// <summary>Allows a longer silence once.</summary>
    internal void Allow(TimeSpan wait) => Extend(wait, _silence + wait);

    /// <summary>Leaves the token's source alone, because the timer may be cancelling it. The source holds no resource.</summary>
    public void Dispose()
    {
        _traffic?.Received -= NoteReceived;
        _traffic?.Sent -= NoteSent;
        _traffic?.LookedUp -= NoteLookedUp;
        _timer.Dispose();
        _caller.Dispose();
    }

    private void NoteReceived(int bytes) => Spend(bytes, _silence);

    private void NoteSent(int bytes) => Spend(bytes < LongWrite ? 0 : bytes, SilencesToDrain * _silence);

    private void NoteLookedUp()
    {
        lock (_gate)
        {
            Extend(_hasLookedUp ? TimeSpan.Zero : Elapsed, _silence);
            _hasLookedUp = true;
        }
    }

    private void Spend(int bytes, TimeSpan mostSaved) =>
        Extend(TimeSpan.FromMilliseconds(Interlocked.Add(ref _spent, bytes) <= _budget ? bytes : 0), mostSaved);

    private void Extend(TimeSpan earned, TimeSpan mostSaved)
    {
        lock (_gate)
        {
            TimeSpan room = Elapsed + mostSaved - _deadline;
            _deadline += TimeSpan.FromTicks(Math.Clamp(room.Ticks, 0, earned.Ticks));
        }
    }

    private void Check()
    {
        lock (_gate)
        {
            TimeSpan left = !_hasLookedUp && _traffic?.IsLookingUp == true ? _silence : _deadline - Elapsed;
            if (left > TimeSpan.Zero)
            {
                _timer.Change(left, Timeout.InfiniteTimeSpan);
                return;
            }
        }

        HasStalled = !_end.IsCancellationRequested;
        _end.Cancel();
    }
}
