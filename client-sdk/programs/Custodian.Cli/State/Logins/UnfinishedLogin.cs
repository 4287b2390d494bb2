namespace Custodian.Cli.State.Logins;

/// <summary>Holds the token of a login in memory until its user is known. Until then, the former login stays as it was.</summary>
/// <param name="former">The token of the former login; null if the device has none.</param>
internal sealed class UnfinishedLogin(string? former) : IRefreshTokenStore, IDisposable
{
    /// <summary>The newest token.</summary>
    internal string? Token { get; private set; } = former;

    /// <summary>Only this device knows the token.</summary>
    public Task<IDisposable> LockAsync(CancellationToken cancellation) => Task.FromResult<IDisposable>(this);

    public Task<string?> ReadAsync(CancellationToken cancellation) => Task.FromResult(Token);

    public Task WriteAsync(string? token, CancellationToken cancellation)
    {
        Token = token;
        return Task.CompletedTask;
    }

    /// <summary>Ends what <see cref="LockAsync"/> began, which is nothing.</summary>
    public void Dispose() { }
}
