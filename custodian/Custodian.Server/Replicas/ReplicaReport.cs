using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>A live replica as the command <c>status</c> prints it.</summary>
/// <param name="Schema">The newest schema that its program knows.</param>
/// <param name="SeenSecondsAgo">The age of its last heartbeat.</param>
internal sealed record ReplicaReport(string Id, string Host, bool IsLeader, bool IsReady, int Schema, long SeenSecondsAgo)
{
    /// <summary>The live replicas. Null if the database is not shared.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static IReadOnlyList<ReplicaReport>? ReadAll(DatabaseOptions options) =>
        options.IsShared ? options.Read(sql => sql.InSnapshot(_ => ReadAll(sql, options.Clock))) : null;

    /// <summary>Writes a line for each replica, and nothing if the database is not shared.</summary>
    internal static void WriteAll(IReadOnlyList<ReplicaReport>? replicas, TextWriter text)
    {
        if (replicas is null)
        {
            return;
        }

        bool lacksLeader = replicas.Count > 0 && !replicas.Any(replica => replica.IsLeader);
        text.WriteLine($"replicas  {replicas.Count} live{(lacksLeader ? ", and none leads" : "")}");
        foreach (ReplicaReport replica in replicas)
        {
            text.WriteLine(
                $"          {replica.Id} on {replica.Host}: {(replica.IsLeader ? "leader, " : "")}{(replica.IsReady ? "ready" : "not ready")}, "
                    + $"knows schema {replica.Schema}, seen {replica.SeenSecondsAgo} s ago"
            );
        }
    }

    private static List<ReplicaReport> ReadAll(Sql sql, TimeProvider clock)
    {
        LeaseRow? lease = LeaseTable.Read(sql, Lease.Leader);
        DateTimeOffset now = clock.GetUtcNow();
        long nowMs = now.ToUnixTimeMilliseconds();
        string? leader = lease?.IsHeldAt(nowMs) == true ? lease.Holder : null;
        return ReplicaTable
            .ReadLive(sql, now)
            .ConvertAll(r => new ReplicaReport(r.Id, r.Host, r.Id == leader, r.IsReady, r.Schema, Math.Max(0, nowMs - r.SeenMs) / 1000));
    }
}
