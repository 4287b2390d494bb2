namespace Custodian.Server.Data;

/// <summary>The store's log messages. They contain no secrets, shares or account names.</summary>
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

    [LoggerMessage(
        4,
        LogLevel.Warning,
        "the database was restored from a copy: every record of its {Accounts} accounts has at most one attempt until its next Confirm; {Refused} accounts do not authenticate and are refused"
    )]
    internal static partial void Restored(ILogger logger, int accounts, int refused);

    [LoggerMessage(
        8,
        LogLevel.Error,
        "the database is older than it was, or another copy of this node runs: other nodes hold checkpoints of entries that it lacks; every record of its {Accounts} accounts has at most one attempt until its next Confirm"
    )]
    internal static partial void Behind(ILogger logger, int accounts);

    [LoggerMessage(
        7,
        LogLevel.Error,
        "a refused account could not be recorded; 'custodian status' does not show it until it is refused again"
    )]
    internal static partial void NoticeLost(ILogger logger, Exception exception);
}
