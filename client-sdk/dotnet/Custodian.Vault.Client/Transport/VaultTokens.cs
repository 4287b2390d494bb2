using Custodian.Client.Access;

namespace Custodian.Vault.Transport;

/// <summary>
/// The access token of a client. The client asks the app for it before the first call, and again shortly before it expires. All tokens must
/// name the same account.
/// </summary>
internal sealed class VaultTokens(VaultOptions options)
{
    private readonly SingleUser _user = options.User ?? new(new TokenCache());
    private volatile CachedToken? _token;
    private volatile VaultAccount? _account;
    private volatile TokenClaims? _claims;

    /// <summary>Whether the next call may use a token that was asked for before.</summary>
    internal bool IsKept => _token is not null || OfCall.IsKept;

    /// <summary>When the last token expired; null if the device's clock has not reached that time. Only the vault's clock decides.</summary>
    internal DateTimeOffset? Expired => _claims?.Expires is { } end && end <= options.TimeProvider.GetUtcNow() ? end : null;

    private CallToken OfCall => _user.TokenFor(options.Vault.Value);

    /// <summary>The account that the token names.</summary>
    internal async ValueTask<VaultAccount> AccountAsync(CancellationToken cancellation)
    {
        await TakeAsync(cancellation).ConfigureAwait(false);
        return _account!;
    }

    /// <exception cref="VaultException">The app gave no token for this vault and account.</exception>
    internal async ValueTask<string> TakeAsync(CancellationToken cancellation)
    {
        // A sheet signs a new token for each call. If the device's clock is slow, a kept token would expire early.
        if (options.Pass is null && _token is { } kept && kept.IsFresh(options.TimeProvider))
        {
            return kept.Text;
        }

        if (_token is not null)
        {
            Forget();
        }

        string token = (await OfCall.GetAsync(options.Token, cancellation).ConfigureAwait(false)).Trim();
        TokenClaims claims = TokenClaims.Read(token, options.SubjectClaim)
            ?? throw VaultException.NoToken($"it is no JWT with iss and {options.SubjectClaim}");
        string audience = options.Audience ?? options.Vault.Value;
        if (claims.Audience != audience)
        {
            throw VaultException.NoToken($"its aud is not {audience} alone");
        }

        if (!_user.Accepts(claims))
        {
            throw VaultException.NoToken("it names another user than before");
        }

        _account = new VaultAccount(options.Vault, claims.Issuer, claims.Subject);
        (_claims, _token) = (claims, CachedToken.Of(token, claims, options.TimeProvider));
        return token;
    }

    /// <summary>Forgets the token, after the vault has rejected it.</summary>
    internal void Forget()
    {
        _token = null;
        OfCall.Forget();
    }
}
