namespace Custodian.Client.Access;

/// <summary>
/// The user whom an account's first token has named. The app may log in somebody else later, and this user's secret and key must never go
/// to that person's account. Thread-safe.
/// </summary>
internal sealed class SingleUser(TokenCache tokens)
{
    private TokenClaims? _first;

    internal CallToken TokenFor(string server) => tokens.For(this, server);

    internal bool Accepts(TokenClaims claims)
    {
        TokenClaims first = Interlocked.CompareExchange(ref _first, claims, null) ?? claims;
        return first.Issuer == claims.Issuer && first.Subject == claims.Subject;
    }
}
