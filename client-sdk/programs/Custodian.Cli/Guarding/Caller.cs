using Custodian.Cli.Secrets;

namespace Custodian.Cli.Guarding;

/// <summary>
/// The person or script that runs a command. This is the one place that asks about an <see cref="Objection"/>, or refuses. Both get the
/// same decision: a question that cannot be asked counts as a no.
/// </summary>
/// <param name="Parsed">The command line.</param>
/// <param name="Environment">Input, output and clock.</param>
/// <param name="Reporter">How the command speaks.</param>
internal sealed record Caller(ParseResult Parsed, CommandEnvironment Environment, Reporter Reporter)
{
    /// <summary>The name of <see cref="SecretStdinOption"/>.</summary>
    internal const string SecretStdinName = "--secret-stdin";

    private const string Consent = "anyway";

    /// <summary>Whether somebody reads along at a terminal, and can answer a question.</summary>
    internal bool CanBeAsked => Reporter.IsForPerson && !PassesSecret && HasTerminal;

    /// <summary>Whether the command can get the secret, from standard input or at a terminal.</summary>
    internal bool CanGiveSecret => PassesSecret || HasTerminal;

    internal bool PassesSecret => Has(SecretStdinName);

    private bool HasTerminal => Terminal.IsThere(Environment.TerminalPath);

    /// <summary>The option with which a script passes the secret.</summary>
    internal static Option<bool> SecretStdinOption(string description) => new(SecretStdinName) { Description = description };

    /// <summary>The waiver of all objections that have no option of their own. Every command has it.</summary>
    internal static Option<string[]> AllowOption()
    {
        Option<string[]> allow = new(Objection.AllowName)
        {
            Description = "accept the risk that a refusal has named; repeat it for several. See docs/reference/refusals.md",
            HelpName = "OBJECTION",
            Arity = ArgumentArity.OneOrMore,
            Recursive = true,
        };
        allow.Validators.Add(result =>
        {
            foreach (
                string name in result.Tokens.Select(token => token.Value).Where(name => !Objections.All.Any(each => Allows(name, each.Row)))
            )
            {
                result.AddError(
                    $"{Objection.AllowName} does not take '{name}': if the objection has a waiver, the refusal's hint ends with it"
                );
            }
        });
        return allow;
    }

    /// <summary>Whether the command has this switch, and it is given.</summary>
    internal bool Has(string name) =>
        Parsed.CommandResult.Command.Options.OfType<Option<bool>>().Any(option => option.Name == name && Parsed.GetValue(option));

    /// <summary>Refuses unless the command line waives each objection. It is for objections that no answer can waive.</summary>
    /// <exception cref="CommandFailedException">The command must not go on.</exception>
    internal void Object(params IEnumerable<Objection> found)
    {
        if (Standing(found) is [var first, .. var others])
        {
            Array.ForEach(others, other => Reporter.Warn(other.Message, other.Hint));
            throw first.Refusal(others);
        }
    }

    /// <summary>Refuses unless each objection is waived, by the command line or by a person's answer.</summary>
    /// <returns>Whether a person was asked.</returns>
    /// <exception cref="CommandFailedException">The command must not go on.</exception>
    internal async Task<bool> ObjectAsync(IEnumerable<Objection> found, CancellationToken cancellation)
    {
        Objection[] standing = Standing(found);
        bool isAsked = standing.Length > 0 && standing.All(each => each.IsAsked) && CanBeAsked;
        if (!isAsked || !await AgreesAsync(standing, cancellation))
        {
            Object(standing);
        }

        return isAsked;
    }

    private static bool Allows(string typed, Objection objection) =>
        string.Equals(objection.Waiver, $"{Objection.AllowName} {typed.Trim().Replace('-', '_')}", StringComparison.OrdinalIgnoreCase);

    private Objection[] Standing(IEnumerable<Objection> found) => [.. found.Where(each => !IsWaived(each))];

    private bool IsWaived(Objection objection) =>
        objection.Waiver is { } waiver
        && (Has(waiver) || Parsed.GetValue<string[]>(Objection.AllowName)?.Any(name => Allows(name, objection)) == true);

    private async Task<bool> AgreesAsync(Objection[] objections, CancellationToken cancellation)
    {
        using Terminal terminal = Terminal.Open(Environment.TerminalPath, "run it in a terminal");
        string risks = string.Concat(objections.Select(each => $"{each.Message}\n{each.SafeWay}\n"));
        string answer = await terminal.AskAsync($"{risks}press Enter to stop, or type \"{Consent}\" to go on: ", cancellation);
        return string.Equals(answer, Consent, StringComparison.OrdinalIgnoreCase);
    }
}
