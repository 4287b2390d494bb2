using Custodian.Server.Health;

namespace Custodian.Node.Calls;

/// <summary>
/// Makes the node unready when the database accepts no writes: it is full, read-only or locked by another process. A successful test write
/// makes the node ready again. Thread-safe.
/// </summary>
internal sealed class StorageWatch(Readiness readiness, ILogger<StorageWatch> logger)
{
    /// <summary>Reports a call's failure. One that concerns a single account does not make the node unready.</summary>
    internal void Report(StorageException failure)
    {
        if (
            failure.Fault is not (StorageFault.Full or StorageFault.Unavailable)
            || readiness.Current.Faults.ContainsKey(ReadinessPart.Storage)
        )
        {
            return;
        }

        // Everybody can read this text, so it does not contain the path. The log does.
        readiness.Fails(
            ReadinessPart.Storage,
            failure.Fault == StorageFault.Full ? "the database is full" : "the database takes no writes"
        );
        CustodyLog.StorageUnready(logger, failure.Fault, failure.Message);
    }
}
