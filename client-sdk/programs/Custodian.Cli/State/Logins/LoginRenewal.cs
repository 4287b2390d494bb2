using Custodian.Cli.Secrets;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Logins;

/// <summary>
/// Keeps a command from running into the end of a bound login. A person at a terminal logs in again, and a script stops. This happens only
/// between the steps of a command, so that its question never meets the question for the secret.
/// </summary>
/// <param name="user">The user whom the command is about.</param>
internal sealed class LoginRenewal(
    CommandEnvironment environment,
    Reporter reporter,
    CustodianLogin login,
    OpenIdTokens tokens,
    OpenIdUser user
)
{
    private const string HasEnded = "your login has ended";
    private const string EndsSoon = "your login is about to end";

    /// <summary>After "Sign out my other devices", the servers also refuse a new login from the browser's old session.</summary>
    private const string WasSignedOut = "another device has signed this one out";

    /// <summary>Nodes that are slower than this are not waited for. The command itself tells of them.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The nodes are not asked again within this time.</summary>
    private static readonly TimeSpan Freshness = TimeSpan.FromSeconds(10);

    private DateTimeOffset? _asked;
    private bool _isRenewed;

    /// <summary>Makes sure that the custodians take the login now, and will for some minutes. This costs no attempt.</summary>
    /// <exception cref="CommandFailedException">They do not, and no new login was made or helped.</exception>
    /// <exception cref="LoginException">The new login failed.</exception>
    internal async Task RequireAsync(CustodianClient client, CancellationToken cancellation)
    {
        bool isNew = await RenewIfEndingAsync(client.Custodians.Nodes[0].Id, cancellation);
        if (!isNew && environment.Time.GetUtcNow() - _asked < Freshness)
        {
            return;
        }

        (IReadOnlyDictionary<NodeId, NodeOutcome> nodes, bool isRefused) = await AskAsync(client, cancellation);

        // A change needs every node, so a person logs in again for a single one. It may lie, so that happens once, and no script stops.
        NodeId[] ended =
        [
            .. nodes.Where(n => n.Value.Refusal?.IsLoginEnded == true || n.Value.Condition == NodeCondition.NoToken).Select(n => n.Key),
        ];
        if (!isNew && ended.Length > 0 && (isRefused || (!_isRenewed && HasTerminal)))
        {
            await RenewAsync(isRefused ? HasEnded : $"{HasEnded} at {NodeReport.Join(ended)}", cancellation);
            (nodes, isRefused) = await AskAsync(client, cancellation);
        }

        if (isRefused && 2 * nodes.Values.Count(node => node.Refusal?.IsLoginEnded == true) > nodes.Values.Count(Failures.IsTokenFailure))
        {
            await RenewAsync(WasSignedOut, cancellation, reauthenticates: true);
            (nodes, isRefused) = await AskAsync(client, cancellation);
        }

        _asked = isRefused ? throw Refusal(nodes) : environment.Time.GetUtcNow();
    }

    /// <summary>Makes the first call to a vault. If the vault says that the login has ended, makes it again after a new login.</summary>
    /// <exception cref="CommandFailedException">No new login was made.</exception>
    /// <exception cref="LoginException">The new login failed.</exception>
    internal async Task<T> AtVaultAsync<T>(VaultId vault, Func<Task<T>> call, CancellationToken cancellation)
    {
        bool isNew = await RenewIfEndingAsync(NodeId.Parse(vault.Value), cancellation);
        for (bool isLast = false; ; isNew = true)
        {
            try
            {
                return await call();
            }
            catch (VaultException refused) when (refused.IsLoginEnded && !isLast)
            {
                await RenewAsync(isNew ? WasSignedOut : HasEnded, cancellation, reauthenticates: isNew);
                isLast = isNew;
            }
        }
    }

    private bool HasTerminal => Terminal.IsThere(environment.TerminalPath);

    private async Task<bool> RenewIfEndingAsync(NodeId server, CancellationToken cancellation)
    {
        bool isEnding = await tokens.IsAboutToEndAsync(server, cancellation);
        if (isEnding)
        {
            await RenewAsync(EndsSoon, cancellation);
        }

        return isEnding;
    }

    /// <summary>Has the same user log in again.</summary>
    /// <param name="reauthenticates">See <see cref="LoginDialogue.Reauthenticates"/>.</param>
    /// <exception cref="CommandFailedException">There is no terminal, or another user has logged in.</exception>
    /// <exception cref="LoginException">The new login failed.</exception>
    internal async Task RenewAsync(string why, CancellationToken cancellation, bool reauthenticates = false)
    {
        if (!HasTerminal)
        {
            throw new CommandFailedException(
                ExitCode.TokenRefused,
                "login_failed",
                why,
                "run custody login; if that does not help, first sign out at your login's website"
            );
        }

        reporter.Request($"{why}; log in again as {Wording.Line(user.Name)}");
        LoginDialogue dialogue = new(environment, reporter) { User = user, Reauthenticates = reauthenticates };
        await dialogue.RunAsync(login, withCode: false, cancellation);
        _isRenewed = true;
    }

    /// <returns>How the nodes answered, and whether too few took the tokens.</returns>
    private async Task<(IReadOnlyDictionary<NodeId, NodeOutcome> Nodes, bool IsRefused)> AskAsync(
        CustodianClient client,
        CancellationToken cancellation
    )
    {
        using CancellationTokenSource patience = new(environment.Timeouts.For(Patience), environment.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        try
        {
            using RecoverySession session = await client.PrepareRecoveryAsync(cancellation: either.Token);
            return (session.Nodes, false);
        }
        catch (CustodyException failure)
        {
            return (failure.Nodes, failure is TokenRejectedException);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return (ImmutableDictionary<NodeId, NodeOutcome>.Empty, false);
        }
    }

    /// <summary>One node may lie about the cause, so the hint follows most of them.</summary>
    private static CommandFailedException Refusal(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
    {
        NodeOutcome[] refused = [.. nodes.Values.Where(Failures.IsTokenFailure)];
        bool isClock = 2 * refused.Count(node => node.Refusal?.ClockAhead is not null) > refused.Length;
        bool hasMoved = 2 * refused.Count(node => node.Refusal?.Field == "iss") > refused.Length;
        return new CommandFailedException(
            ExitCode.TokenRefused,
            "token_refused",
            isClock ? "your custodians refuse your login, because this device's clock is wrong" : "your custodians refuse your login",
            isClock ? Failures.SetClock
                : hasMoved
                    ? "your login server has moved: run custody setup, with the newest fingerprint; if that does not help, tell the makers of the app"
                : "sign out at your login's website and run custody login, or custody setup if your login server has moved; "
                    + "if that does not help, tell the makers of the app"
        )
        {
            Nodes = NodeReport.Lines(nodes),
        };
    }
}
