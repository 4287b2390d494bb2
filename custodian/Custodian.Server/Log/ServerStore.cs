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

    /// <summary>The ways for which this store keeps notices. A runtime sets them before the first write.</summary>
    internal NoticeWays NoticeWays { get; set; } = NoticeWays.None;

    /// <summary>Null if the database is not shared.</summary>
    internal ReplicaChecks? ReplicaChecks { get; private protected set; }

    /// <summary>The name of a person in all their accounts: 32 bytes that only this server can derive.</summary>
    internal abstract byte[] NameOf(Caller caller);

    /// <summary>Protects bytes that name a person, before they go into a table. Only the same context opens them.</summary>
    internal virtual byte[] Seal(byte[] plain, byte[] context) => plain;

    /// <summary>Undoes <see cref="Seal"/>. Null if somebody has changed the bytes.</summary>
    internal virtual byte[]? Open(byte[] stored, byte[] context) => stored;

    public abstract ValueTask DisposeAsync();
}
