using Custodian.Client.Access;

namespace Custodian.Client;

/// <summary>
/// Logs a user in at the identity provider of a set, and gets each node's own tokens there. Thread-safe.
/// </summary>
/// <remarks>
/// <code>
/// CustodianLogin login = CustodianLogin.Load("login.json", custodians);
/// await using OpenIdTokens tokens = new(login, new RefreshTokenFile(file));
/// OpenIdUser user = await tokens.LogInAsync(address =&gt; Process.Start(new ProcessStartInfo(address.ToString()) { UseShellExecute = true
/// })); CustodianClientOptions options = new() { Token = tokens.GetAsync }; login.ApplyTo(options);
/// </code>
/// An app with a login of its own, as phones have, writes its refresh token to the store and leaves <see cref="LogInAsync"/> out. That
/// login names the <c>resource</c> of every node (RFC 8707) and the scope <c>offline_access</c>.
/// </remarks>
public sealed class OpenIdTokens : IAsyncDisposable
{
    /// <summary>
    /// A failure that took longer counts for every call that waits for its turn. Otherwise a provider that hangs would keep the user
    /// waiting for minutes, as long for each node as for the first.
    /// </summary>
    private static readonly TimeSpan LongFailure = TimeSpan.FromSeconds(10);

    private readonly CustodianLogin _login;
    private readonly IRefreshTokenStore _store;
    private readonly OpenIdProvider _provider;

    // Of the threads here, one at a time. The store's lock does the same for processes.
    private readonly SemaphoreSlim _turn = new(1);
    private readonly TimeProvider _time;
    private volatile LoginException? _lastLongFailure;

    /// <param name="login">The provider, and what to ask there.</param>
    /// <param name="store">Where the login is kept between two runs of the app.</param>
    /// <param name="timeProvider">The clock; null for the system's.</param>
    public OpenIdTokens(CustodianLogin login, IRefreshTokenStore store, TimeProvider? timeProvider = null)
    {
        ArgumentNullException.ThrowIfNull(login);
        ArgumentNullException.ThrowIfNull(store);
        (_login, _store) = (login, store);
        _time = timeProvider ?? TimeProvider.System;
        _provider = new OpenIdProvider(login, _time);
    }

    /// <summary>
    /// Logs a user in with the system's browser: authorisation code with PKCE, and a redirect to this machine (RFC 8252). The provider has
    /// <c>http://127.0.0.1/</c>, with any port, among the client's redirect addresses.
    /// </summary>
    /// <param name="openBrowser">Opens an address in the browser.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="LoginException">The user was not logged in, or the login gives no tokens for the nodes.</exception>
    public async Task<OpenIdUser> LogInAsync(Action<Uri> openBrowser, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(openBrowser);
        return await KeepAsync(await _provider.LogInAsync(openBrowser, cancellation).ConfigureAwait(false), cancellation)
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Logs a user in with a code that is typed on another device (RFC 8628). Only for devices without a browser: thieves send people such
    /// codes of their own, and are logged in once somebody types one.
    /// </summary>
    /// <param name="show">Shows the code.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="LoginException">See <see cref="LogInAsync"/>.</exception>
    public async Task<OpenIdUser> LogInWithCodeAsync(Action<DeviceCode> show, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(show);
        return await KeepAsync(await _provider.LogInWithCodeAsync(show, cancellation).ConfigureAwait(false), cancellation)
            .ConfigureAwait(false);
    }

    /// <summary>A new token for a node: the function for <see cref="CustodianClientOptions.Token"/>.</summary>
    /// <param name="node">A node of the login.</param>
    /// <param name="cancellation">Stops waiting. A request that was sent to the provider is finished all the same.</param>
    /// <exception cref="LoginException">Nobody is logged in, the login has ended, or the provider does not answer.</exception>
    public async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation = default)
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

    /// <summary>Ends the login at the provider, and forgets it.</summary>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>
    /// False if the provider has no way to end a login. Then a copy of the refresh token still works, such as one in a backup.
    /// </returns>
    /// <exception cref="LoginException">The provider does not answer. The login is as it was.</exception>
    public async Task<bool> LogOutAsync(CancellationToken cancellation = default)
    {
        using IDisposable held = await _store.LockAsync(cancellation).ConfigureAwait(false);
        if (await _store.ReadAsync(cancellation).ConfigureAwait(false) is not { } token)
        {
            return true;
        }

        bool isRevoked = await _provider.RevokeAsync(token, cancellation).ConfigureAwait(false);
        await _store.WriteAsync(null, CancellationToken.None).ConfigureAwait(false);
        return isRevoked;
    }

    /// <summary>Waits until a request that was sent has been answered and its refresh token kept. The login stays.</summary>
    public async ValueTask DisposeAsync()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        _provider.Dispose();
        _turn.Dispose();
    }

    /// <summary>
    /// Once the refresh token was sent, it may be used up: the next one must be kept, whoever has stopped waiting. A crash between the
    /// provider's answer and the write ends the login, and the user logs in again.
    /// </summary>
    private async Task<string> ExchangeAsync(NodeId node, CancellationToken cancellation)
    {
        long begun = _time.GetTimestamp();
        try
        {
            using IDisposable held = await _store.LockAsync(cancellation).ConfigureAwait(false);
            string token = await _store.ReadAsync(cancellation).ConfigureAwait(false)
                ?? throw new LoginException("nobody is logged in", isEnded: true);
            (string access, string? next) = await _provider.RefreshAsync(token, _login.Nodes[node]).ConfigureAwait(false);
            if (!string.IsNullOrEmpty(next) && next != token)
            {
                await _store.WriteAsync(next, CancellationToken.None).ConfigureAwait(false);
            }

            return access;
        }
        catch (LoginException failure) when (!failure.IsEnded && _time.GetElapsedTime(begun) > LongFailure)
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
    private async Task<OpenIdUser> KeepAsync((string RefreshToken, string? Name) login, CancellationToken cancellation)
    {
        NodeId node = _login.First;
        NodeLogin parameters = _login.Nodes[node];
        (string access, string? next) = await _provider
            .RefreshAsync(login.RefreshToken, parameters)
            .WaitAsync(cancellation)
            .ConfigureAwait(false);
        TokenClaims? claims = TokenClaims.Read(access, _login.SubjectClaim);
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

        using (await _store.LockAsync(cancellation).ConfigureAwait(false))
        {
            await _store.WriteAsync(string.IsNullOrEmpty(next) ? login.RefreshToken : next, CancellationToken.None).ConfigureAwait(false);
        }

        return new OpenIdUser(claims.Issuer, claims.Subject, login.Name ?? claims.Subject);
    }
}
