namespace Custodian.Cli.State.Logins;

/// <summary>Gives the token of the kept login to its own login server alone. Several processes may use it.</summary>
internal sealed class LoginStore(StateFolder folder, CustodianLogin login, TimeProvider time) : IRefreshTokenStore
{
    private readonly RefreshTokenFile _file = new(folder[KeptLogin.FileName]) { TimeProvider = time };

    public Task<IDisposable> LockAsync(CancellationToken cancellation) => _file.LockAsync(cancellation);

    public async Task<string?> ReadAsync(CancellationToken cancellation) => (await FindAsync(cancellation))?.RefreshToken;

    /// <summary>Keeps the next token of the same login. If that was forgotten meanwhile, it stays so.</summary>
    public async Task WriteAsync(string? token, CancellationToken cancellation)
    {
        if (token is null)
        {
            await _file.WriteAsync(null, cancellation);
        }
        else if (await FindAsync(cancellation) is { } kept)
        {
            await _file.WriteAsync((kept with { RefreshToken = token }).ToJson(), cancellation);
        }
    }

    /// <summary>Puts a new login in the place of the former one.</summary>
    internal async Task KeepAsync(string token, OpenIdUser user)
    {
        using IDisposable held = await LockAsync(CancellationToken.None);
        KeptLogin kept = new(login.Issuer, login.ClientId, token, user, login.IsBound, login.Continues);
        await _file.WriteAsync(kept.ToJson(), CancellationToken.None);
    }

    private async Task<KeptLogin?> FindAsync(CancellationToken cancellation) =>
        KeptLogin.Parse(await _file.ReadAsync(cancellation)) is { } kept && kept.IsAt(login) ? kept : null;
}
