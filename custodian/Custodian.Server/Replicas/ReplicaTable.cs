using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>A process that serves a shared database.</summary>
/// <param name="Id">A random name. Each start has another.</param>
/// <param name="Host">The name of its machine.</param>
/// <param name="SeenMs">Its last heartbeat, in Unix milliseconds of the database's clock.</param>
/// <param name="Schema">The newest schema that its program knows.</param>
/// <param name="IsReady">Whether calls could be sent to it then.</param>
/// <param name="Report">See <see cref="Presence.Report"/>. Empty until its program has set one.</param>
internal sealed record Replica(string Id, string Host, long SeenMs, int Schema, bool IsReady, byte[] Report);

/// <summary>The table <c>replicas</c> of a shared database. A replica is live until its row runs out.</summary>
internal static class ReplicaTable
{
    /// <param name="now">The time of the database's clock.</param>
    internal static List<Replica> ReadLive(Sql sql, DateTimeOffset now) =>
        sql.ReadAll(
            "SELECT id, host, seen_ms, known_schema, is_ready, report FROM replicas WHERE until_ms > ?1 ORDER BY host, id",
            found => new Replica(found.Text(0), found.Text(1), found.Number(2), (int)found.Number(3), found.Number(4) != 0, found.Blob(5)),
            now.ToUnixTimeMilliseconds()
        );

    /// <summary>Writes a replica's row, and removes the rows that have run out.</summary>
    internal static void Write(Sql sql, Replica replica, long untilMs)
    {
        sql.Run("DELETE FROM replicas WHERE id = ?1 OR until_ms <= ?2", replica.Id, replica.SeenMs);
        sql.Run(
            "INSERT INTO replicas (id, host, seen_ms, until_ms, known_schema, is_ready, report) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
            replica.Id,
            replica.Host,
            replica.SeenMs,
            untilMs,
            (long)replica.Schema,
            replica.IsReady ? 1L : 0L,
            replica.Report
        );
    }

    internal static void Remove(Sql sql, string id) => sql.Run("DELETE FROM replicas WHERE id = ?1", id);
}
