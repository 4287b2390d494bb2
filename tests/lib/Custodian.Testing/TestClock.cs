using Microsoft.Extensions.Time.Testing;

namespace Custodian.Testing;

/// <summary>
/// A clock that moves only when a test advances it. It also shows the timers that are waiting, so that a test can first wait until the
/// tested code has set its timer.
/// </summary>
internal sealed class TestClock(DateTimeOffset start) : FakeTimeProvider(start)
{
    private readonly Lock _gate = new();
    private readonly HashSet<Timer> _timers = [];
    private TaskCompletionSource _set = NewSignal();

    /// <summary>Starts at the present time, so that new certificates are valid.</summary>
    internal TestClock()
        : this(System.GetUtcNow()) { }

    /// <summary>How far the date is ahead of the clock. A machine's date can be changed; timestamps and timers do not follow.</summary>
    internal TimeSpan DateAhead { get; set; }

    /// <summary>The remaining times of all timers that are set.</summary>
    internal IReadOnlyList<TimeSpan> Waits
    {
        get
        {
            long now = GetTimestamp();
            lock (_gate)
            {
                return [.. _timers.Where(t => t.Due > now).Select(t => TimeSpan.FromTicks(t.Due - now))];
            }
        }
    }

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + DateAhead;

    public override long GetTimestamp() => base.GetUtcNow().Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        Timer timer = new(this, base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Waits until there are this many matching timers. Returns their remaining times.</summary>
    internal async Task<IReadOnlyList<TimeSpan>> WaitsAsync(Func<TimeSpan, bool> wanted, int count = 1)
    {
        while (true)
        {
            Task set = Volatile.Read(ref _set).Task;
            TimeSpan[] found = [.. Waits.Where(wanted)];
            if (found.Length >= count)
            {
                return found;
            }

            await set.WaitAsync(Patience.Limit, System);
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private void Note(Timer timer, bool isSet)
    {
        lock (_gate)
        {
            _ = isSet ? _timers.Add(timer) : _timers.Remove(timer);
        }

        Interlocked.Exchange(ref _set, NewSignal()).SetResult();
    }

    private sealed class Timer(TestClock clock, ITimer timer) : ITimer
    {
        internal long Due { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            // The timer must be complete before it is announced, because the test may then advance the clock at once.
            bool isChanged = timer.Change(dueTime, period);
            Due = clock.GetTimestamp() + dueTime.Ticks;
            clock.Note(this, isSet: isChanged && dueTime != Timeout.InfiniteTimeSpan);
            return isChanged;
        }

        public void Dispose()
        {
            timer.Dispose();
            clock.Note(this, isSet: false);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
