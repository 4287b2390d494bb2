using System.Security.Cryptography;
using Custodian.Server.Files;

namespace Custodian.Vault.Service.Contents;

/// <summary>
/// The files beside the database. The folder <c>uploads</c> holds unfinished contents, <c>content</c> holds whole ones, and <c>aside</c>
/// holds files that no row names. File names are random, and a file keeps its name when it moves to another folder. A vault on S3 uses
/// only <c>uploads</c>.
/// </summary>
internal sealed class ContentFolder(string data) : IWholeContents
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    internal string Content { get; } = Path.Combine(data, "content");

    internal string Uploads { get; } = Path.Combine(data, "uploads");

    internal string Aside { get; } = Path.Combine(data, "aside");

    internal ReservedDiskSpace Spare { get; } = new(data);

    public string Place => Content;

    /// <summary>Free space of the disk, in bytes.</summary>
    internal long FreeBytes => new DriveInfo(data).AvailableFreeSpace;

    /// <summary>Refuses to store more when the disk is nearly full. So people can still read, delete and withdraw.</summary>
    /// <exception cref="IOException">The disk has less free space than the reserve.</exception>
    internal void RequireReserve(long reserve)
    {
        if (FreeBytes < reserve)
        {
            throw new IOException("the disk has too little free space to store, share or ask more; see quota:reserve_mib");
        }
    }

    /// <summary>Makes the folders that are missing.</summary>
    internal void Make()
    {
        foreach (string folder in (string[])[Content, Uploads, Aside])
        {
            Directory.CreateDirectory(folder, OwnerOnly | UnixFileMode.UserExecute);
        }

        DurableFile.SyncFolderOf(Content);
    }

    /// <summary>A name for a new file.</summary>
    internal static string DrawName() => RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>Whether a file has such a name. Others are not the vault's.</summary>
    internal static bool IsName(string file) => file.Length == 32 && file.All(char.IsAsciiHexDigitLower);

    internal string PathOf(string file) => Path.Combine(Content, file);

    internal string PathOfUpload(string file) => Path.Combine(Uploads, file);

    /// <summary>How much of an upload has arrived.</summary>
    internal long LengthOfUpload(string file)
    {
        var info = new FileInfo(PathOfUpload(file));
        return info.Exists ? info.Length : 0;
    }

    /// <summary>Opens the file of an upload to append data. Makes the file if it is missing.</summary>
    /// <exception cref="IOException">The disk is full or fails.</exception>
    internal FileStream OpenUpload(string file) =>
        new(
            PathOfUpload(file),
            new FileStreamOptions
            {
                Mode = FileMode.OpenOrCreate,
                Access = FileAccess.ReadWrite,
                BufferSize = 0,
                UnixCreateMode = OwnerOnly,
            }
        );

    /// <summary>
    /// Syncs the file, and moves it. After a crash later than the move, it is a content, which <see cref="HoldsAsync"/> finds.
    /// </summary>
    /// <remarks>
    /// After a failed sync, the cache still has the right bytes, and a second sync succeeds without writing them. So no call may continue
    /// with this file. It loses its name first, because the process may not live to delete it. The client then sends all bytes again.
    /// </remarks>
    public Task StoreAsync(string name, string path, ObjectHash hash, CancellationToken cancellation)
    {
        string syncing = PathWhileSyncing(name);
        File.Move(path, syncing, overwrite: true);
        try
        {
            DurableFile.Sync(syncing);
            File.Move(syncing, PathOf(name), overwrite: true);
            DurableFile.SyncFolderOf(PathOf(name));
        }
        catch (IOException)
        {
            // No row calls the upload whole yet, so no version needs these files.
            File.Delete(syncing);
            File.Delete(PathOf(name));
            throw;
        }

        return Task.CompletedTask;
    }

    public Task<bool> HoldsAsync(string name, long size, CancellationToken cancellation)
    {
        bool holds = new FileInfo(PathOf(name)) is { Exists: true } file && file.Length == size;
        if (holds)
        {
            // The process that moved the file may have ended before it synced the folder.
            DurableFile.SyncFolderOf(PathOf(name));
        }

        return Task.FromResult(holds);
    }

    public Task<Stream?> OpenAsync(string name, long offset, CancellationToken cancellation)
    {
        try
        {
            var options = new FileStreamOptions { BufferSize = 0, Options = FileOptions.SequentialScan };
            return Task.FromResult<Stream?>(new FileStream(PathOf(name), options) { Position = offset });
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return Task.FromResult<Stream?>(null);
        }
    }

    public Task DeleteAsync(string name, CancellationToken cancellation)
    {
        File.Delete(PathOfUpload(name));
        File.Delete(PathWhileSyncing(name));
        File.Delete(PathOf(name));
        return Task.CompletedTask;
    }

    public IAsyncEnumerable<string> ListAsync(CancellationToken cancellation) =>
        Directory.EnumerateFiles(Content).Select(path => Path.GetFileName(path)).Where(IsName).ToAsyncEnumerable();

    /// <summary>
    /// Moves a file that no row names to the folder <c>aside</c>. It is not deleted at once, because somebody may have restored an older
    /// database by mistake.
    /// </summary>
    internal void SetAside(string path, DateTimeOffset now)
    {
        string aside = Path.Combine(Aside, Path.GetFileName(path));

        // The time comes first. After a crash in between, a file with its old time would be deleted at once.
        File.SetLastWriteTimeUtc(path, now.UtcDateTime);
        File.Move(path, aside, overwrite: true);
    }

    private string PathWhileSyncing(string name) => PathOfUpload($"{name}.syncing");
}
