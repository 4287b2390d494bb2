namespace Custodian.Client;

/// <summary>
/// The place of a login's refresh token in an app, for <see cref="OpenIdTokens"/>: <see cref="RefreshTokenFile"/>, or the device's key
/// store. Anybody who reads the token can act as the user at the custodians until the login ends. A bound login lies here too: its key,
/// its salt and its ID token are one text of at most 17,000 characters.
/// </summary>
public interface IRefreshTokenStore
{
    /// <summary>
    /// Waits until no other process or thread uses the token. Providers give a new one with each use, and end the login if an old one is
    /// used again.
    /// </summary>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <returns>Lets the next one go on when it is disposed.</returns>
    Task<IDisposable> LockAsync(CancellationToken cancellation);

    /// <summary>Reads the token; null if nobody is logged in.</summary>
    /// <param name="cancellation">Cancels.</param>
    Task<string?> ReadAsync(CancellationToken cancellation);

    /// <summary>Keeps a token in place of the former one. It is durable when the task completes.</summary>
    /// <param name="token">The token; null for none.</param>
    /// <param name="cancellation">Cancels.</param>
    Task WriteAsync(string? token, CancellationToken cancellation);
}
