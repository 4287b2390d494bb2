using Custodian.Server.Files;
using Custodian.Server.Health;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Turns exceptions into refusals. The caller gets a reason. If an object is malformed, the caller also gets the name of the wrong field.
/// </summary>
internal sealed partial class VaultFailures(
    Readiness readiness,
    CallMetrics metrics,
    BucketMetrics bucket,
    BoundedCallLog log,
    ILogger<VaultFailures> logger
)
{
    /// <summary>See <see cref="FailureReading"/>.</summary>
    internal Refusal? Read(Exception failure, string method, CallScope scope)
    {
        switch (failure)
        {
            case VaultFormatException { IsSignature: true }:
                return new Refusal(RefusalReason.BadSignature);
            case VaultFormatException malformed:
                return new Refusal(RefusalReason.InvalidRequest, malformed.Fault);
            case StorageException { Fault: StorageFault.Busy }:
                metrics.Overloaded("store");
                return Overload.Refusal;
            case StorageException database:
                LogDatabase(log.For(logger, scope), method, database.Fault, database.Message, scope.RequestId);
                MakeUnready(database);
                return new Refusal(RefusalReason.StorageUnavailable);
            case BucketException store:
                bucket.Failed(store);
                LogBucket(log.For(logger, scope), method, store.Message, scope.RequestId);
                return new Refusal(RefusalReason.StorageUnavailable);
            case IOException or UnauthorizedAccessException:
                LogFile(log.For(logger, scope), failure, method, FileFailure.Describe(failure), scope.RequestId);
                return new Refusal(RefusalReason.StorageUnavailable);
            default:
                return null;
        }
    }

    private void MakeUnready(StorageException failure)
    {
        if (failure.Fault is StorageFault.Full or StorageFault.Unavailable)
        {
            // Everybody can read this text, so it does not contain the path.
            readiness.Fails(
                ReadinessPart.Storage,
                failure.Fault == StorageFault.Full ? "the database is full" : "the database takes no writes"
            );
        }
    }

    [LoggerMessage(1, LogLevel.Error, "{Method} refused: the database failed, {Fault}: {Why} [request {RequestId}]")]
    private static partial void LogDatabase(ILogger logger, string method, StorageFault fault, string why, string requestId);

    [LoggerMessage(31, LogLevel.Error, "{Method} refused: {Why} [request {RequestId}]")]
    private static partial void LogBucket(ILogger logger, string method, string why, string requestId);

    [LoggerMessage(2, LogLevel.Error, "{Method} refused: a file of the data folder cannot be read or written: {Why} [request {RequestId}]")]
    private static partial void LogFile(ILogger logger, Exception exception, string method, string why, string requestId);
}
