using System.Diagnostics.CodeAnalysis;

namespace Custodian.Cli.Tokens;

/// <summary>Wraps the tokens from the command line if their login server continues a former one. Tokens of other issuers pass.</summary>
internal sealed class ContinuedTokens(TokenSource given, string issuer, FormerIssuer former) : TokenSource
{
    /// <summary>The same source, unless the login has <c>continues</c>.</summary>
    [return: NotNullIfNotNull(nameof(given))]
    internal static TokenSource? Of(TokenSource? given, CustodianLogin? login) =>
        given is not null && login?.Continues is { } former ? new ContinuedTokens(given, login.Issuer, former) : given;

    internal override async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation) =>
        Wrap(await given.GetAsync(node, cancellation));

    internal override async ValueTask<string> PeekAsync(NodeId node, CancellationToken cancellation) =>
        Wrap(await given.PeekAsync(node, cancellation));

    internal override IEnumerable<NamedFile> FilesOf(IEnumerable<NodeId> nodes) => given.FilesOf(nodes);

    public override async ValueTask DisposeAsync()
    {
        await given.DisposeAsync();
        await base.DisposeAsync();
    }

    private string Wrap(string token)
    {
        try
        {
            return TokenText.User(token, "iss")?.Issuer == issuer ? former.Wrap(token) : token;
        }
        catch (FormatException unusable)
        {
            throw new IOException(unusable.Message, unusable);
        }
    }
}
