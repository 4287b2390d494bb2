namespace Custodian.Cli.State;

/// <summary>Shows a person how to log in: in the browser, or with a code if this device has none.</summary>
internal sealed class LoginDialogue(CommandEnvironment environment, Reporter reporter)
{
    /// <summary>Has the person log in for the custodians and the vault of this device, and keeps the login.</summary>
    /// <param name="login">The login server of the custodians.</param>
    /// <param name="withCode">Whether the person wants to type a code on another device.</param>
    /// <exception cref="CommandFailedException">The login cannot be kept.</exception>
    /// <exception cref="LoginException">Nobody was logged in.</exception>
    internal async Task<OpenIdUser> RunAsync(CustodianLogin login, bool withCode, CancellationToken cancellation)
    {
        CustodianLogin whole = SavedVault.Extend(environment, login);
        try
        {
            return await LogInAsync(whole, withCode, cancellation);
        }
        catch (LoginException refused) when (refused.IsRequestRefused && whole != login)
        {
            reporter.Step("this did not work for your custodians and your vault together; now without the vault:");
            OpenIdUser user = await LogInAsync(login, withCode, cancellation);
            reporter.Warn(
                $"you are logged in for your custodians, but not for your vault: {Wording.Of(refused)}",
                "tell the makers of the app, who gave you the vault's file"
            );
            return user;
        }
    }

    private async Task<OpenIdUser> LogInAsync(CustodianLogin login, bool withCode, CancellationToken cancellation)
    {
        // Until the person can do something.
        using IDisposable wait = reporter.Wait(SavedLogin.Server);
        return await SavedLogin.LogInAsync(environment, login, tokens =>
            withCode || !HasDisplay
                ? tokens.LogInWithCodeAsync(code => Show(code, wait), cancellation)
                : tokens.LogInAsync(address => Open(address, wait), cancellation)
        );
    }

    private bool HasDisplay =>
        !OperatingSystem.IsLinux() || !string.IsNullOrEmpty(environment.Variable("DISPLAY") ?? environment.Variable("WAYLAND_DISPLAY"));

    private void Open(Uri address, IDisposable wait)
    {
        wait.Dispose();
        reporter.Request(
            environment.OpenBrowser(address)
                ? "log in in the browser window that opens now; if none does, open this address on this device:"
                : "to log in, open this address in a browser on this device:"
        );
        reporter.Request(address.AbsoluteUri);
    }

    private void Show(DeviceCode code, IDisposable wait)
    {
        wait.Dispose();
        reporter.Request($"to log in, open {code.Address} on a device with a browser, and type the code {code.Code}");
        reporter.Request("never type a code that somebody sent you: it would log them in as you");
    }
}
