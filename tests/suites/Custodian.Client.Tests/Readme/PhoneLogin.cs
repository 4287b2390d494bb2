namespace Custodian.Client.Tests.Readme;

/// <summary>The login on a phone in docs/apps/tokens.md is compiled here. <see cref="ReadmeTests"/> compare the two.</summary>
internal static class PhoneLogin
{
    internal static async Task<OpenIdUser> RunAsync(OpenIdTokens tokens)
    {
        // page: begin
        Uri redirect = new("example.acme.app:/login");
        OpenIdUser user = await tokens.LogInWithRedirectAsync(redirect, (start, _) => ShowAsync(start));

        Task<Uri> ShowAsync(Uri start) =>
            MainThread.InvokeOnMainThreadAsync(async () => (await WebAuthenticator.Default.AuthenticateAsync(start, redirect)).CallbackUri);
        // page: end
        return user;
    }

    // These have the shapes of .NET MAUI's classes.
    private static class MainThread
    {
        internal static Task<T> InvokeOnMainThreadAsync<T>(Func<Task<T>> work) => work();
    }

    private sealed record WebAuthenticator(Func<Uri, Uri, Task<WebAuthenticatorResult>> AuthenticateAsync)
    {
        internal static WebAuthenticator Default { get; } = new((_, redirect) => Task.FromResult(new WebAuthenticatorResult(redirect)));
    }

    private sealed record WebAuthenticatorResult(Uri CallbackUri);
}
