namespace Custodian.Client.Tests.Cli;

/// <summary>Most tests choose short secrets, such as "secret", which <c>custody</c> refuses unless they are allowed.</summary>
internal static class ShortSecrets
{
    /// <summary>Adds the waiver to a command that sets a secret, unless the test has said something about it.</summary>
    internal static string[] Allowed(string[] command) =>
        command is ["enroll" or "change-secret" or "start-over" or "stolen", ..]
        && !command.Any(word => word.StartsWith("--allow-weak-secret", StringComparison.Ordinal))
            ? [.. command, "--allow-weak-secret"]
            : command;
}
