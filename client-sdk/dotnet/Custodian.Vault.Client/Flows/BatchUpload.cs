namespace Custodian.Vault.Flows;

/// <summary>Stores several contents with one Change, because each Change counts as a write, and saves the device's whole state.</summary>
internal sealed class BatchUpload(VaultSession session)
{
    private readonly StoringFlow _storing = new(session, new PendingFolder(path: null, session.Options.TimeProvider));

    /// <summary>A crash before the Change leaves uploads, which the vault deletes after a day.</summary>
    internal async Task StoreAsync(IAsyncEnumerable<(AttributeId Id, Stream Data, VaultCard Card)> contents, CancellationToken cancellation)
    {
        session.Calls.RequireLogin();
        List<PendingPut> puts = [];
        try
        {
            await foreach ((AttributeId id, Stream data, VaultCard given) in contents.WithCancellation(cancellation).ConfigureAwait(false))
            {
                InputCheck.Check(given);
                Card card = new(given.Name, given.Type, StoredFileName.Apply(given).File, Size: 0, session.NowMs);
                puts.Add(await _storing.UploadAsync(id, data, card, progress: null, cancellation).ConfigureAwait(false));
            }

            await session.ChangeAsync(Draw, cancellation).ConfigureAwait(false);
        }
        finally
        {
            puts.ForEach(put => put.Dispose());
        }

        void Draw(ChangeDraft draft) =>
            puts.ForEach(put => draft.Put(put.Attribute, session.State.NewestVersion(put.Attribute) + 1, put.Key, put.Card, put.Content));
    }
}
