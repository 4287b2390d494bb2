namespace Custodian.Node.Commands;

/// <summary>
/// The options that name an account by its issuer and subject. The node cannot list accounts by name, because it does not store names.
/// </summary>
internal sealed class AccountOptions(bool required)
{
    private readonly Option<string?> _set = new("--set")
    {
        Description =
            "the set_id; with .again-1 to .again-9 what the user enrolled after starting over; with .sheet-1 to .sheet-9 a recovery sheet",
        Required = required,
    };
    private readonly Option<string?> _issuer = new("--issuer") { Description = "the 'iss' of the user's tokens", Required = required };
    private readonly Option<string?> _subject = new("--subject") { Description = "the 'sub' of the user's tokens", Required = required };

    internal IEnumerable<Option> All => [_set, _issuer, _subject];

    internal bool AreGiven(ParseResult parsed) =>
        parsed.GetValue(_set) is not null || parsed.GetValue(_issuer) is not null || parsed.GetValue(_subject) is not null;

    /// <exception cref="OperatorException">The options do not name an account of this node.</exception>
    internal AccountName Read(ParseResult parsed, NodeConfiguration configuration)
    {
        if (!SetId.TryParse(parsed.GetValue(_set), out SetId set) || !set.IsServedWith(configuration.Sets))
        {
            throw new OperatorException(
                $"--set must be one that this node serves: {string.Join(", ", configuration.Sets)}",
                ExitCode.Usage
            );
        }

        return parsed.GetValue(_issuer) is { Length: > 0 } issuer && parsed.GetValue(_subject) is { Length: > 0 } subject
            ? new AccountName(set, issuer, subject)
            : throw new OperatorException("give --set, --issuer and --subject together", ExitCode.Usage);
    }
}
