namespace Custodian.Node.Calls;

/// <summary>Log messages of calls that met a failing HSM or database. They have the request id, but no secret and no account.</summary>
internal static partial class CustodyLog
{
    [LoggerMessage(4, LogLevel.Error, "{Method} refused: the HSM failed, {Class}: {Why} [request {RequestId}]")]
    internal static partial void HsmFailed(ILogger logger, string method, HsmErrorClass @class, string why, string requestId);

    [LoggerMessage(5, LogLevel.Error, "{Method} refused: the database failed, {Fault} [request {RequestId}]")]
    internal static partial void StorageFailed(
        ILogger logger,
        StorageException exception,
        string method,
        StorageFault fault,
        string requestId
    );

    [LoggerMessage(
        6,
        LogLevel.Critical,
        "{Method} refused: a row of the account does not authenticate; somebody edited the database or put back a part of a copy [request {RequestId}]"
    )]
    internal static partial void StorageTampered(ILogger logger, StorageException exception, string method, string requestId);

    [LoggerMessage(
        8,
        LogLevel.Error,
        "Evaluate refused: the HSM failed, {Class}: {Why}; the attempt's charge was {Outcome} [request {RequestId}]"
    )]
    internal static partial void Refund(ILogger logger, HsmErrorClass @class, string why, string outcome, string requestId);

    [LoggerMessage(
        9,
        LogLevel.Error,
        "Evaluate refused: the HSM failed, {Class}: {Why}; the attempt's charge could not be refunded [request {RequestId}]"
    )]
    internal static partial void RefundFailed(
        ILogger logger,
        StorageException exception,
        HsmErrorClass @class,
        string why,
        string requestId
    );

    [LoggerMessage(11, LogLevel.Error, "the database failed, {Fault}, and the node is not ready until a test write succeeds: {Why}")]
    internal static partial void StorageUnready(ILogger logger, StorageFault fault, string why);

    /// <summary>The message only. A stack trace for every call would flood the log while the HSM is away.</summary>
    internal static string MessageOf(HsmException failure) => failure.Message.TrimEnd('.');
}
