using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Running;

/// <summary>
/// The person or script that runs a command. Scripts that were written for an earlier version must keep working. So where a person is
/// stopped, and no key is known to be destroyed, a script only gets a warning.
/// </summary>
/// <param name="Parsed">The command line.</param>
/// <param name="Environment">Input, output and clock.</param>
/// <param name="Reporter">How the command speaks.</param>
internal sealed record Caller(ParseResult Parsed, CommandEnvironment Environment, Reporter Reporter)
{
    /// <summary>The name of <see cref="SecretStdinOption"/>.</summary>
    internal const string SecretStdinName = "--secret-stdin";

    /// <summary>Whether the call has no terminal, or passes the secret on standard input.</summary>
    internal bool IsScript => PassesSecret || !HasTerminal;

    /// <summary>Whether somebody reads along and can answer a question that the command could do without.</summary>
    internal bool CanBeAsked => Reporter.IsForPerson && !IsScript;

    /// <summary>Whether the command has a <c>--secret-stdin</c>, and it is given.</summary>
    internal bool PassesSecret =>
        Parsed
            .CommandResult.Command.Options.OfType<Option<bool>>()
            .Any(option => option.Name == SecretStdinName && Parsed.GetValue(option));

    private bool HasTerminal => Terminal.IsThere(Environment.TerminalPath);

    /// <summary>The option with which a script passes the secret.</summary>
    internal static Option<bool> SecretStdinOption(string description) => new(SecretStdinName) { Description = description };

    /// <summary>Stops a person, and warns a script.</summary>
    /// <param name="code">The failure's name in <c>--json</c>.</param>
    /// <param name="stopsScripts">Whether a script is stopped too.</param>
    /// <exception cref="CommandFailedException">The command must not go on.</exception>
    internal void Object(string code, string message, string hint, bool stopsScripts = false, int exitCode = ExitCode.Conflict)
    {
        if (stopsScripts || !IsScript)
        {
            throw new CommandFailedException(exitCode, code, $"nothing was changed: {message}", hint);
        }

        Reporter.Warn(message, hint);
    }
}
