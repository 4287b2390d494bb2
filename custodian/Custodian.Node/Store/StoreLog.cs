namespace Custodian.Node.Store;

/// <summary>The log lines of a node's store. They contain no secrets, shares or account names.</summary>
internal static partial class StoreLog
{
    [LoggerMessage(
        4,
        LogLevel.Warning,
        "the database was restored from a copy: every record of its {Accounts} accounts has at most one attempt a day until its next Confirm; {Refused} accounts do not authenticate and are refused"
    )]
    internal static partial void Restored(ILogger logger, int accounts, int refused);

    [LoggerMessage(
        8,
        LogLevel.Error,
        "the database is older than it was, or another copy of this node runs: other nodes hold checkpoints of entries that it lacks; every record of its {Accounts} accounts has at most one attempt a day until its next Confirm"
    )]
    internal static partial void Behind(ILogger logger, int accounts);

    [LoggerMessage(
        7,
        LogLevel.Error,
        "a refused account could not be recorded; 'custodian status' does not show it until it is refused again"
    )]
    internal static partial void NoticeLost(ILogger logger, Exception exception);
}
