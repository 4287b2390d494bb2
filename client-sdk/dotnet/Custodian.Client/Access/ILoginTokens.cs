namespace Custodian.Client.Access;

/// <summary>One form of login behind <see cref="OpenIdTokens"/>, which describes the members.</summary>
internal interface ILoginTokens : IAsyncDisposable
{
    /// <summary>The former login stays in the store until the new one is checked.</summary>
    /// <param name="redirect">The address to which the provider sends the browser.</param>
    /// <param name="browse">Takes the user to the provider's address, and gives the address at which the browser ended.</param>
    /// <param name="cancellation">Cancels.</param>
    Task<OpenIdUser> LogInAsync(string redirect, Func<string, Task<string>> browse, CancellationToken cancellation);

    ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation);

    Task<bool> LogOutAsync(CancellationToken cancellation);
}
