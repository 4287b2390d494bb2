using Custodian.Client;
using Custodian.Vault.Transport;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// The first step after a theft (new-key.md section 2). It needs no secret and no quorum, and removes no way into the vault.
/// </summary>
internal static class LockOutFlow
{
    /// <summary>Asks all servers at once, so that one that hangs delays no other.</summary>
    internal static async Task<LockOut> RunAsync(UserServers servers, SecretBytes? root, CancellationToken cancellation)
    {
        CustodianClient?[] clients = [servers.Custodians, servers.Service?.Client];
        var atNodes = Task.WhenAll(
            clients.OfType<CustodianClient>().Select(client => client.EndLoginsAsync(client.Custodians.Nodes, cancellation))
        );
        var atVault = AtVaultAsync(servers.Vault, root, cancellation);
        await Task.WhenAll(atNodes, atVault).ConfigureAwait(false);

        // One node may serve both sets. Its worse answer counts.
        var outcomes = (await atNodes.ConfigureAwait(false))
            .SelectMany(nodes => nodes)
            .OrderBy(node => node.Value.Condition == NodeCondition.Answered)
            .DistinctBy(node => node.Key)
            .ToDictionary();
        (VaultException? failure, bool isSharingEnded) = await atVault.ConfigureAwait(false);
        LoginsEnded? vault =
            servers.Vault is null ? null
            : failure is null ? LoginsEnded.Ended
            : failure.IsUnknownCall ? LoginsEnded.Unsupported
            : LoginsEnded.Failed;
        return new LockOut(vault, outcomes, isSharingEnded) { VaultError = vault == LoginsEnded.Failed ? failure : null };
    }

    /// <summary>
    /// Withdraws all grants, unless two roots open the account: a Change by this device would drop the other one. Returns whether nobody
    /// can read a grant now.
    /// </summary>
    internal static async Task<bool> EndSharingAsync(VaultSession session, CancellationToken cancellation)
    {
        try
        {
            // This Change stores nothing, so former keys may sign it, as they may sign one that settles.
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
            // The device's root may be outdated. That must not keep the walk from going on with the level's root.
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
