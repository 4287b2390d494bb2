using Custodian.Client.Files;

namespace Custodian.Vault.Flows;

/// <summary>The folder of an export. A file gets its name only when it is whole and on the disk, so nobody keeps half a document.</summary>
internal sealed class ExportFolder(string path) : IExportTarget
{
    /// <summary>The file that is being written. Only a crash leaves it behind.</summary>
    internal const string Unfinished = "unfinished.part";

    private readonly List<string> _unsynced = [];

    public string Kind => "folder";

    /// <summary>Makes a folder in it.</summary>
    public void Make(string folder) => OwnerFile.MakeFolder(Path.Combine(path, folder));

    /// <summary>Writes a file, or nothing.</summary>
    /// <param name="name">The file, below the folder of the export.</param>
    /// <param name="write">Writes the content.</param>
    /// <exception cref="IOException">The file cannot be written, or exists already.</exception>
    public async Task WriteAsync(string name, Func<Stream, Task> write)
    {
        string part = Path.Combine(path, Unfinished);
        FileStream file = PrivateAccess.OpenWrite(part, FileMode.CreateNew);
        try
        {
            await using (file)
            {
                await write(file).ConfigureAwait(false);
                DiskSync.File(file);
            }

            SharedFile.Move(part, Path.Combine(path, name));
        }
        catch
        {
            SharedFile.Delete(part);
            throw;
        }

        _unsynced.Add(Path.Combine(path, name));
    }

    public async Task EndAsync(Func<Stream, Task> writeList)
    {
        SyncNames();
        await WriteAsync(ExportList.Name, writeList).ConfigureAwait(false);
        SyncNames();
    }

    /// <summary>Waits until the disk has the names of all files so far. That takes one sync for each folder, and not for each file.</summary>
    /// <exception cref="IOException">The disk fails.</exception>
    internal void SyncNames()
    {
        foreach (string file in _unsynced.DistinctBy(Path.GetDirectoryName))
        {
            DiskSync.FolderOf(file);
        }

        _unsynced.Clear();
    }
}
