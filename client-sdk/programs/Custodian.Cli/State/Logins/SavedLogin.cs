using Custodian.Cli.Tokens;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Logins;

/// <summary>The login that <c>custody login</c> keeps: tokens from there need no <c>--tokens</c>.</summary>
internal sealed class SavedLogin : TokenSource
{
    /// <summary>The login server in messages.</summary>
    internal const string Server = "the login server";

    private readonly OpenIdTokens _tokens;
    private readonly Reporter _reporter;

    /// <param name="folder">Where it is kept.</param>
    internal SavedLogin(CommandEnvironment environment, StateFolder folder, CustodianLogin login, Reporter reporter)
    {
        _tokens = new OpenIdTokens(login, new LoginStore(folder, login, environment.Time), environment.Time);
        _reporter = reporter;
        Issuer = login.Issuer;
        Renewal = login.IsBound && User(folder, login) is { } user ? new LoginRenewal(environment, reporter, login, _tokens, user) : null;
    }

    /// <summary>Where the user logs in today. After a move of the login, their account has the name of another issuer.</summary>
    internal string Issuer { get; }

    /// <summary>Makes a new bound login; null for any other login.</summary>
    internal LoginRenewal? Renewal { get; }

    /// <summary>The login of this device.</summary>
    /// <exception cref="CommandFailedException">There is none, or its folder cannot be written.</exception>
    internal static SavedLogin Find(CommandEnvironment environment, CustodianLogin? login, Reporter reporter)
    {
        StateFolder folder = StateFolder.Required(environment);
        if (login is null)
        {
            throw NoServer();
        }

        if (User(folder, login) is null)
        {
            throw new CommandFailedException(ExitCode.TokenRefused, "not_logged_in", "you are not logged in", "run custody login");
        }

        // Each use of the login brings a new refresh token, which must be kept.
        if (!login.IsBound)
        {
            folder.Claim(KeptLogin.FileName).Dispose();
        }

        return new SavedLogin(environment, folder, login, reporter);
    }

    /// <summary>The user who has logged in on this device, at the login server of these custodians; null if nobody has.</summary>
    internal static OpenIdUser? User(StateFolder folder, CustodianLogin? login) => Kept(folder, login)?.User;

    /// <summary>Whether there is a login, at whatever login server.</summary>
    internal static bool IsAny(StateFolder folder) => File.Exists(folder[KeptLogin.FileName]);

    /// <summary>Deletes the login, and does not revoke it. For a change of the login server.</summary>
    internal static void Forget(StateFolder folder)
    {
        if (Directory.Exists(folder[""]))
        {
            SharedFile.Delete(folder[KeptLogin.FileName]);
            SharedFile.Delete(folder[KeptLogin.FileName + ".part"]);
            DiskSync.FolderOf(folder[KeptLogin.FileName]);
        }
    }

    /// <summary>The custodians came without a <c>login.json</c>.</summary>
    internal static CommandFailedException NoServer() =>
        CommandFailedException.Usage(
            "the list of your custodians does not say where to log in",
            "name token files with --tokens, one for each custodian; the makers of the app tell where you get them"
        );

    /// <summary>Has the person log in. The former login stays if this fails or is interrupted.</summary>
    /// <param name="reauthenticates">See <see cref="OpenIdTokens.Reauthenticates"/>.</param>
    /// <param name="logIn">Asks the login server.</param>
    /// <exception cref="CommandFailedException">The login cannot be kept.</exception>
    /// <exception cref="LoginException">Nobody was logged in.</exception>
    internal static async Task<OpenIdUser> LogInAsync(
        CommandEnvironment environment,
        CustodianLogin login,
        bool reauthenticates,
        Func<OpenIdTokens, Task<OpenIdUser>> logIn
    )
    {
        // Makes the folder, and says before the browser opens if nothing can be written there.
        StateFolder folder = StateFolder.Required(environment);
        folder.Claim(KeptLogin.FileName).Dispose();

        using UnfinishedLogin made = new(Kept(folder, login)?.RefreshToken);
        await using OpenIdTokens tokens = new(login, made, environment.Time) { Reauthenticates = reauthenticates };
        OpenIdUser user = await logIn(tokens);
        await new LoginStore(folder, login, environment.Time).KeepAsync(made.Token!, user);
        return user;
    }

    /// <summary>Ends the login.</summary>
    /// <returns>Whether its server ended it too. Some have no way to do that.</returns>
    /// <exception cref="LoginException">Its server does not answer; the login is as it was.</exception>
    internal async Task<bool> LogOutAsync(CancellationToken cancellation)
    {
        using IDisposable wait = _reporter.Wait(Server);
        return await _tokens.LogOutAsync(cancellation);
    }

    /// <summary>How the login server said that the login has ended; null if it did not.</summary>
    internal LoginException? Ended { get; private set; }

    internal override bool IsBound => Renewal is not null;

    internal override Task RenewAsync(CustodianClient client, CancellationToken cancellation) =>
        Renewal?.RequireAsync(client, cancellation) ?? Task.CompletedTask;

    internal override Task<T> AtVaultAsync<T>(VaultId vault, Func<Task<T>> call, CancellationToken cancellation) =>
        Renewal?.AtVaultAsync(vault, call, cancellation) ?? call();

    internal override async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation)
    {
        using IDisposable wait = _reporter.Wait(Server);
        try
        {
            return await _tokens.GetAsync(node, cancellation);
        }
        catch (LoginException error) when (error.IsEnded && !IsBound)
        {
            Ended = error;
            throw;
        }
    }

    /// <summary>Asks the login server whether the login still holds. A server that does not answer is no reason to stop.</summary>
    /// <exception cref="LoginException">The login has ended.</exception>
    internal async Task RequireAsync(NodeId node, CancellationToken cancellation)
    {
        try
        {
            _ = await GetAsync(node, cancellation);
        }
        catch (LoginException error) when (!error.IsEnded) { }
    }

    public override async ValueTask DisposeAsync()
    {
        await _tokens.DisposeAsync();
        await base.DisposeAsync();
    }

    private static KeptLogin? Kept(StateFolder folder, CustodianLogin? login)
    {
        try
        {
            return login is not null && folder.Text(KeptLogin.FileName) is { } text && KeptLogin.Parse(text) is { } kept && kept.IsAt(login)
                ? kept
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
