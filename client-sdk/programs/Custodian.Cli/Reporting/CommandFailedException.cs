namespace Custodian.Cli.Reporting;

/// <summary>Ends a command. It has the message for the person, the code for scripts, and the exit status.</summary>
/// <param name="exitCode">One of <see cref="ExitCode"/>.</param>
/// <param name="code">The failure's name in <c>--json</c>, such as <c>wrong_secret</c>.</param>
/// <param name="message">The failure, in lower case and without a full stop.</param>
/// <param name="hint">The next step for the person, in the same form; null if there is none.</param>
internal sealed class CommandFailedException(int exitCode, string code, string message, string? hint = null) : Exception(message)
{
    /// <summary>The exit status.</summary>
    internal int ExitCode => exitCode;

    /// <summary>The failure's name in <c>--json</c>.</summary>
    internal string Code => code;

    /// <summary>The next step for the person, or null.</summary>
    internal string? Hint => hint;

    /// <summary>Each node's name, the name of its condition, and why in words; empty when no node was asked.</summary>
    internal ImmutableArray<NodeLine> Nodes { get; init; } = [];

    /// <summary>Further members of the <c>--json</c> object, such as <c>attempts_left</c>.</summary>
    internal ImmutableArray<KeyValuePair<string, JsonNode?>> Details { get; init; } = [];

    /// <summary>The command line, the set file or an input cannot be used.</summary>
    internal static CommandFailedException Usage(string message, string? hint = null) =>
        new(Reporting.ExitCode.Usage, "usage", message, hint);

    /// <summary>A file cannot be read. If the file or one that it names is too large, the error's own message says which.</summary>
    internal static CommandFailedException Unreadable(string path, Exception error, string? hint = null) =>
        Usage(error is TooLargeException ? error.Message : $"cannot read {path}: {Wording.OfFile(error)}", hint);
}
