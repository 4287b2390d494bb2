using Custodian.Client;
using Custodian.Vault.Transport;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// Locks a thief out: ends the user's older logins at all servers, and ends all sharing (new-key.md section 2). It needs no secret and no
/// quorum. It removes no root and no passkey, because the owner may have nothing else that opens the vault.
/// </summary>
internal static class LockOutFlow
{
    /// <summary>Ends the logins at all servers in parallel, so that a server that hangs delays no other server.</summary>
    internal static async Task<LockOut> RunAsync(UserServers servers, SecretBytes? root, CancellationToken cancellation)
    {
        CustodianClient?[] clients = [servers.Custodians, servers.Service?.Client];
        var atNodes = Task.WhenAll(
            clients.OfType<CustodianClient>().Select(client => client.EndLoginsAsync(client.Custodians.Nodes, cancellation))
        );
        var atVault = AtVaultAsync(servers.Vault, root, cancellation);
        await Task.WhenAll(atNodes, atVault).ConfigureAwait(false);

        // A node that serves both the custodians and the service is asked twice. If either call failed, the failure is reported.
        var outcomes = (await atNodes.ConfigureAwait(false))
            .SelectMany(nodes => nodes)
            .OrderBy(node => node.Value.Condition == NodeCondition.Answered)
            .DistinctBy(node => node.Key)
            .ToDictionary();
        (VaultException? failure, bool isSharingEnded) = await atVault.ConfigureAwait(false);
        LoginsEnded? vault =
            servers.Vault is null ? null
            : failure is null ? LoginsEnded.Ended
            : LoginsEnded.Failed;
        return new LockOut(vault, outcomes, isSharingEnded) { VaultError = failure };
    }

    /// <summary>
    /// Withdraws all grants, and returns whether sharing has ended. While two root keys open the account, it withdraws nothing, because a
    /// Change by this device would remove the other root. Sharing has then ended only if the vault has paused it, or there are no grants.
    /// </summary>
    internal static async Task<bool> EndSharingAsync(VaultSession session, CancellationToken cancellation)
    {
        try
        {
            // An account whose keys await replacement is normally read-only. isSettling lifts that guard, which is safe here because a
            // withdrawal stores no new data under those keys.
            await session
                .InTurnAsync(() => session.ChangeInTurnAsync(WithdrawAll, cancellation, isSettling: true), cancellation)
                .ConfigureAwait(false);
            return true;
        }
        catch (VaultException twoRoots) when (twoRoots.Failure == VaultFailure.RootIsChanging)
        {
            return session.Received.State.Paused || session.State.Index.Grants.Count == 0;
        }

        Task WithdrawAll(ChangeDraft draft)
        {
            session.RequireSettledRoot();
            draft.WithdrawAll();
            return Task.CompletedTask;
        }
    }

    private static async Task<(VaultException? Failure, bool IsSharingEnded)> AtVaultAsync(
        VaultOptions? vault,
        SecretBytes? root,
        CancellationToken cancellation
    )
    {
        if (vault is null)
        {
            return (null, true);
        }

        (VaultException? failure, bool isPaused) = await EndLoginsAsync(vault, cancellation).ConfigureAwait(false);
        try
        {
            using VaultSession? session = root is null
                ? null
                : (await ShownKeyrings.OpenAsync(vault, root, cancellation).ConfigureAwait(false)).Session;
            return (failure, session is null ? isPaused : await EndSharingAsync(session, cancellation).ConfigureAwait(false));
        }
        catch (VaultException)
        {
            // The root on this device may be outdated, so the failure is ignored. The key replacement ends the sharing later, with the root
            // that it recovers.
            return (failure, isPaused);
        }
    }

    private static async Task<(VaultException? Failure, bool IsPaused)> EndLoginsAsync(VaultOptions vault, CancellationToken cancellation)
    {
        using var calls = new VaultCalls(vault);
        try
        {
            return (null, (await calls.EndLoginsAsync(cancellation).ConfigureAwait(false)).Paused);
        }
        catch (VaultException failure)
        {
            return (failure, false);
        }
    }
}
