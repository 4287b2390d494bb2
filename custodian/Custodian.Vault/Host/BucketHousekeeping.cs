using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Host;

/// <summary>
/// Deletes the objects that the database has given up, once no backup names them. Nothing else deletes a content in the bucket. Only the
/// leader does this, and only while the database is known to be as new as it was.
/// </summary>
/// <remarks>
/// An object first gets a row in <see cref="UnreferencedObjectTable"/>. When its time is over, a write finds that it is still unnamed. Then
/// the object is deleted, and last that row. After a crash at any step, the next run repeats the step. A second leader does the same to the
/// same objects.
/// </remarks>
internal sealed partial class BucketHousekeeping(
    VaultStore store,
    BucketContents bucket,
    Leadership leadership,
    OwnLog log,
    BucketMetrics metrics,
    TimeProvider time,
    ILogger<BucketHousekeeping> logger
) : BackgroundLoop(logger)
{
    private const int ListedAtOnce = 1000;
    private const int DeletionsAtOnce = 8;

    private static readonly TimeSpan Glance = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ListInterval = TimeSpan.FromDays(1);

    private readonly SteadyClock _clock = new(time);
    private long? _listed;

    private bool Leads => leadership.IsLeader && log.IsWhole;

    /// <summary>A date that is wrong only at the database would make every object due.</summary>
    private bool MayWork => Leads && !_clock.DiffersFromMachine;

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Begins the time of the objects whose rows were deleted, and deletes the objects whose time is over.</summary>
    internal async Task TidyAsync(CancellationToken stop = default)
    {
        while (MayWork && await store.Database.ReadAsync(UnreferencedObjectTable.HasRemovals, stop))
        {
            await store.Database.WriteAsync(TakeRemovals, WriteTurn.Patient, stop);
        }

        // The stored date is some minutes old.
        long trustedMs = await store.Database.ReadAsync(sql => TrustedDateRow.Read(sql, store.Identity).Ms, stop) + TrustedDate.ToleranceMs;
        long sinceMs = Math.Min(NowMs, trustedMs) - (long)bucket.Settings.KeepDeleted.TotalMilliseconds;
        while (MayWork && await store.Database.ReadAsync(sql => UnreferencedObjectTable.ReadDue(sql, sinceMs).Count > 0, stop))
        {
            await BucketClaim.RequireAsync(bucket, store.Identity, stop);
            await DeleteSomeAsync(sinceMs, stop);
        }
    }

    /// <summary>
    /// Lists the bucket, and warns of the objects that no table has. They are never deleted: this database may be a restored copy, and the
    /// one that it was copied from may name them.
    /// </summary>
    /// <returns>How many there are.</returns>
    internal async Task<long> FindStraysAsync(CancellationToken stop = default)
    {
        await BucketClaim.RequireAsync(bucket, store.Identity, stop);
        long count = 0;
        await foreach (string[] files in bucket.ListAsync(stop).Chunk(ListedAtOnce))
        {
            count += await store.Database.ReadAsync(sql => UnreferencedObjectTable.CountStrays(sql, files), stop);
        }

        _listed = time.GetTimestamp();
        if (count > 0)
        {
            LogStrays(Logger, count, bucket.Place);
        }

        return count;
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await Task.Delay(Glance, time, stop);
        if (!Leads)
        {
            return;
        }

        try
        {
            await WorkAsync(stop);
        }
        catch (Exception failure) when (failure is StorageException or BucketException)
        {
            if (failure is BucketException atBucket)
            {
                metrics.Failed(atBucket);
            }

            LogFailed(Logger, failure.Message);
        }

        await Task.Delay(Interval, time, stop);
    }

    private async Task WorkAsync(CancellationToken stop)
    {
        if (_clock.DiffersFromMachine)
        {
            LogFailed(Logger, "the dates of PostgreSQL and of this machine differ by more than an hour");
            return;
        }

        await TidyAsync(stop);
        if (_listed is not { } listed || time.GetElapsedTime(listed) >= ListInterval)
        {
            await FindStraysAsync(stop);
        }
    }

    /// <summary>The objects are chosen in a write: a read may show a state that a failover would lose.</summary>
    /// <remarks>Any write may be the first on a new connection, to an older database. So it asks again whether it may work.</remarks>
    private async Task DeleteSomeAsync(long sinceMs, CancellationToken stop)
    {
        List<DueObject> due = await store.Database.WriteAsync(sql => MayWork ? UnreferencedObjectTable.ReadDue(sql, sinceMs) : [], stop);
        await Parallel.ForEachAsync(
            due.Where(each => !each.IsNamed && ContentFolder.IsName(each.File)),
            new ParallelOptions { MaxDegreeOfParallelism = DeletionsAtOnce, CancellationToken = stop },
            async (each, end) => await bucket.DeleteAsync(each.File, end)
        );
        await store.Database.WriteAsync(
            sql => (MayWork ? due : []).ForEach(each => UnreferencedObjectTable.Forget(sql, each.File, sinceMs)),
            WriteTurn.Patient,
            stop
        );
    }

    private void TakeRemovals(Sql sql)
    {
        if (MayWork)
        {
            UnreferencedObjectTable.TakeRemovals(sql, NowMs);
        }
    }

    [LoggerMessage(32, LogLevel.Warning, "the database does not name {Objects} objects in {Place}; the vault never deletes them")]
    private static partial void LogStrays(ILogger logger, long objects, string place);

    [LoggerMessage(33, LogLevel.Warning, "old objects could not be deleted: {Why}; the vault tries again in a minute")]
    private static partial void LogFailed(ILogger logger, string why);
}
