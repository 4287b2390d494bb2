namespace Custodian.Server;

/// <summary>A failure, worded for the operator: what is wrong and what to do. Carries no secret. It ends the command.</summary>
/// <param name="exitCode">One of <see cref="Server.ExitCode"/>.</param>
internal sealed class OperatorException(string message, int exitCode = ExitCode.Failed, Exception? inner = null) : Exception(message, inner)
{
    internal int ExitCode => exitCode;
}
