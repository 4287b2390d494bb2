namespace Custodian.Vault.Service.Contents;

/// <summary>
/// A file without data that holds some space of the disk. To delete a content, SQLite must first write. If another program has filled the
/// disk, the vault gives this file up for that write. Thread-safe.
/// </summary>
internal sealed class ReservedDiskSpace(string data)
{
    /// <summary>Twice the size at which SQLite begins to reuse its write-ahead log.</summary>
    private const long Bytes = 8 << 20;

    private readonly string _path = Path.Combine(data, "spare-room");

    private long FreeBytes => new DriveInfo(data).AvailableFreeSpace;

    /// <summary>Makes the file if it is missing and the disk has room. After a crash or a failure, the next call makes it.</summary>
    internal void Keep() =>
        Attempt(() =>
        {
            if (new FileInfo(_path) is not { Exists: true, Length: Bytes } && FreeBytes >= 2 * Bytes)
            {
                var options = new FileStreamOptions
                {
                    Mode = FileMode.Create,
                    Access = FileAccess.Write,
                    PreallocationSize = Bytes,
                    UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
                };
                using var file = new FileStream(_path, options);
                file.SetLength(Bytes);
            }
        });

    /// <summary>Deletes the file if the disk is full or nearly so.</summary>
    internal void ReleaseIfNeeded() =>
        Attempt(() =>
        {
            if (FreeBytes < Bytes)
            {
                File.Delete(_path);
            }
        });

    private static void Attempt(Action act)
    {
        try
        {
            act();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The vault works without this file. If the disk fails, the next write of the database says so.
        }
    }
}
