using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>Destroys a key that a former level still keeps, because a walk was broken off before its last step.</summary>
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

        // Without an account, every key would look like a former one.
        if ((await ShownKeyrings.AskAsync(servers.Vault!, cancellation).ConfigureAwait(false)).Present.Length == 0)
        {
            throw new NewKeyException(NewKeyObstacle.VaultMissing);
        }

        KeptRoot kept = await level.GiveBackAsync(FitsAsync, cancellation).ConfigureAwait(false);
        bool isPresent = await FitsAsync(kept.Root).ConfigureAwait(false);
        await saved.GiveUpAsync(kept.Unopened, cancellation).ConfigureAwait(false);
        await (isPresent ? level.DestroyOthersAsync(cancellation) : level.DestroyAllAsync(cancellation)).ConfigureAwait(false);
        return !isPresent;

        Task<bool> FitsAsync(SecretBytes key) => WalkSurvey.FitsAsync(servers.Vault, key, cancellation);
    }
}
