using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary>
/// Has the user agree to a consent. At a terminal the user types a word; elsewhere the user repeats the code that stands for the text.
/// There is no option that agrees to whatever comes.
/// </summary>
internal static class ConsentQuestion
{
    /// <summary>The word that agrees.</summary>
    internal const string Word = "share";

    /// <summary>The option that repeats the code.</summary>
    internal const string OptionName = "--agree";

    internal static Option<string> NewOption() =>
        new(OptionName) { Description = "without a terminal: the code of the consent that you have read", HelpName = "CODE" };

    /// <exception cref="CommandFailedException">The user did not agree.</exception>
    internal static async Task AskAsync(
        VaultCommandContext call,
        string text,
        string code,
        string? repeated,
        CancellationToken cancellation
    )
    {
        using Terminal? terminal = call.Reporter.Json || repeated is not null ? null : Terminal.TryOpen(call.Environment.TerminalPath);
        if (terminal is null)
        {
            RequireCode(call.Reporter, text, code, repeated, []);
        }
        else if (await terminal.AskAsync($"{Wording.Printable(text)}\ntype \"{Word}\" to agree: ", cancellation) != Word)
        {
            throw NotAgreed();
        }
    }

    /// <summary>The way to agree without a terminal.</summary>
    /// <param name="text">The consent.</param>
    /// <param name="code">The code that stands for it.</param>
    /// <param name="repeated">The code that the user gave; null if the user has yet to read the consent.</param>
    /// <param name="details">Further facts for a script that has yet to agree.</param>
    /// <exception cref="CommandFailedException">The user did not repeat the code.</exception>
    internal static void RequireCode(
        Reporter reporter,
        string text,
        string code,
        string? repeated,
        ImmutableArray<KeyValuePair<string, JsonNode?>> details
    )
    {
        if (repeated is null)
        {
            throw NeedsCode(reporter, text, code, details);
        }

        if (!string.Equals(code, repeated.Trim(), StringComparison.OrdinalIgnoreCase))
        {
            throw NotAgreed(
                "nothing is shared: the code is that of another consent",
                $"run the command again without {OptionName} to read the consent"
            );
        }
    }

    /// <summary>The person at the terminal did not type the word.</summary>
    internal static CommandFailedException NotAgreed() =>
        NotAgreed("nothing is shared", $"to agree, run the same command again, and type {Word}");

    private static CommandFailedException NotAgreed(string message, string hint) => new(ExitCode.Failed, "not_confirmed", message, hint);

    private static CommandFailedException NeedsCode(
        Reporter reporter,
        string text,
        string code,
        ImmutableArray<KeyValuePair<string, JsonNode?>> details
    )
    {
        if (!reporter.Json)
        {
            reporter.Request(text);
        }

        return new CommandFailedException(
            ExitCode.Failed,
            "consent_needed",
            "nothing is shared yet: there is no terminal to ask on",
            $"read the consent; if you agree, run the same command with {OptionName} {code}"
        )
        {
            Details = [new("consent", (JsonNode)text), new("agree", (JsonNode)code), .. details],
        };
    }
}
