namespace Custodian.Server.Data;

/// <summary>
/// The time of a shared database, so that all replicas agree whatever their own clocks say. Each write transaction sets it once it has the
/// lock, and the machine's steady timer carries it on. Timers and timestamps are the machine's own. Thread-safe.
/// </summary>
/// <remarks>A reading is old when it arrives, so this clock is never ahead of the database. Therefore no transaction sees a time before one
/// that an earlier transaction stored.</remarks>
internal sealed class DatabaseClock : TimeProvider
{
    private Reading? _last;

    /// <summary>The machine's own time until the first connection.</summary>
    public override DateTimeOffset GetUtcNow() =>
        Volatile.Read(ref _last) is { } last ? last.Time + GetElapsedTime(last.ArrivedAt) : base.GetUtcNow();

    /// <summary>Takes a time that was read under the lock.</summary>
    internal void Set(long microseconds) => Volatile.Write(ref _last, ReadingOf(microseconds));

    /// <summary>Takes a time that was read without the lock, unless there is one already.</summary>
    internal void SetFirst(long microseconds) => Interlocked.CompareExchange(ref _last, ReadingOf(microseconds), null);

    private Reading ReadingOf(long microseconds) =>
        new(DateTimeOffset.UnixEpoch.AddTicks(microseconds * TimeSpan.TicksPerMicrosecond), GetTimestamp());

    private sealed record Reading(DateTimeOffset Time, long ArrivedAt);
}
