namespace Custodian.Server.Replicas;

/// <summary>Decides which replica leads, and which may go on. Times are Unix milliseconds of the database's clock. Pure.</summary>
internal static class ReplicaRules
{
    /// <summary>
    /// Whether a replica takes or keeps the leader's lease. An unready one gives way to a ready one: it may lack its HSM or its witnesses,
    /// and then nobody would sign the log.
    /// </summary>
    /// <param name="lease">The leader's lease; null if nobody has led yet.</param>
    /// <param name="others">The other live replicas.</param>
    internal static bool Leads(Replica own, LeaseRow? lease, IEnumerable<Replica> others) =>
        (lease is null || lease.Holder == own.Id || !lease.IsHeldAt(own.SeenMs)) && (own.IsReady || !others.Any(other => other.IsReady));

    /// <summary>
    /// Whether a command may have taken a replica for stopped: the command held a lease after the replica's row had run out. It may have
    /// replaced the database or retired a key since.
    /// </summary>
    /// <param name="liveUntilMs">When the replica's row runs out.</param>
    /// <param name="commandsUntilMs">The latest end of any command's lease.</param>
    internal static bool WasPassedOver(long liveUntilMs, long commandsUntilMs, long nowMs) =>
        liveUntilMs <= nowMs && liveUntilMs < commandsUntilMs;

    /// <summary>The pause between two renewals: short enough that several may fail.</summary>
    internal static TimeSpan RenewalPause(TimeSpan lease) => TimeSpan.FromTicks(Math.Min(lease.Ticks / 5, TimeSpan.TicksPerSecond));
}
