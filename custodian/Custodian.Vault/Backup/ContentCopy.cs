using Custodian.Server.Files;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Backup;

/// <summary>The contents of a backup or a restore.</summary>
/// <param name="Folder">Where they are now.</param>
/// <param name="Contents">How many the database names.</param>
/// <param name="Copied">How many of them were copied this time.</param>
/// <param name="Bytes">The size of all.</param>
/// <param name="Unreadable">The files that are missing where they came from, or that the disk cannot read.</param>
internal sealed record CopiedVault(string Folder, long Contents, long Copied, long Bytes, IReadOnlyList<string> Unreadable)
{
    /// <summary>Which contents are not in the copy; the first three by name.</summary>
    internal string Missing =>
        $"{Unreadable.Count} of {Contents} contents cannot be read: {string.Join(", ", Unreadable.Take(3))}{(Unreadable.Count > 3 ? " …" : "")}";
}

/// <summary>Copies the contents that a database names from one folder to another.</summary>
internal static class ContentCopy
{
    /// <summary>
    /// Copies what is not there yet. A file that cannot be read does not stop the others: a damaged disk must not keep everybody's data
    /// out of the backups.
    /// </summary>
    /// <exception cref="IOException">The target cannot be written.</exception>
    internal static CopiedVault Run(string database, ContentFolder source, ContentFolder target, CancellationToken cancellation)
    {
        List<(string File, long Size, ObjectHash Hash)> contents = (VaultDatabase.Options("") with { Path = database }).Read(
            VaultBackup.ReadContents
        );

        long copied = 0;
        List<string> unreadable = [];
        foreach ((string file, long size, _) in contents)
        {
            cancellation.ThrowIfCancellationRequested();
            if (new FileInfo(target.PathOf(file)) is { Exists: true } there && there.Length == size)
            {
                continue;
            }

            string unfinished = Path.Combine(target.Uploads, file);
            try
            {
                DurableFile.CopyPrivately(source.PathOf(file), unfinished);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException && !IsReadable(source.PathOf(file)))
            {
                File.Delete(unfinished);
                unreadable.Add(file);
                continue;
            }

            File.Move(unfinished, target.PathOf(file), overwrite: true);
            copied++;
        }

        DurableFile.SyncFolderOf(target.PathOf("any"));
        string folder = Path.GetDirectoryName(target.Content)!;
        return new CopiedVault(folder, contents.Count, copied, contents.Sum(content => content.Size), unreadable);
    }

    private static bool IsReadable(string path)
    {
        try
        {
            using FileStream file = File.OpenRead(path);
            file.CopyTo(Stream.Null);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
