using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// Destroys a former key that the custodians or the service still keep, because its replacement was interrupted before the last step.
/// </summary>
internal static class FormerKeyFlow
{
    /// <summary>See <see cref="UserServers.DestroyFormerKeyAsync"/>.</summary>
    internal static async Task<bool> RunAsync(UserServers servers, RootHolder kind, NewKeyQuestions ask, CancellationToken cancellation)
    {
        SavedKeys saved = new(ask, servers.Vault, offersEach: true);
        using RecordLevel level = new(kind, servers, ask, saved);
        LevelState state = await level.LookAsync(lockOut: null, cancellation).ConfigureAwait(false);
        if (state.ShortageToLeave is { } shortage)
        {
            throw shortage is TokenRejectedException ? shortage : new NewKeyException(NewKeyObstacle.NodesMissing, shortage);
        }

        if (!state.CanGiveBack || state.IsLocked)
        {
            return true;
        }

        // A key is kept if it opens the user's vault. If the vault shows no account, the present key cannot be told from a former key, so
        // nothing is destroyed.
        ShownKeyrings shown = await ShownKeyrings.AskAsync(servers.Vault!, cancellation).ConfigureAwait(false);
        if (shown.Present.Length == 0)
        {
            throw new NewKeyException(NewKeyObstacle.VaultMissing);
        }

        KeptRoot kept = await level.GiveBackAsync(FitsAsync, cancellation).ConfigureAwait(false);
        bool isPresent = await FitsAsync(kept.Root).ConfigureAwait(false);
        await saved.GiveUpAsync(kept.Unopened, cancellation).ConfigureAwait(false);
        if (isPresent)
        {
            await level.DestroyOthersAsync(cancellation).ConfigureAwait(false);
            return false;
        }

        await level.DestroyAllAsync(cancellation).ConfigureAwait(false);
        return true;

        Task<bool> FitsAsync(SecretBytes key) => WalkSurvey.FitsAsync(servers.Vault, key, cancellation);
    }
}
