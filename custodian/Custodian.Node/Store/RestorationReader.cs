using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>
/// Reads which restore a node's database comes from. No MAC covers that row, so whoever can write the file could accept the loss there.
/// Therefore the log's entry that began the epoch says too that an acceptance is awaited, and only a later epoch ends that. Thread-safe.
/// </summary>
internal sealed class RestorationReader(NodeSecrets secrets)
{
    private readonly Lock _lock = new();

    /// <summary>The newest epoch that was seen to await an acceptance. Somebody could remove its entry while the node serves.</summary>
    private long _awaited = -1;

    /// <summary>Null for a database that was never restored.</summary>
    internal Restoration? Read(SqliteConnection connection)
    {
        Restoration? row = RestorationRow.Read(connection);
        AuditEntry? start = LogTables.ReadEpochStart(connection, secrets);
        long epoch = start?.Ms ?? 0;
        lock (_lock)
        {
            _awaited = start is { AwaitsAcceptance: true } ? Math.Max(_awaited, epoch) : _awaited;
            return epoch > _awaited ? row : (row ?? new Restoration(0, 0, 0)) with { AcceptedMs = 0 };
        }
    }
}
