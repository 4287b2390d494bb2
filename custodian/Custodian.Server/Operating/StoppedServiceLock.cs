using Custodian.Server.Data;
using Custodian.Server.Files;
using Custodian.Server.Replicas;

namespace Custodian.Server.Operating;

/// <summary>
/// Keeps a stopped service from starting: locks its data folder and, if replicas share its database, takes the lease there.
/// </summary>
internal sealed class StoppedServiceLock(DataLock folder, Lease? lease) : IAsyncDisposable
{
    /// <summary>Commands such as <c>status</c> end soon.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <exception cref="OperatorException">The service is running, or another command is at work.</exception>
    /// <exception cref="StorageException">The shared database cannot be reached.</exception>
    internal static async Task<StoppedServiceLock> TakeAsync(DatabaseOptions database, CancellationToken cancellation)
    {
        Lease? lease =
            database.IsShared && database.Exists() ? await Lease.TryTakeAsync(database, Lease.Alone) ?? throw InUse(database) : null;
        try
        {
            string data = Path.GetDirectoryName(database.Path)!;
            DurableFile.MakeFolder(data);
            DataLock folder = await DataLock.TryTakeAloneAsync(data, Patience, cancellation)
                ?? throw new OperatorException(
                    $"another process uses {data}; stop the server, or wait for the other command; nothing was changed"
                );
            return new StoppedServiceLock(folder, lease);
        }
        catch
        {
            await (lease?.DisposeAsync() ?? ValueTask.CompletedTask);
            throw;
        }
    }

    /// <exception cref="OperatorException">The lease has run out, so a replica may have started.</exception>
    internal void Require()
    {
        if (lease is { Lost.IsCancellationRequested: true })
        {
            throw new OperatorException("the command lost its lock while the database was away, and stopped; run it again");
        }
    }

    public ValueTask DisposeAsync()
    {
        folder.Dispose();
        return lease?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    private static OperatorException InUse(DatabaseOptions database)
    {
        List<Replica> live = database.Read(sql => ReplicaTable.ReadLive(sql, database.Clock.GetUtcNow()));
        string who =
            live.Count == 0
                ? $"another command is at work on {database.Name}; wait for its end"
                : $"replicas serve {database.Name} on {string.Join(", ", live.Select(replica => replica.Host).Distinct())}; stop all of them";
        return new OperatorException(
            $"{who}; a process that was killed counts for {PostgresSettings.Section}:lease_ms; nothing was changed"
        );
    }
}
