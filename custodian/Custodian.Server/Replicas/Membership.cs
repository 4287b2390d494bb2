using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>
/// Remembers when this replica's row runs out. A frozen replica may wake up at any place, so each of its write transactions asks whether a
/// command has passed it over. Thread-safe.
/// </summary>
internal sealed class Membership
{
    internal const string PassedOver = "this replica was silent while a command ran, and must be started again";

    /// <summary>A command, and a replica before its first heartbeat, have no row that could run out.</summary>
    private long _untilMs = long.MaxValue;

    /// <summary>Notes a heartbeat that is committed.</summary>
    internal void Extend(long untilMs) => Volatile.Write(ref _untilMs, untilMs);

    /// <summary>Whether commands take this replica for stopped.</summary>
    /// <param name="clock">The database's clock.</param>
    internal bool HasRunOut(TimeProvider clock) => Volatile.Read(ref _untilMs) <= clock.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Announces <see cref="WasPassedOver"/>.</summary>
    internal static void Expect(Sql sql) => LeaseTable.ExpectCommandsUntil(sql);

    /// <inheritdoc cref="ReplicaRules.WasPassedOver"/>
    /// <param name="clock">The database's clock.</param>
    internal bool WasPassedOver(Sql sql, TimeProvider clock)
    {
        long commandsUntilMs = LeaseTable.ReadCommandsUntil(sql);
        return ReplicaRules.WasPassedOver(Volatile.Read(ref _untilMs), commandsUntilMs, clock.GetUtcNow().ToUnixTimeMilliseconds());
    }
}
