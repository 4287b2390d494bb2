using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// The keys that the user has saved or given up during one key replacement. Every root is checked by <see cref="ReleaseAsync"/> before it
/// is destroyed.
/// </summary>
/// <param name="ask">The questions for the user.</param>
/// <param name="vault">The vault; null if there is none.</param>
/// <param name="offersEach">Whether the user is offered every root as a file, even a root that may be destroyed without a copy.</param>
internal sealed class SavedKeys(NewKeyQuestions ask, VaultOptions? vault, bool offersEach = false)
{
    // The keys that the user has saved as files. This class does not own them, and must not dispose them.
    private readonly List<SecretBytes> _saved = [];

    /// <summary>Offers the user a key as a file, and remembers the key if they save it.</summary>
    /// <exception cref="NewKeyException">The offer is required, and the user has not saved the key.</exception>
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

    /// <summary>
    /// Returns only if the root may be destroyed. The user must first save a root that they brought themselves, or that still opens a
    /// vault. If no vault is configured, the root is assumed to open a vault elsewhere.
    /// </summary>
    /// <exception cref="NewKeyException">The user had to save the root, and has not.</exception>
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

    /// <summary>Asks the user to agree that records are destroyed whose keys are unknown, because no secret has opened them.</summary>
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
