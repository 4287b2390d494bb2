namespace Custodian.Node.Host;

/// <summary>The log messages of a node's host. They contain no secrets, tokens, shares or account names.</summary>
internal static partial class ServerLog
{
    [LoggerMessage(
        2,
        LogLevel.Error,
        "the HSM failed its test ({ErrorClass}, {Function}, code {ReturnValue}): {Why}; the node is not ready until it passes"
    )]
    internal static partial void HsmLost(ILogger logger, HsmErrorClass errorClass, string function, ulong returnValue, string why);

    [LoggerMessage(3, LogLevel.Information, "the HSM passes its test again; the node is ready")]
    internal static partial void HsmBack(ILogger logger);

    [LoggerMessage(5, LogLevel.Error, "the HSM did not answer its test within {Limit}; the node is not ready until it passes")]
    internal static partial void HsmSilent(ILogger logger, TimeSpan limit);

    [LoggerMessage(6, LogLevel.Error, "the HSM's test failed in an unforeseen way; the node is not ready until it passes")]
    internal static partial void ProbeFailed(ILogger logger, Exception error);

    [LoggerMessage(7, LogLevel.Critical, "the HSM does not come back by itself; the node stops so that its supervisor starts it anew")]
    internal static partial void HsmGivenUp(ILogger logger);

    [LoggerMessage(8, LogLevel.Error, "the HSM did not finish within {Limit} of the stop; the node ends without logging out of it")]
    internal static partial void HsmLeft(ILogger logger, TimeSpan limit);

    [LoggerMessage(
        10,
        LogLevel.Warning,
        "the HSM refused the PIN, and that cannot be noted in {Folder}; stop the supervisor, or each start uses up a try of the PIN"
    )]
    internal static partial void RefusedPinForgotten(ILogger logger, string folder, Exception error);

    [LoggerMessage(
        12,
        LogLevel.Warning,
        "the HSM takes the PIN, but {File} cannot be deleted; delete it, or the next start may refuse the PIN"
    )]
    internal static partial void RefusedPinStays(ILogger logger, string file, Exception error);
}
