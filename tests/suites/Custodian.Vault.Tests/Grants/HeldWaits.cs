using System.Collections.Concurrent;

namespace Custodian.Vault.Tests.Grants;

/// <summary>The system's clock, except that the longest wait of a Received ends only when the test says so.</summary>
internal sealed class HeldWaits : TimeProvider
{
    private readonly ConcurrentQueue<Action> _ends = new();

    /// <summary>Waits until so many calls have begun to wait.</summary>
    internal Task BegunAsync(int calls) => Eventually.HoldsAsync(() => _ends.Count >= calls);

    /// <summary>Lets the time of all waits be over.</summary>
    internal void End()
    {
        while (_ends.TryDequeue(out Action? end))
        {
            end();
        }
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (dueTime != ReceivedCursor.LongestWait)
        {
            return System.CreateTimer(callback, state, dueTime, period);
        }

        _ends.Enqueue(() => callback(state));
        return System.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
    }
}
