using Custodian.Cli.Secrets;
using Custodian.Cli.State.Setup;
using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>
/// Gives commands such as <c>enroll</c> and <c>delete</c> access to the person's vault. It never creates an account there.
/// </summary>
internal sealed class VaultForKeyCommand : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly KeyCommandContext _call;
    private readonly TokenSource? _login;

    private VaultForKeyCommand(KeyCommandContext call, VaultAccess access)
    {
        SavedVault.RefuseCustodian(call.Set, login: null, access.Vault(call.Caller).Place);
        _call = call;
        _login = call.Login is null ? null : access.Tokens(call.Caller);
        Options = access.Options(call.Caller, _login ?? call.Tokens) with { CreateAccount = false };
    }

    /// <summary>The options for a client of the vault on this device.</summary>
    internal VaultOptions Options { get; }

    private TokenSource Tokens => _login ?? _call.Tokens;

    /// <summary>
    /// The vault that <c>--vault</c> names, or else this device's saved vault; null if there is none. With <c>--set</c>, the saved vault is
    /// not used, because the key may belong to another app.
    /// </summary>
    /// <exception cref="CommandFailedException">The file that describes the vault cannot be used.</exception>
    internal static VaultForKeyCommand? Find(KeyCommandContext call, VaultAccess access) =>
        access.NamesVault(call.Parsed) || (call.State is not null && SavedVault.Find(call.Environment) is not null)
            ? new VaultForKeyCommand(call, access)
            : null;

    /// <summary>The same for a command that may harm the vault. See <see cref="KeyCommandContext.GuardedVault"/>.</summary>
    internal static VaultForKeyCommand? FindToProtect(KeyCommandContext call, VaultAccess access)
    {
        access.Default = call.GuardedVault?.Saved;
        return access.Default is null ? Find(call, access) : new VaultForKeyCommand(call, access);
    }

    /// <summary>
    /// Runs an optional task at the custodians and this device's vault, with a timeout of a few seconds. Failures are ignored.
    /// </summary>
    internal static async Task TryAsync(
        KeyCommandContext call,
        Func<UserServers, CancellationToken, Task> chore,
        CancellationToken cancellation,
        Func<KeyCommandContext, VaultAccess, VaultForKeyCommand?>? find = null
    )
    {
        using CancellationTokenSource patience = new(call.Environment.Timeouts.For(Patience), call.Environment.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        await RunAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task RunAsync()
        {
            await using VaultForKeyCommand? vault = (find ?? Find)(call, new VaultAccess());
            await chore(new UserServers { Custodians = call.Client, Vault = vault?.Options }, either.Token);
        }
    }

    /// <summary>The owner key that this device's vault keeps under this key, for the caller to dispose; null if there is none.</summary>
    /// <exception cref="CustodyException">A custodian does not answer.</exception>
    /// <exception cref="VaultException">The vault gives no valid answer.</exception>
    internal static async Task<SecretBytes?> FindOwnerKeyAsync(KeyCommandContext call, SecretBytes key, CancellationToken cancellation)
    {
        await using VaultForKeyCommand? vault =
            key.WithBytes(VaultRoots.MadeFor) == RootHolder.Custodians ? Find(call, new VaultAccess()) : null;
        UserServers servers = new() { Custodians = call.Client, Vault = vault?.Options };
        call.Progress.Pause();
        return vault is null
            ? null
            : await vault.Tokens.AtVaultAsync(vault.Options.Vault, () => servers.FindOwnerKeyAsync(key, cancellation), cancellation);
    }

    /// <summary>Asks the saved vault for its keyrings, as an optional task. Null if there is none, or no answer in time.</summary>
    internal static async Task<VaultKeyrings?> TryKeyringsAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        await TryAsync(call, async (servers, either) => call.Keyrings = await servers.KeyringsAsync(either), cancellation, FindToProtect);
        return call.Keyrings;
    }

    /// <summary>Whether the person has an account at the vault, whichever root opens it.</summary>
    /// <exception cref="VaultException">The vault gives no valid answer.</exception>
    internal async Task<bool> HasAccountAsync(CancellationToken cancellation)
    {
        _call.Progress.Pause();
        using IDisposable wait = _call.Reporter.Wait("the vault");
        UserServers servers = new() { Vault = Options };
        _call.Keyrings = await Tokens.AtVaultAsync(Options.Vault, () => servers.KeyringsAsync(cancellation), cancellation);
        return _call.Keyrings.HasAccount;
    }

    /// <summary>Asks the vault for its keyrings, and keeps them in the context. Returns why it has not answered, or null.</summary>
    internal async Task<CommandFailedException?> AskAsync(CancellationToken cancellation)
    {
        try
        {
            _ = await HasAccountAsync(cancellation);
            return null;
        }
        catch (Exception error) when (error is VaultException or CommandFailedException)
        {
            _call.Keyrings = null;
            return Failures.Of(error);
        }
    }

    public ValueTask DisposeAsync() => _login?.DisposeAsync() ?? ValueTask.CompletedTask;
}
