using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>The last holder of a lease. Times are Unix milliseconds of the database's clock.</summary>
/// <param name="Holder">The id of a replica, or a random name for a command.</param>
/// <param name="UntilMs">When the lease ends or has ended.</param>
internal sealed record LeaseRow(string Holder, long RenewedMs, long UntilMs)
{
    internal bool IsHeldAt(long nowMs) => nowMs < UntilMs;
}

/// <summary>
/// The table <c>leases</c> of a shared database. A row stays after its lease has ended, so a replica can see what happened while it was
/// silent.
/// </summary>
internal static class LeaseTable
{
    private const string NowMs = "floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint";
    private const string Select = "SELECT holder, renewed_ms, until_ms FROM leases WHERE name = ?1";
    private const string LatestOfCommands = "SELECT coalesce(max(until_ms), 0) FROM leases WHERE name <> ?1";

    /// <summary>Null if nobody has ever taken the lease.</summary>
    internal static LeaseRow? Read(Sql sql, string name) =>
        sql.ReadFirst(Select, found => new LeaseRow(found.Text(0), found.Number(1), found.Number(2)), name);

    /// <summary>Whether anybody holds the lease. The statement reads the time itself, so it needs no lock.</summary>
    internal static bool IsHeld(Sql sql, string name) => sql.Finds($"SELECT 1 FROM leases WHERE name = ?1 AND until_ms > {NowMs}", name);

    /// <summary>Announces <see cref="Read"/>.</summary>
    internal static void Expect(Sql sql, string name) => sql.Expect(Select, name);

    /// <summary>The latest end of any command's lease; 0 if no command has taken one.</summary>
    internal static long ReadCommandsUntil(Sql sql) => sql.Number(LatestOfCommands, Lease.Leader);

    /// <summary>Announces <see cref="ReadCommandsUntil"/>.</summary>
    internal static void ExpectCommandsUntil(Sql sql) => sql.Expect(LatestOfCommands, Lease.Leader);

    /// <summary>Gives a lease to a holder. The same transaction must have found that no other holds it.</summary>
    internal static void Write(Sql sql, string name, LeaseRow lease) =>
        sql.Run(
            """
            INSERT INTO leases (name, holder, renewed_ms, until_ms) VALUES (?1, ?2, ?3, ?4)
            ON CONFLICT (name) DO UPDATE SET holder = ?2, renewed_ms = ?3, until_ms = ?4
            """,
            name,
            lease.Holder,
            lease.RenewedMs,
            lease.UntilMs
        );

    /// <summary>Ends a lease, unless the holder has lost it.</summary>
    internal static void End(Sql sql, string name, string holder, long nowMs) =>
        sql.Run("UPDATE leases SET until_ms = ?3 WHERE name = ?1 AND holder = ?2 AND until_ms > ?3", name, holder, nowMs);

    /// <summary>
    /// Lets a lease end this long from now. Returns false if the holder has lost it. The statement reads the time itself, so it needs no
    /// lock.
    /// </summary>
    internal static bool TryRenew(Sql sql, string name, string holder, TimeSpan fromNow) =>
        sql.TryWrite(
            $"UPDATE leases SET renewed_ms = {NowMs}, until_ms = {NowMs} + ?3 WHERE name = ?1 AND holder = ?2 AND until_ms > {NowMs}",
            name,
            holder,
            (long)fromNow.TotalMilliseconds
        );
}
