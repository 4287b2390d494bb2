namespace Custodian.Vault.Imports;

/// <summary>
/// Stores what an export has and the account lacks (export.md, section 5). It checks everything before it stores anything.
/// </summary>
internal sealed class ImportFlow(VaultSession session)
{
    private const int MostVersions = 15_000;
    private const int ObjectBytes = 4096;

    private readonly VaultFolders _folders = new(session);

    internal async Task<VaultImport> RunAsync(Func<ExportFiles> open, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        session.Calls.RequireLogin();

        // An export can have 100,000 files, so listing them must not block an app's UI thread.
        using ExportFiles files = await Task.Run(open, cancellation).ConfigureAwait(false);
        await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        await _folders.RefreshAsync(cancellation).ConfigureAwait(false);
        session.RequireWritable();
        ImportSource source = await ImportSource
            .ReadAsync(files, QuotaCheck.Of(session).LargestContent, cancellation)
            .ConfigureAwait(false);
        DeviceState state = session.State;
        Step[] steps = Plan(source, state);
        NewVersion[] versions = [.. steps.SelectMany(step => step.Versions)];
        HashSet<AttributeId> atTop = [.. _folders.List().Where(item => item.Folder is "").Select(item => item.Id)];
        FolderEdit numbering = FolderEdit.MakeUnique(
            steps.Where(step => step.Versions.Length > 0 || atTop.Contains(step.Id)).Select(step => step.Id)
        );
        FolderEdit[] edits = [.. source.Folders.Select(FolderEdit.MakeFolder), .. steps.Select(step => step.Edit), numbering];
        await CheckAsync(versions, edits, cancellation).ConfigureAwait(false);

        // A crash between the two steps leaves items at the top. The next import files them, but puts none into the trash.
        await new ImportUpload(session, state).StoreAsync(versions, progress, cancellation).ConfigureAwait(false);
        bool canFile = _folders.State != FoldersState.Newer;
        FolderReport? filing = canFile ? await _folders.EditAsync(edits, cancellation).ConfigureAwait(false) : null;

        int stored = steps.Count(step => step.Versions.Length > 0);
        return new VaultImport(stored, steps.Length - stored, source.Skipped, filing);
    }

    private static Step StepOf(FoundItem item, ImportRule rule, DeviceState state)
    {
        (HeldItem? into, int known) = rule.Decide([.. item.Versions.Select(version => version.Card)]);
        (AttributeId id, uint newest) = into is null ? (AttributeId.Draw(), 0) : (into.Id, state.NewestVersion(into.Id));
        ListedItem listed = item.Newest;
        return new Step(
            id,
            [.. item.Versions[known..].Select((version, at) => new NewVersion(id, newest + 1 + (uint)at, version.Card, version.File))],
            new FolderEdit((layout, _) => layout.Adopt(id, listed.Folder, listed.Renamed, into is null ? listed.Trashed : null)),
            listed.Trashed is not null
        );
    }

    /// <summary>The trash comes last, so that a crash seldom leaves something of it outside.</summary>
    private Step[] Plan(ImportSource source, DeviceState state)
    {
        ILookup<AttributeId, Card> cards = state
            .Cards.OrderBy(card => card.Key.Version)
            .ToLookup(card => card.Key.Attribute, card => card.Value);
        var rule = new ImportRule(
            _folders.Filed(state).Select(item => new HeldItem(item.Id, [.. cards[item.Id]], item.Trashed is not null))
        );
        return [.. source.Items.Select(item => StepOf(item, rule, state)).OrderBy(step => step.IsTrashed)];
    }

    private async Task CheckAsync(NewVersion[] versions, FolderEdit[] edits, CancellationToken cancellation)
    {
        RequireRoom(versions);
        IEnumerable<VaultItem> coming = versions
            .Reverse()
            .Select(next => new VaultItem(next.Attribute, next.Version, new VaultCard(next.Card.Name), next.Card.Size, Changed: default));
        if (!_folders.HasRoomFor(edits, coming.Concat(session.State.List()).DistinctBy(item => item.Id)))
        {
            throw VaultException.OfExport("its folders and names are too many or too long for your vault");
        }

        foreach (NewVersion version in versions)
        {
            await ExportFiles.CheckAsync(version.File, Stream.Null, cancellation).ConfigureAwait(false);
        }
    }

    private void RequireRoom(NewVersion[] versions)
    {
        long size = versions.Sum(version => Content.SizeOf(version.File.Size) + ObjectBytes);
        VaultQuota quota = QuotaCheck.Of(session);
        if (versions.Length > 0 && quota.Used + size > quota.Limit)
        {
            throw VaultException.Full(
                $"nothing was imported: it needs {ByteCount.Text(size)}, and {ByteCount.Text(quota.Used)} of {ByteCount.Text(quota.Limit)} are used"
            );
        }

        if (versions.Length > 0 && session.State.Index.Versions.Count + versions.Length > MostVersions)
        {
            throw VaultException.Full($"nothing was imported: your vault would have more than {MostVersions} versions");
        }
    }

    /// <summary>What the import does for one item of the list.</summary>
    /// <param name="Id">The item of the account.</param>
    /// <param name="Versions">Those that the account lacks, the oldest first.</param>
    /// <param name="Edit">Gives it its place.</param>
    /// <param name="IsTrashed">Whether the export has it in the trash.</param>
    private sealed record Step(AttributeId Id, NewVersion[] Versions, FolderEdit Edit, bool IsTrashed);
}
