namespace Custodian.Cli.Secrets;

/// <summary>
/// Asks whether a secret that began with the byte-order mark of a text editor, and was wrong without it, may be tried with it. Some
/// records were enrolled with the mark. Where nobody can be asked, the attempts that are left decide.
/// </summary>
internal sealed class ByteOrderMarkQuestion(CommandEnvironment environment, Reporter reporter)
{
    private const string Yes = "yes";

    /// <summary>Whether to try it.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal async ValueTask<bool> AskAsync(WrongSecretException wrong, CancellationToken cancellation)
    {
        if (wrong.AttemptsLeft == 0)
        {
            return false;
        }

        bool agreed = Terminal.TryOpen(environment.TerminalPath) is { } terminal
            ? await AskAsync(terminal, wrong, cancellation)
            : wrong.AllowsSecondReading;
        if (agreed)
        {
            reporter.Warn(
                "the secret was wrong, and is tried once more with the invisible byte-order mark at its start",
                "if this works, your secret has a character that nobody can type: run custody change-secret, and type the new secret"
            );
        }

        return agreed;
    }

    private async Task<bool> AskAsync(Terminal terminal, WrongSecretException wrong, CancellationToken cancellation)
    {
        using (terminal)
        {
            string answer = await terminal.AskAsync(
                $"""
                wrong secret: {Wording.AttemptsLeft(wrong.AttemptsLeft, wrong.AttemptsLater)}
                your secret began with an invisible character, a byte-order mark, which was left out
                an earlier version of custody may have enrolled the key with it; trying that costs another attempt{Waiting(wrong)}
                type "{Yes}" to try it: 
                """,
                cancellation
            );
            return answer == Yes;
        }
    }

    private string Waiting(WrongSecretException wrong) =>
        wrong.Delay is { } wait && wait > TimeSpan.Zero ? $", which can be made {Wording.When(wait, environment.Time.GetUtcNow())}" : "";
}
