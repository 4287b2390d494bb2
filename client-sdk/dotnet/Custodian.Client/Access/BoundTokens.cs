using System.Security.Cryptography;

namespace Custodian.Client.Access;

/// <summary>The bound login (login.md): the provider vouches once for a key of this device, and the key signs each server's token.</summary>
internal sealed class BoundTokens(CustodianLogin login, IRefreshTokenStore store, TimeProvider time, Func<bool> reauthenticates)
    : ILoginTokens
{
    /// <summary>A token's life lies half before and half after the moment of signing, so the device's clock may be this much off.</summary>
    private const int HalfLifeSeconds = LoginToken.LongestLifeSeconds / 2;

    /// <summary>The dynamic ports (RFC 6335) begin here.</summary>
    private const int FirstDynamicPort = 49152;

    private readonly OpenIdProvider _provider = new(login, time);
    private readonly BoundLoginSettings _settings = login.Bound!;

    public async Task<OpenIdUser> LogInAsync(string redirect, Func<string, Task<string>> browse, CancellationToken cancellation)
    {
        CodeFlow flow = new(login, await _provider.DiscoverAsync(cancellation).ConfigureAwait(false), redirect);
        bool hasLogin = await store.ReadAsync(cancellation).ConfigureAwait(false) is not null;
        string secrets = BoundLogin.NewSecrets();
        using LoginKey key = BoundLogin.KeyOf(secrets);
        string end = await browse(flow.Start(key.Nonce, LoginPrompt.For(login, hasLogin, reauthenticates()))).ConfigureAwait(false);
        string token = await flow.FinishAsync(_provider.Http, end, cancellation).ConfigureAwait(false);
        OpenIdUser user = Check(token, key.Nonce);
        using IDisposable held = await store.LockAsync(cancellation).ConfigureAwait(false);
        await store.WriteAsync(new BoundLogin(time.GetUtcNow(), secrets, token).ToText(), CancellationToken.None).ConfigureAwait(false);
        return user;
    }

    /// <summary>Nothing listens at the redirect address: the browser is on another device, and shows an error page there.</summary>
    internal Task<OpenIdUser> LogInElsewhereAsync(Func<Uri, CancellationToken, Task<string>> ask, CancellationToken cancellation)
    {
        int port = _settings.Ports is [var first, ..] ? first : RandomNumberGenerator.GetInt32(FirstDynamicPort, ushort.MaxValue);
        return LogInAsync(LoopbackBrowser.AddressAt(port), start => ask(new Uri(start), cancellation), cancellation);
    }

    /// <summary>Reads the store each time, so that a new login counts at once, also one of another process.</summary>
    public async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation)
    {
        NodeLogin server = login.Nodes[node];
        BoundLogin kept = BoundLogin.Parse(await store.ReadAsync(cancellation).ConfigureAwait(false))
            ?? throw new LoginException("nobody is logged in", isEnded: true);
        try
        {
            using LoginKey key = BoundLogin.KeyOf(kept.Secrets);

            // The store may be damaged, or hold a login at another provider, whose ID token these servers must not see.
            OpenIdUser user = IdToken.Check(kept.IdToken, login, key.Nonce);
            long now = time.GetUtcNow().ToUnixTimeSeconds();
            return key.Sign(
                new LoginClaims(
                    user.Issuer,
                    login.SubjectClaim,
                    user.Subject,
                    server.Audience,
                    server.Scope,
                    now - HalfLifeSeconds,
                    now + HalfLifeSeconds,
                    kept.IdToken
                )
            );
        }
        catch (FormatException wrong)
        {
            throw new LoginException($"the stored login cannot be used: {wrong.Message}; log in again", isEnded: true, wrong);
        }
    }

    internal async Task<bool> IsAboutToEndAsync(NodeId server, CancellationToken cancellation)
    {
        TimeSpan life = login.Nodes[server].Scope == LoginToken.VaultScope ? _settings.VaultLife : _settings.NodeLife;
        return BoundLogin.Parse(await store.ReadAsync(cancellation).ConfigureAwait(false))?.IsAboutToEnd(life, time.GetUtcNow()) == true;
    }

    public async Task<bool> LogOutAsync(CancellationToken cancellation)
    {
        using IDisposable held = await store.LockAsync(cancellation).ConfigureAwait(false);
        bool wasEmpty = await store.ReadAsync(cancellation).ConfigureAwait(false) is null;
        await store.WriteAsync(null, CancellationToken.None).ConfigureAwait(false);
        return wasEmpty;
    }

    public ValueTask DisposeAsync()
    {
        _provider.Dispose();
        return ValueTask.CompletedTask;
    }

    private OpenIdUser Check(string token, string nonce)
    {
        try
        {
            return IdToken.Check(token, login, nonce);
        }
        catch (FormatException wrong)
        {
            throw CodeFlow.Misconfigured($"its ID token cannot be used: {wrong.Message}");
        }
    }
}
