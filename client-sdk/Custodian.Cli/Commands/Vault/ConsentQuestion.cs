using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Vault;

/// <summary>
/// Has the user agree to a consent. At a terminal the user types a word; elsewhere the user repeats the code that stands for the text.
/// There is no option that agrees to whatever comes.
/// </summary>
internal static class ConsentQuestion
{
    private const string Word = "share";

    /// <exception cref="CommandFailedException">The user did not agree.</exception>
    internal static async Task AskAsync(VaultCommandContext call, Proposal proposal, string? code, CancellationToken cancellation)
    {
        if (code is not null)
        {
            RequireCode(proposal, code);
            return;
        }

        using Terminal? terminal = call.Reporter.Json ? null : Terminal.TryOpen(call.Environment.TerminalPath);
        if (terminal is null)
        {
            throw NeedsCode(call.Reporter, proposal);
        }

        string answer = await terminal.AskAsync($"{Wording.Printable(proposal.Text)}\ntype \"{Word}\" to agree: ", cancellation);
        if (answer != Word)
        {
            throw NotAgreed("nothing is shared", $"to agree, run the same command again, and type {Word}");
        }
    }

    private static void RequireCode(Proposal proposal, string code)
    {
        if (!string.Equals(proposal.Code, code.Trim(), StringComparison.OrdinalIgnoreCase))
        {
            throw NotAgreed(
                "nothing is shared: the code is that of another consent",
                "run the command again without --agree to read the consent"
            );
        }
    }

    private static CommandFailedException NotAgreed(string message, string hint) => new(ExitCode.Failed, "not_confirmed", message, hint);

    private static CommandFailedException NeedsCode(Reporter reporter, Proposal proposal)
    {
        if (!reporter.Json)
        {
            reporter.Request(proposal.Text);
        }

        return new CommandFailedException(
            ExitCode.Failed,
            "consent_needed",
            "nothing is shared yet: there is no terminal to ask on",
            $"read the consent; if you agree, run the same command with --agree {proposal.Code}"
        )
        {
            Details = [new("consent", (JsonNode)proposal.Text), new("agree", (JsonNode)proposal.Code)],
        };
    }
}
