namespace Custodian.Node.Store;

/// <summary>Two checkpoints that a node signed, of one origin and size, with different roots.</summary>
/// <param name="FoundMs">When they were found, in Unix milliseconds.</param>
/// <param name="One">The first signed checkpoint.</param>
/// <param name="Other">The second.</param>
internal sealed record LogFork(NodeId Node, long FoundMs, string One, string Other);

/// <summary>The tables of a node that witnesses other nodes' logs, and has its own witnessed.</summary>
internal static class WitnessTables
{
    private const long MostForksOfNode = 100;

    /// <summary>The checkpoint that is held of a node; null if there is none.</summary>
    internal static string? ReadCheckpoint(Sql sql, NodeId node) =>
        sql.ReadFirst("SELECT note FROM witnessed_logs WHERE node_id = ?1", found => found.Text(0), node.Value);

    internal static void WriteCheckpoint(Sql sql, NodeId node, string checkpoint) =>
        sql.Write(
            "INSERT INTO witnessed_logs (node_id, note) VALUES (?1, ?2) ON CONFLICT (node_id) DO UPDATE SET note = ?2",
            node.Value,
            checkpoint
        );

    /// <summary>Keeps the first evidence of each origin. A node that signs many contradictions must not fill the disk.</summary>
    internal static void AddFork(Sql sql, LogFork fork) =>
        sql.Run(
            """
            INSERT INTO log_forks (origin, node_id, found_ms, one, other) SELECT ?1, ?2, ?3, ?4, ?5
            WHERE (SELECT count(*) FROM log_forks WHERE node_id = ?2) < ?6 ON CONFLICT DO NOTHING
            """,
            fork.One[..fork.One.IndexOf('\n', StringComparison.Ordinal)],
            fork.Node.Value,
            fork.FoundMs,
            fork.One,
            fork.Other,
            MostForksOfNode
        );

    internal static List<LogFork> ReadForks(Sql sql)
    {
        List<LogFork> forks = [];
        sql.ForEach("SELECT node_id, found_ms, one, other FROM log_forks ORDER BY found_ms, origin", found =>
        {
            if (NodeId.TryParse(found.Text(0), out NodeId node))
            {
                forks.Add(new LogFork(node, found.Number(1), found.Text(2), found.Text(3)));
            }
        });
        return forks;
    }

    /// <summary>Records that a peer accepted a checkpoint that only this version of the node's audit key had signed.</summary>
    internal static void WriteAuditKey(Sql sql, NodeId peer, uint version) =>
        sql.Write(
            "INSERT INTO audit_key_peers (node_id, version) VALUES (?1, ?2) ON CONFLICT (node_id) DO UPDATE SET version = ?2",
            peer.Value,
            (long)version
        );

    internal static Dictionary<NodeId, uint> ReadAuditKeys(Sql sql)
    {
        Dictionary<NodeId, uint> versions = [];
        sql.ForEach("SELECT node_id, version FROM audit_key_peers WHERE version BETWEEN 1 AND 4294967295", found =>
        {
            if (NodeId.TryParse(found.Text(0), out NodeId peer))
            {
                versions[peer] = (uint)found.Number(1);
            }
        });
        return versions;
    }
}
