using Custodian.Platform;

namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>
/// The folder in which SoftHSM keeps a token. SoftHSM syncs none of its files, and at each login it empties the token's own file and writes
/// it again. If that write fails, the token is lost.
/// </summary>
internal sealed class SoftHsmFolder(string path)
{
    /// <summary>The <see cref="HsmException.Function"/> of a login that was left out.</summary>
    public const string RoomCheck = "room for the token";

    private const string TokenFile = "token.object";
    private const int DiskFull = 28;
    private const int ReadOnlyDisk = 30;
    private const int OverQuota = 122;

    /// <summary>Null for another HSM, and if the folder is not where the settings of SoftHSM and the serial number say.</summary>
    public static SoftHsmFolder? Find(TokenDescription token)
    {
        try
        {
            var tokens = token.Manufacturer.StartsWith("SoftHSM", StringComparison.Ordinal) ? ReadTokenDirectory() : null;
            var own = (tokens is null ? [] : Directory.GetDirectories(tokens)).FirstOrDefault(folder =>
                folder.Replace("-", "", StringComparison.Ordinal).EndsWith(token.Serial, StringComparison.Ordinal)
            );
            return own is not null && File.Exists(Path.Combine(own, TokenFile)) ? new(own) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Comes before a login. Only a trial knows this user's quota, and whether they may use the blocks that root reserves.</summary>
    /// <exception cref="HsmException">This user has no room for the token's file, or the disk fails.</exception>
    public void RequireRoom()
    {
        var (size, isMade) = (0L, false);
        try
        {
            size = new FileInfo(Path.Combine(path, TokenFile)).Length;
            var name = Path.Combine(path, $"{Guid.NewGuid():n}.trial");
            using var trial = File.OpenHandle(name, FileMode.CreateNew, FileAccess.Write, options: FileOptions.DeleteOnClose);
            isMade = true;
            RandomAccess.Write(trial, new byte[size], 0);
            DiskSync.File(trial, name);
        }
        catch (IOException e) when (isMade || (e.HResult is DiskFull or OverQuota && new DriveInfo(path).AvailableFreeSpace < size))
        {
            // The class is not Fatal, because the same login works as soon as there is room.
            var cause = e is DiskSyncException failed ? $"failed to store a file ({failed.Reason})" : "is full";
            var why = $"The disk of {path} {cause}, and a login would destroy SoftHSM's token there; correct that first.";
            throw new HsmException(HsmErrorClass.Login, 0, RoomCheck, why);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Only the trial needs a free inode and a writable folder.
        }
    }

    /// <summary>Makes keys, and syncs them. If that fails, it removes them, because the cache would make them look sound.</summary>
    /// <exception cref="HsmException">The keys were not made, or the disk failed.</exception>
    public T Add<T>(Func<T> makeKeys)
    {
        var former = ListObjects();
        var made = makeKeys();
        try
        {
            Sync();
            return made;
        }
        catch (HsmException)
        {
            Guard(() => Array.ForEach([.. ListObjects().Except(former)], File.Delete));
            throw;
        }
    }

    /// <summary>Comes after a login, and after a key was destroyed.</summary>
    /// <exception cref="HsmException">The disk may lack the change.</exception>
    public void Sync()
    {
        foreach (var name in ListObjects())
        {
            Guard(() =>
            {
                using var file = File.OpenHandle(name, share: FileShare.ReadWrite);
                DiskSync.File(file, name);
            });
        }
        Guard(() => DiskSync.FolderOf(Path.Combine(path, TokenFile)));
        Guard(() => DiskSync.FolderOf(path));
    }

    private string[] ListObjects() => Directory.Exists(path) ? Directory.GetFiles(path, "*.object") : [];

    private static void Guard(Action sync)
    {
        try
        {
            sync();
        }
        catch (DiskSyncException e) when (e.HResult != ReadOnlyDisk)
        {
            throw new HsmException(HsmErrorClass.Fatal, 0, "fsync", $"SoftHSM's token may be damaged: {e.Message}.", e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // This process has not changed the file: it is read-only or another user's, or another process has destroyed its key.
        }
    }

    /// <summary>Looks for the settings where SoftHSM does, on Debian and on other systems.</summary>
    private static string? ReadTokenDirectory()
    {
        string?[] places =
        [
            Environment.GetEnvironmentVariable("SOFTHSM2_CONF"),
            $"{Environment.GetEnvironmentVariable("HOME")}/.config/softhsm2/softhsm2.conf",
            "/etc/softhsm/softhsm2.conf",
            "/etc/softhsm2.conf",
        ];
        return (places.FirstOrDefault(File.Exists) is { } settings ? File.ReadAllLines(settings) : [])
            .Select(line => line.Split('#')[0].Split('=', StringSplitOptions.TrimEntries))
            .LastOrDefault(setting => setting is ["directories.tokendir", _])
            ?[1];
    }
}
