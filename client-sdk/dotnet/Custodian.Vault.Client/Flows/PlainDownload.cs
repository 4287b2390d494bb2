using Custodian.Vault.Folders;

namespace Custodian.Vault.Flows;

/// <summary>Writes the plain download (export.md, section 6). If something cannot be read, writes the rest.</summary>
/// <param name="session">The account.</param>
/// <param name="storing">Reads the contents.</param>
/// <param name="top">The vault's folder whose contents are written; empty for the whole vault.</param>
internal sealed class PlainDownload(VaultSession session, StoringFlow storing, string top)
{
    private readonly List<(string Name, VaultException Reason)> _missing = [];

    /// <summary>It takes and throws the same as the export.</summary>
    internal async Task WriteAsync(string path, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        (ExportFolder folder, PlainPaths paths, VaultFolders folders) = (new(path), new(top), new(session));
        await TryAsync(ExportFlow.Index, () => ExportFlow.ReadIndexAsync(folders, cancellation), cancellation).ConfigureAwait(false);
        Array.ForEach(
            [.. folders.ListFolders().Where(IsWanted).Order(StringComparer.Ordinal).Prepend(top).Select(paths.OfFolder)],
            folder.Make
        );
        IEnumerable<VaultItem> items = folders.List().Where(item => IsWanted(item.Folder));
        foreach (VaultItem item in items.OrderBy(one => one.Changed).ThenBy(one => one.Id.ToString(), StringComparer.Ordinal))
        {
            string name = paths.OfItem(item.Folder, item.Card.Name, item.Card.Type, item.Card.File);
            Task WriteItemAsync() => folder.WriteAsync(name, file => storing.GetAsync(item, file, progress, cancellation));
            await TryAsync(name, WriteItemAsync, cancellation).ConfigureAwait(false);
        }

        if (_missing.Count > 0)
        {
            string lines = string.Concat(_missing.Select(failure => $"{failure.Name}: {failure.Reason.Message}\n"));
            string note = $"These could not be read from the vault, and are missing here:\n{lines}";
            await folder
                .WriteAsync(paths.OfItem(top, "MISSING", "text/plain", null), ExportFlow.Text(note, cancellation))
                .ConfigureAwait(false);
        }

        folder.SyncNames();
        if (_missing.Count > 0)
        {
            throw VaultException.OfSome("missing in the folder", _missing);
        }
    }

    private bool IsWanted(string folder) => top.Length == 0 || FolderPath.IsWithin(folder, top);

    private Task TryAsync(string name, Func<Task> write, CancellationToken cancellation) =>
        ExportFlow.TryAsync(session, _missing, name, write, cancellation);
}
