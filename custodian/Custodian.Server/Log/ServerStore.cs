using Custodian.Server.Data;
using Custodian.Server.Replicas;
using Custodian.Server.Restore;

namespace Custodian.Server.Log;

/// <summary>What every server keeps: a database with a log in it, and the restore that the database may come from.</summary>
internal abstract class ServerStore : IAsyncDisposable
{
    internal abstract Database Database { get; }

    internal abstract LogTable Log { get; }

    internal abstract RestoreSequence Restore { get; }

    internal Membership Membership { get; } = new();

    /// <summary>Null if the database is not shared.</summary>
    internal ReplicaChecks? ReplicaChecks { get; private protected set; }

    public abstract ValueTask DisposeAsync();
}
