namespace Custodian.Server.Log;

/// <summary>The log lines about a server's own signed log, and about its witnesses.</summary>
internal static partial class LogLines
{
    [LoggerMessage(60, LogLevel.Error, "the audit log has no new checkpoint: {Why}; the server goes on trying")]
    internal static partial void NotSigned(ILogger logger, string why);

    [LoggerMessage(70, LogLevel.Error, "{File} cannot be used, so the server still uses the last good keys: {Why}")]
    internal static partial void KeysUnusable(ILogger logger, string file, string why);

    [LoggerMessage(74, LogLevel.Warning, "the witness {Witness} has not cosigned the audit log for a minute: {Why}")]
    internal static partial void NotCosigned(ILogger logger, string witness, string why);

    [LoggerMessage(75, LogLevel.Information, "the witness {Witness} cosigns the audit log again")]
    internal static partial void CosignedAgain(ILogger logger, string witness);
}
