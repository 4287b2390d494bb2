using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// The keys that the user has saved or given up during one walk. Every root passes <see cref="ReleaseAsync"/> before it is destroyed.
/// </summary>
/// <param name="ask">The questions for the user.</param>
/// <param name="vault">The vault; null if there is none.</param>
/// <param name="offersEach">Whether nobody has offered the roots before. They are then offered also if they may go unsaved.</param>
internal sealed class SavedKeys(NewKeyQuestions ask, VaultOptions? vault, bool offersEach = false)
{
    // Their levels dispose them, at the end of the walk.
    private readonly List<SecretBytes> _saved = [];

    /// <exception cref="NewKeyException">The user must save it, and has not.</exception>
    internal async Task OfferAsync(KeyToSave offer, CancellationToken cancellation)
    {
        bool isSaved = await ask.SaveKey(offer, cancellation).ConfigureAwait(false);
        if (offer.IsRequired && !isSaved)
        {
            throw new NewKeyException(NewKeyObstacle.Declined);
        }

        if (isSaved && offer.Key is { } key)
        {
            _saved.Add(key);
        }
    }

    /// <summary>Returns once the root may be destroyed. Without a vault to ask, the root may open one.</summary>
    /// <exception cref="NewKeyException">The user must save it, and has not.</exception>
    internal async Task ReleaseAsync(SecretBytes root, CancellationToken cancellation)
    {
        if (_saved.Exists(root.FixedTimeEquals))
        {
            return;
        }

        bool opensVault = vault is null || (await ShownKeyrings.AskAsync(vault, cancellation).ConfigureAwait(false)).IsRootOfAny(root);
        bool isRequired = !WalkRule.MayDestroy(isSaved: false, isMade: VaultRoots.MadeFor(root.Span) is not null, opensVault);
        if (isRequired || offersEach)
        {
            await OfferAsync(new KeyToSave(WhichKey.Former, isRequired, root), cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Returns once records may be destroyed whose key nobody has seen.</summary>
    /// <exception cref="NewKeyException">The user does not agree.</exception>
    internal async Task GiveUpAsync(ImmutableArray<LeftoverRecord> records, CancellationToken cancellation)
    {
        bool mayGo = records.IsEmpty || (ask.GiveUpOthers is { } giveUp && await giveUp(records, cancellation).ConfigureAwait(false));
        if (!mayGo)
        {
            throw new NewKeyException(NewKeyObstacle.Declined);
        }
    }
}
