using Custodian.Vault.Flows;

namespace Custodian.Vault.Imports;

/// <summary>A version that an import stores, with its number in the account.</summary>
internal sealed record NewVersion(AttributeId Attribute, uint Version, Card Card, ExportFile File);

/// <summary>Stores many versions with few Changes, because a vault limits the Changes of an account.</summary>
/// <param name="session">The account.</param>
/// <param name="planned">The state for which the versions were chosen.</param>
internal sealed class ImportUpload(VaultSession session, DeviceState planned)
{
    // A crash loses at most one batch. A batch ends with the file that reaches one of these.
    private const int BatchVersions = 100;
    private const long BatchBytes = 32 << 20;

    private readonly HashSet<ObjectHash> _known = [.. planned.Index.Versions.Values.Select(held => held.Content)];

    // An upload that breaks off is not kept. The next import sends the version again, so a resumed upload would store it twice.
    private readonly StoringFlow _storing = new(session, new PendingFolder(path: null, session.Options.TimeProvider));

    internal async Task StoreAsync(NewVersion[] versions, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        (int first, long bytes) = (0, 0);
        for (int end = 1; end <= versions.Length; end++)
        {
            bytes += versions[end - 1].Card.Size;
            if (end == versions.Length || end - first == BatchVersions || bytes >= BatchBytes)
            {
                await StoreBatchAsync(versions[first..end], progress, cancellation).ConfigureAwait(false);
                (first, bytes) = (end, 0);
            }
        }
    }

    /// <summary>A crash before the Change leaves uploads, which the vault deletes after a day.</summary>
    private async Task StoreBatchAsync(NewVersion[] batch, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        List<PendingPut> puts = [];
        try
        {
            foreach ((AttributeId itemId, _, Card card, ExportFile file) in batch)
            {
                await using Stream content = file.Open();
                puts.Add(await _storing.UploadAsync(itemId, content, card, progress, cancellation).ConfigureAwait(false));
                if (puts[^1].OpenCard() != card)
                {
                    throw new IOException($"{file.Path} has changed during the import");
                }
            }

            await session.ChangeAsync(Draw, cancellation).ConfigureAwait(false);
            _known.UnionWith(puts.Select(put => put.Content));
        }
        finally
        {
            puts.ForEach(put => put.Dispose());
        }

        void Draw(ChangeDraft draft)
        {
            RequireUndisturbed(session.State, batch);
            foreach ((NewVersion version, PendingPut put) in batch.Zip(puts))
            {
                draft.Put(put.Attribute, version.Version, put.Key, put.Card, put.Content);
            }
        }
    }

    /// <summary>Another device may import the same export, or change an item that gets versions here.</summary>
    private void RequireUndisturbed(DeviceState state, NewVersion[] batch)
    {
        HashSet<Card> cards = [.. batch.Select(version => version.Card)];
        if (
            batch.DistinctBy(next => next.Attribute).Any(next => next.Version != state.NewestVersion(next.Attribute) + 1)
            || state.Index.Versions.Values.Any(held =>
                !_known.Contains(held.Content) && cards.Contains(state.Cards[(held.Attribute, held.Version)])
            )
        )
        {
            throw new VaultException(VaultFailure.Outdated, "another device has just changed the same items");
        }
    }
}
