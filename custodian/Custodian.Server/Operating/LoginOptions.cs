using System.CommandLine;

namespace Custodian.Server.Operating;

/// <summary>The options that name a user by issuer and subject. A server finds an account by these, and keeps no list of them.</summary>
internal sealed class LoginOptions(bool required)
{
    /// <summary>The advice if a server has nothing of the user.</summary>
    internal const string CheckNames = "check that --issuer and --subject are exactly those of the user's tokens";

    private readonly Option<string?> _issuer = new("--issuer") { Description = "the 'iss' of the user's tokens", Required = required };
    private readonly Option<string?> _subject = new("--subject") { Description = "the 'sub' of the user's tokens", Required = required };

    internal IEnumerable<Option> All => [_issuer, _subject];

    internal bool AreGiven(ParseResult parsed) => parsed.GetValue(_issuer) is not null || parsed.GetValue(_subject) is not null;

    /// <summary>Null unless both are given.</summary>
    internal Caller? Read(ParseResult parsed) =>
        parsed.GetValue(_issuer) is { Length: > 0 } issuer && parsed.GetValue(_subject) is { Length: > 0 } subject
            ? new Caller(issuer, subject)
            : null;
}
