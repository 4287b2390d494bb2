namespace Custodian.Cli.Secrets;

/// <summary>Has a person type a word before something is changed that nobody can undo.</summary>
internal static class TypedConfirmation
{
    private const string AddYes = "add --yes to confirm it";

    /// <summary>For a command that calls servers before its question, so that a script without <c>--yes</c> fails at once.</summary>
    internal static void RequireTerminal(CommandEnvironment environment) => Terminal.Open(environment.TerminalPath, AddYes).Dispose();

    /// <summary>For a command with <c>--yes</c>.</summary>
    /// <exception cref="CommandFailedException">The person typed something else, or cannot be asked.</exception>
    internal static Task RequireAsync(CommandEnvironment environment, string what, string word, CancellationToken cancellation) =>
        RequireAsync(environment, what, word, AddYes, cancellation);

    /// <param name="environment">Where the person is asked.</param>
    /// <param name="what">The effect of the command, as the person reads it.</param>
    /// <param name="instead">The hint in the error message if there is no terminal.</param>
    /// <exception cref="CommandFailedException">The person typed something else, or cannot be asked.</exception>
    internal static async Task RequireAsync(
        CommandEnvironment environment,
        string what,
        string word,
        string instead,
        CancellationToken cancellation
    )
    {
        using Terminal terminal = Terminal.Open(environment.TerminalPath, instead);
        if (await terminal.AskAsync($"{what}\ntype \"{word}\" to go on: ", cancellation) != word)
        {
            throw new CommandFailedException(
                ExitCode.Failed,
                "not_confirmed",
                word == "delete" ? "nothing was deleted" : "nothing was changed",
                "to go on, run the same command again, and type the word that it asks for"
            );
        }
    }
}
