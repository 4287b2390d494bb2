using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;

namespace Custodian.Client.Access;

/// <summary>
/// The tokens of one operation, one for each node. Asks the application for a token once, and again shortly before it expires. All tokens
/// must name the same user: the account's name is made from issuer and subject (protocol.md section 3), and the nodes evaluate the secret
/// under that name.
/// </summary>
/// <param name="set">The nodes.</param>
/// <param name="options">Gives the tokens.</param>
/// <param name="user">The user whom the tokens must name; null if each operation may have another.</param>
internal sealed class AccessTokens(CustodianSet set, CustodianClientOptions options, SingleUser? user) : INodeTokens
{
    private readonly ConcurrentDictionary<NodeId, CachedToken> _tokens = [];
    private readonly Lock _naming = new();

    /// <summary>The first token's claims, which name the user; null before it.</summary>
    internal TokenClaims? User { get; private set; }

    /// <summary>The account that the tokens name; null before the first token.</summary>
    internal AccountId? Account { get; private set; }

    /// <summary>Whether two tokens named two users.</summary>
    internal bool Disagree { get; private set; }

    public async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation)
    {
        if (_tokens.TryGetValue(node, out CachedToken? kept) && kept.IsFresh(options.TimeProvider))
        {
            return kept.Text;
        }

        if (kept is not null)
        {
            Forget(node);
        }

        (string? given, string audience) = await AskAsync(node, cancellation).ConfigureAwait(false);
        string token = (given ?? "").Trim();
        TokenClaims claims = TokenClaims.Read(token, options.SubjectClaim)
            ?? throw new NoTokenException(
                $"no token: the application must give a JWT with iss and {options.SubjectClaim}; it gave something else, which was not sent"
            );

        // A node that got another one's token could use it there as the user until it expires.
        if (claims.Audience != audience)
        {
            throw new NoTokenException($"no token: the application's token must have the aud {audience} and no other");
        }

        if (user?.Accepts(claims) == false)
        {
            throw new NoTokenException("no token: this one names another user than before");
        }

        Name(claims);
        _tokens[node] = CachedToken.Of(token, claims, options.TimeProvider);
        return token;
    }

    /// <summary>A provider's token in the form that the servers take.</summary>
    /// <param name="former">The issuer that the provider continues; null if there is none.</param>
    /// <exception cref="LoginException">The token lacks the claim with the former subject.</exception>
    internal static string Continued(string token, FormerIssuer? former)
    {
        try
        {
            return former?.Wrap(token) ?? token;
        }
        catch (FormatException unusable)
        {
            throw CodeFlow.Misconfigured(unusable.Message);
        }
    }

    public bool IsKept(NodeId node) => _tokens.ContainsKey(node) || OfCall(node).IsKept;

    public void Forget(NodeId node)
    {
        _tokens.TryRemove(node, out _);
        OfCall(node).Forget();
    }

    private CallToken OfCall(NodeId node) => user?.TokenFor(node.Value) ?? new();

    [SuppressMessage(
        "Design",
        "CA1031:Do not catch general exception types",
        Justification = "the application's own functions may throw anything"
    )]
    private async ValueTask<(string? Token, string Audience)> AskAsync(NodeId node, CancellationToken cancellation)
    {
        try
        {
            string token = await OfCall(node).GetAsync(stop => options.Token!(node, stop), cancellation).ConfigureAwait(false);
            return (token, options.Audience(node));
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            throw;
        }
        catch (Exception failure)
        {
            throw new NoTokenException($"no token: {failure.Message}", failure);
        }
    }

    private void Name(TokenClaims claims)
    {
        lock (_naming)
        {
            if (User is null)
            {
                User = claims;
                Account = AccountId.Derive(set.Id, claims.Issuer, claims.Subject);
            }
            else if (User.Issuer != claims.Issuer || User.Subject != claims.Subject)
            {
                Disagree = true;
                throw new NoTokenException("no token: this one names another user than the others");
            }
        }
    }
}
