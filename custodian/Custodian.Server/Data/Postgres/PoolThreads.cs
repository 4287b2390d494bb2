namespace Custodian.Server.Data.Postgres;

/// <summary>
/// Npgsql sends a batch on a thread of the pool, also for a caller that blocks. If readers block all threads of the pool, nothing is sent
/// until the pool adds one. On a busy machine that takes seconds, and the server ends a transaction that is idle for so long.
/// </summary>
internal static class PoolThreads
{
    /// <summary>The heartbeat, a lease, a test write and a write apart. Each has a connection of its own.</summary>
    private const int OtherConnections = 4;

    /// <summary>Lets the pool keep a thread for each processor while all connections wait.</summary>
    internal static void Reserve(int readers)
    {
        ThreadPool.GetMinThreads(out int workers, out int completionPorts);
        ThreadPool.SetMinThreads(Math.Max(workers, Environment.ProcessorCount + readers + OtherConnections), completionPorts);
    }
}
