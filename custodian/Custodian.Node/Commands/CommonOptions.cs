using Custodian.Server.Files;

namespace Custodian.Node.Commands;

/// <summary>The options that every command of a node has, and its messages for failures.</summary>
internal sealed class CommonOptions() : ServerOptions<NodeConfiguration>("node.json", "hsm:sessions=8", ["hsm"], NodeConfiguration.Read)
{
    /// <summary>The error message for a failure. It contains no secret. Null for an unexpected exception.</summary>
    internal static string? Explain(Exception failure, NodeConfiguration configuration) =>
        failure switch
        {
            HsmException hsm => HsmAdvice.For(hsm, configuration.Hsm),
            OperatorException or StorageException => failure.Message,
            IOException or UnauthorizedAccessException => FileFailure.Describe(failure),
            _ => null,
        };

    protected override (string Message, int ExitCode)? Read(Exception failure, NodeConfiguration configuration) =>
        Explain(failure, configuration) is { } why
            ? (why, failure is HsmException { Class: HsmErrorClass.Pin } ? ExitCode.PinRefused : ExitCode.Failed)
            : null;
}
