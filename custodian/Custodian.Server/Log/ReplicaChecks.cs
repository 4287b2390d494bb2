using Custodian.Server.Data;
using Custodian.Server.Replicas;

namespace Custodian.Server.Log;

/// <summary>
/// The checks of each batch on a shared database. Between two batches of this replica, the database may have been put back, another replica
/// may have marked it, and a command may have taken this replica for stopped. Only the writer's thread may use it, except for
/// <see cref="FindLostEpoch"/>.
/// </summary>
/// <param name="forget">Makes the program forget what else it knows of the database that was there before.</param>
internal sealed class ReplicaChecks(ServerStore store, Action forget)
{
    /// <summary>Where the log ended at this replica's last commit. A failover keeps that, so a log without it was put back.</summary>
    private volatile LastCommit? _last;

    /// <summary>The epoch that the running batch has found; null if it did not look.</summary>
    private long? _epoch;

    /// <param name="changedTables">See <see cref="WriteChecks"/>.</param>
    /// <param name="expect">Announces the program's own reads of each batch.</param>
    internal WriteChecks With(Action<Sql> changedTables, Action<Sql>? expect = null) =>
        new(changedTables, Check) { Expect = Expect + expect, BeforeCommit = ReadEnd };

    /// <summary>The epoch of this replica's last commit if the log lacks that commit, else null.</summary>
    /// <param name="sql">A connection whose transaction has read nothing yet. An earlier snapshot could lack the commit.</param>
    internal long? FindLostEpoch(Sql sql) => _last is { } last && Lacks(sql, last, store.Log.ReadEpoch(sql)) ? last.Epoch : null;

    /// <summary>Lets the writer go on from an older database.</summary>
    internal void Forget()
    {
        (_last, _epoch) = (null, null);
        forget();
    }

    private void Expect(Sql sql)
    {
        Membership.Expect(sql);
        store.Log.ExpectEpoch(sql);
        if (_last is { } last)
        {
            store.Log.ExpectContains(sql, last.End);
        }
    }

    private void Check(Sql sql)
    {
        if (store.Membership.WasPassedOver(sql, store.Database.Options.Clock))
        {
            throw new StorageException(StorageFault.Unavailable, Membership.PassedOver);
        }

        long epoch = store.Log.ReadEpoch(sql);
        if (_last is { } last && Lacks(sql, last, epoch))
        {
            if (epoch <= last.Epoch)
            {
                throw new StorageException(StorageFault.Tampered, "the end of the audit log was cut off or put back while the server ran");
            }

            // Another replica has noticed the loss, and has marked the database.
            Forget();
        }

        store.Restore.Follow(sql, epoch);
        _epoch = epoch;
    }

    /// <summary>A log in an earlier epoch has lost the entry that began the later one, even if it has all others.</summary>
    private bool Lacks(Sql sql, LastCommit last, long epoch) => epoch < last.Epoch || !store.Log.Contains(sql, last.End);

    /// <summary>This query travels with the batch's writes.</summary>
    private Action? ReadEnd(Sql sql) =>
        _epoch is { } epoch && store.Log.ReadEnd(sql) is { } end ? () => _last = new LastCommit(end, epoch) : null;

    private sealed record LastCommit(LogEnd End, long Epoch);
}
