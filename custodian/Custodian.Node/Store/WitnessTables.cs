namespace Custodian.Node.Store;

/// <summary>The tables of a node that witnesses other nodes' logs, and has its own witnessed.</summary>
internal static class WitnessTables
{
    private const long MostForksOfNode = 100;

    /// <summary>The checkpoint that is held of a node; null if there is none.</summary>
    internal static string? ReadCheckpoint(SqliteConnection connection, NodeId node) =>
        connection.ReadFirst("SELECT note FROM witnessed_logs WHERE node_id = ?1", found => found.Text(0), node.Value);

    internal static void WriteCheckpoint(SqliteConnection connection, NodeId node, string checkpoint) =>
        connection.Write("INSERT OR REPLACE INTO witnessed_logs (node_id, note) VALUES (?1, ?2)", node.Value, checkpoint);

    /// <summary>A node that signs many contradictions must not fill the disk.</summary>
    internal static void AddFork(SqliteConnection connection, string origin, LogFork fork) =>
        connection.Run(
            """
            INSERT OR IGNORE INTO log_forks (origin, node_id, found_ms, one, other) SELECT ?1, ?2, ?3, ?4, ?5
            WHERE (SELECT count(*) FROM log_forks WHERE node_id = ?2) < ?6
            """,
            origin,
            fork.Node.Value,
            fork.FoundMs,
            fork.One,
            fork.Other,
            MostForksOfNode
        );

    internal static List<LogFork> ReadForks(SqliteConnection connection)
    {
        List<LogFork> forks = [];
        connection.ForEach("SELECT node_id, found_ms, one, other FROM log_forks ORDER BY found_ms, origin", found =>
        {
            if (NodeId.TryParse(found.Text(0), out NodeId node))
            {
                forks.Add(new LogFork(node, found.Number(1), found.Text(2), found.Text(3)));
            }
        });
        return forks;
    }

    internal static void WriteAuditKey(SqliteConnection connection, NodeId peer, uint version) =>
        connection.Write("INSERT OR REPLACE INTO audit_key_peers (node_id, version) VALUES (?1, ?2)", peer.Value, (long)version);

    internal static Dictionary<NodeId, uint> ReadAuditKeys(SqliteConnection connection)
    {
        Dictionary<NodeId, uint> versions = [];
        connection.ForEach("SELECT node_id, version FROM audit_key_peers WHERE version BETWEEN 1 AND 4294967295", found =>
        {
            if (NodeId.TryParse(found.Text(0), out NodeId peer))
            {
                versions[peer] = (uint)found.Number(1);
            }
        });
        return versions;
    }
}
