using Custodian.Cli.Secrets;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.State.Logins;

/// <summary>Shows a person how to log in: in the browser, or on another device if this one has none.</summary>
internal sealed class LoginDialogue(CommandEnvironment environment, Reporter reporter)
{
    /// <summary>How often a person may paste something that is no such address.</summary>
    private const int Pastes = 3;

    /// <summary>The only user whose login is kept; null for anybody.</summary>
    internal OpenIdUser? User { get; init; }

    /// <summary>Whether the login server must check the person, even if the browser has a session there. For bound logins only.</summary>
    internal bool Reauthenticates { get; init; }

    /// <summary>Has the person log in for the custodians and the vault of this device, and keeps the login.</summary>
    /// <param name="login">The login server of the custodians.</param>
    /// <param name="withCode">Whether the person wants to use the browser of another device.</param>
    /// <exception cref="CommandFailedException">The login cannot be kept.</exception>
    /// <exception cref="LoginException">Nobody was logged in.</exception>
    internal async Task<OpenIdUser> RunAsync(CustodianLogin login, bool withCode, CancellationToken cancellation)
    {
        CustodianLogin whole = login.IsBound ? login : SavedVault.Extend(environment, login);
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
        // Nobody can paste an address without a terminal. A program on this device may still open one.
        bool isElsewhere = withCode || (!HasDisplay && (!login.IsBound || Terminal.IsThere(environment.TerminalPath)));
        return await SavedLogin.LogInAsync(environment, login, Reauthenticates, async tokens => RequireUser(
                await (
                    !isElsewhere ? tokens.LogInAsync(address => Open(address, wait), cancellation)
                    : login.IsBound ? tokens.LogInElsewhereAsync((address, token) => PasteAsync(address, wait, token), cancellation)
                    : tokens.LogInWithCodeAsync(code => Show(code, wait), cancellation)
                )
            ));
    }

    /// <summary>A browser may be logged in as somebody else. A command that has begun must not go on with their key.</summary>
    private OpenIdUser RequireUser(OpenIdUser user) =>
        User is null || (User.Issuer, User.Subject) == (user.Issuer, user.Subject)
            ? user
            : throw new CommandFailedException(
                ExitCode.TokenRefused,
                "login_failed",
                $"you logged in as {Wording.Line(user.Name)}, but this device is used by {Wording.Line(User.Name)}",
                "log out in your browser, and run the command again; to change the user of this device, run custody login"
            );

    private async Task<string> PasteAsync(Uri address, IDisposable wait, CancellationToken cancellation)
    {
        wait.Dispose();
        using Terminal terminal = Terminal.Open(environment.TerminalPath, "run it in a terminal, or leave --code out");
        terminal.Write(
            $"""
            to log in, open this address on a device with a browser:
            {address.AbsoluteUri}
            the browser ends at a page that does not load, with an address that begins with http://127.0.0.1

            """
        );
        for (int paste = 1; ; paste++)
        {
            string end = await terminal.AskAsync("copy that whole address, and paste it here: ", cancellation);
            bool isStart = end.Contains("code_challenge=", StringComparison.Ordinal);
            if (paste == Pastes || (end.Contains("state=", StringComparison.Ordinal) && !isStart))
            {
                return end;
            }

            terminal.Write("this is not that address; take it from the browser's address line, after you have logged in\n");
        }
    }

    private bool HasDisplay =>
        !OperatingSystem.IsLinux() || !string.IsNullOrEmpty(environment.Variable("DISPLAY") ?? environment.Variable("WAYLAND_DISPLAY"));

    private void Open(Uri address, IDisposable wait)
    {
        wait.Dispose();
        reporter.Request(
            HasDisplay && environment.OpenBrowser(address)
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
