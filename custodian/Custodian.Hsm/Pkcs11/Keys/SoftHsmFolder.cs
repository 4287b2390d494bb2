using Custodian.Protocol;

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
    /// <exception cref="HsmException">This user has no room for the token's file.</exception>
    public void RequireRoom()
    {
        var size = new FileInfo(Path.Combine(path, TokenFile)).Length;
        try
        {
            var name = Path.Combine(path, $"{Guid.NewGuid():n}.trial");
            using var trial = File.OpenHandle(name, FileMode.CreateNew, FileAccess.Write, options: FileOptions.DeleteOnClose);
            RandomAccess.Write(trial, new byte[size], 0);
        }
        catch (IOException e) when (e.HResult == OverQuota || (e.HResult == DiskFull && new DriveInfo(path).AvailableFreeSpace < size))
        {
            // The class is not Fatal, because the same login works as soon as there is room.
            var why = $"The disk of {path} is full, and a login would destroy SoftHSM's token there; make room first.";
            throw new HsmException(HsmErrorClass.Login, 0, RoomCheck, why);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Only the trial needs a free inode and a writable folder.
        }
    }

    /// <summary>Comes after a login, and after keys were made or destroyed.</summary>
    /// <exception cref="HsmException">The disk may lack the change.</exception>
    public void Sync()
    {
        foreach (var name in Directory.GetFiles(path, "*.object"))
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
