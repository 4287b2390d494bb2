using Custodian.Server.Calls;

namespace Custodian.Node.Calls;

/// <summary>Turns failures of the HSM and the database into refusals. The caller gets a reason, but no text of the exception.</summary>
internal sealed class CustodyFailures(StorageWatch storage, CallMetrics metrics, BoundedCallLog log, ILogger<CustodyFailures> logger)
{
    /// <summary>See <see cref="FailureReading"/>.</summary>
    internal Refusal? Read(Exception failure, string method, CallScope scope)
    {
        switch (failure)
        {
            case HsmException hsm:
                CustodyLog.HsmFailed(log.For(logger, scope), method, hsm.Class, CustodyLog.MessageOf(hsm), scope.RequestId);
                return new Refusal(RefusalReason.HsmUnavailable);
            case StorageException { Fault: StorageFault.Busy }:
                metrics.Overloaded("store");
                return Overload.Refusal;
            case StorageException database:
                Log(database, method, scope);
                return new Refusal(RefusalReason.StorageUnavailable);
            default:
                return null;
        }
    }

    private void Log(StorageException failure, string method, CallScope scope)
    {
        storage.Report(failure);
        if (failure.Fault == StorageFault.Tampered)
        {
            CustodyLog.StorageTampered(log.For(logger, scope), failure, method, scope.RequestId);
        }
        else
        {
            CustodyLog.StorageFailed(log.For(logger, scope), failure, method, failure.Fault, scope.RequestId);
        }
    }
}
