namespace Custodian.Client.Access;

/// <summary>The login with access tokens: the provider exchanges a refresh token for each server's token.</summary>
internal sealed class RefreshedTokens(CustodianLogin login, IRefreshTokenStore store, TimeProvider time) : ILoginTokens
{
    /// <summary>
    /// A failure that took longer counts for every call that waits for its turn. Otherwise a provider that hangs would keep the user
    /// waiting for minutes, as long for each node as for the first.
    /// </summary>
    private static readonly TimeSpan LongFailure = TimeSpan.FromSeconds(10);

    private readonly OpenIdProvider _provider = new(login, time);

    // Of the threads here, one at a time. The store's lock does the same for processes.
    private readonly SemaphoreSlim _turn = new(1);
    private volatile LoginException? _lastLongFailure;

    public async Task<OpenIdUser> LogInAsync(string redirect, Func<string, Task<string>> browse, CancellationToken cancellation) =>
        await KeepAsync(await _provider.LogInAsync(redirect, browse, cancellation).ConfigureAwait(false), cancellation)
            .ConfigureAwait(false);

    internal async Task<OpenIdUser> LogInWithCodeAsync(Action<DeviceCode> show, CancellationToken cancellation) =>
        await KeepAsync(await _provider.LogInWithCodeAsync(show, cancellation).ConfigureAwait(false), cancellation).ConfigureAwait(false);

    public async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation)
    {
        LoginException? earlier = _lastLongFailure;
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        if (_lastLongFailure is { } failure && failure != earlier)
        {
            _turn.Release();
            throw new LoginException(failure.Message, isEnded: false, failure);
        }

        return await ExchangeAsync(node, cancellation).WaitAsync(cancellation).ConfigureAwait(false);
    }

    public async Task<bool> LogOutAsync(CancellationToken cancellation)
    {
        using IDisposable held = await store.LockAsync(cancellation).ConfigureAwait(false);
        if (await ReadAsync(cancellation).ConfigureAwait(false) is not { } token)
        {
            bool wasEmpty = await store.ReadAsync(cancellation).ConfigureAwait(false) is null;
            await store.WriteAsync(null, CancellationToken.None).ConfigureAwait(false);
            return wasEmpty;
        }

        bool isRevoked = await _provider.RevokeAsync(token, cancellation).ConfigureAwait(false);
        await store.WriteAsync(null, CancellationToken.None).ConfigureAwait(false);
        return isRevoked;
    }

    /// <summary>Waits until a request that was sent has been answered and its refresh token kept. The login stays.</summary>
    public async ValueTask DisposeAsync()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        _provider.Dispose();
        _turn.Dispose();
    }

    /// <summary>The refresh token. A bound login is none: it is left from a former <c>login.json</c>.</summary>
    private async Task<string?> ReadAsync(CancellationToken cancellation) =>
        await store.ReadAsync(cancellation).ConfigureAwait(false) is { } stored && !BoundLogin.IsOne(stored) ? stored : null;

    /// <summary>
    /// Once the refresh token was sent, it may be used up: the next one must be kept, whoever has stopped waiting. A crash between the
    /// provider's answer and the write ends the login, and the user logs in again.
    /// </summary>
    private async Task<string> ExchangeAsync(NodeId node, CancellationToken cancellation)
    {
        long begun = time.GetTimestamp();
        try
        {
            using IDisposable held = await store.LockAsync(cancellation).ConfigureAwait(false);
            string token = await ReadAsync(cancellation).ConfigureAwait(false)
                ?? throw new LoginException("nobody is logged in", isEnded: true);
            (string access, string? next) = await _provider.RefreshAsync(token, login.Nodes[node]).ConfigureAwait(false);
            if (!string.IsNullOrEmpty(next) && next != token)
            {
                await store.WriteAsync(next, CancellationToken.None).ConfigureAwait(false);
            }

            return AccessTokens.Continued(access, login.Continues);
        }
        catch (LoginException failure) when (!failure.IsEnded && time.GetElapsedTime(begun) > LongFailure)
        {
            _lastLongFailure = failure;
            throw;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>
    /// A first token shows whose login it is, and that the provider gives tokens for nodes at all. Only then does the login replace the one
    /// before.
    /// </summary>
    private async Task<OpenIdUser> KeepAsync((string RefreshToken, string? Name) made, CancellationToken cancellation)
    {
        NodeId node = login.First;
        NodeLogin parameters = login.Nodes[node];
        (string access, string? next) = await _provider
            .RefreshAsync(made.RefreshToken, parameters)
            .WaitAsync(cancellation)
            .ConfigureAwait(false);
        TokenClaims? claims = TokenClaims.Read(AccessTokens.Continued(access, login.Continues), login.SubjectClaim);
        if (claims?.Audience != parameters.Audience)
        {
            throw new LoginException(
                $"the login server gives no token for {node} alone; its aud should be {parameters.Audience}",
                isEnded: false
            )
            {
                IsMisconfigured = true,
            };
        }

        using (await store.LockAsync(cancellation).ConfigureAwait(false))
        {
            await store.WriteAsync(string.IsNullOrEmpty(next) ? made.RefreshToken : next, CancellationToken.None).ConfigureAwait(false);
        }

        return new OpenIdUser(claims.Issuer, claims.Subject, made.Name ?? claims.Subject);
    }
}
