namespace Custodian.Server.Data;

/// <summary>The database's log lines. They contain no secrets, shares or account names.</summary>
internal static partial class StorageLog
{
    [LoggerMessage(1, LogLevel.Critical, "the database failed at a COMMIT whose outcome is unknown; the store takes no more calls")]
    internal static partial void CommitLost(ILogger logger, Exception exception);

    [LoggerMessage(
        2,
        LogLevel.Warning,
        "destroyed key material stays in the write-ahead log for now: another connection reads from it; the calls that destroyed it wait"
    )]
    internal static partial void ErasureWaits(ILogger logger);

    [LoggerMessage(
        3,
        LogLevel.Error,
        "the write-ahead log could not be truncated, so data that was destroyed may still be in it; the server tries again until that works"
    )]
    internal static partial void ErasureFailed(ILogger logger, Exception exception);

    [LoggerMessage(4, LogLevel.Error, "the outcome of a COMMIT is unknown, so its callers are told to send again: {Why}")]
    internal static partial void CommitUnknown(ILogger logger, string why);
}
