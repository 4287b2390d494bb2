using System.Diagnostics;

namespace Custodian.Server.Replicas;

/// <summary>
/// Says whether this process does the work that only one replica should do. A leader may be frozen right after it has asked, so the work
/// must do no harm if two do it at once. Thread-safe.
/// </summary>
internal sealed class Leadership
{
    /// <summary>A timestamp of the system's clock.</summary>
    private long _until;

    /// <summary>For a server that shares its database with no other. It always leads.</summary>
    internal static Leadership Sole { get; } = new() { _until = long.MaxValue };

    internal bool IsLeader => Stopwatch.GetTimestamp() < Volatile.Read(ref _until);

    /// <param name="since">A timestamp of the system's clock from before the lease was written. So this ends before the lease does.</param>
    internal void Hold(long since, TimeSpan lease) => Volatile.Write(ref _until, since + (long)(lease.TotalSeconds * Stopwatch.Frequency));

    internal void GiveUp() => Volatile.Write(ref _until, 0);
}
