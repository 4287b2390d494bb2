namespace Custodian.Hsm.Sessions;

/// <summary>
/// Measures how fast places come free while callers wait for them. It has no answer until enough places came free in a row, and starts
/// again when nobody waits.
/// </summary>
/// <remarks>
/// The time since the last place came free counts. So a silent HSM is seen as slow at once, and many places that come free together do not
/// make it look fast for long. Thread-safe.
/// </remarks>
internal sealed class QueueWaitEstimate(TimeProvider time)
{
    private const int Window = 64;
    private const int Enough = 16;

    private readonly Lock gate = new();
    private readonly Queue<long> freed = new(Window + 1);

    /// <summary>Notes that a place came free.</summary>
    /// <param name="waited">Whether somebody waits for it.</param>
    public void Freed(bool waited)
    {
        lock (gate)
        {
            if (!waited)
            {
                freed.Clear();
                return;
            }
            freed.Enqueue(time.GetTimestamp());
            if (freed.Count > Window)
            {
                freed.Dequeue();
            }
        }
    }

    /// <summary>How long the line's next newcomer would wait; null while that is unknown.</summary>
    /// <param name="position">Where in the line, from 1.</param>
    public TimeSpan? WaitAt(int position)
    {
        lock (gate)
        {
            return freed.Count < Enough ? null : time.GetElapsedTime(freed.Peek()) / (freed.Count - 1) * position;
        }
    }
}
