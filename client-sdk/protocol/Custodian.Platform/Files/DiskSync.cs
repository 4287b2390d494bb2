using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Platform;

/// <summary>The disk has not stored a file, or the names in a folder.</summary>
/// <remarks>
/// Linux reports a failed write only once, and then treats the cached data as written. So a second sync of the same file proves nothing:
/// the file must be written again from its source.
/// </remarks>
internal sealed class DiskSyncException(string path, int error)
    : IOException($"the disk failed to store {path} ({Marshal.GetPInvokeErrorMessage(error)}); check the disk", error)
{
    internal bool IsOfFolder { get; init; }

    /// <summary>The system's own words, such as "Input/output error".</summary>
    internal string Reason => Marshal.GetPInvokeErrorMessage(HResult);
}

/// <summary>Waits until the disk has a file, or the names in a folder. <c>BannedSymbols.txt</c> forbids the other ways.</summary>
/// <remarks>
/// On Unix this calls the system itself, because .NET's flush ignores the error EROFS. A file system that has stopped after a fault gives
/// that error, and has lost the data.
/// </remarks>
internal static class DiskSync
{
    private const int NotPermitted = 1;
    private const int Interrupted = 4;
    private const int DiskFailure = 5;
    private const int AccessDenied = 13;
    private const int Invalid = 22;
    private const int DiskFull = 28;

    private static bool IsApple => OperatingSystem.IsMacOS() || OperatingSystem.IsIOS() || OperatingSystem.IsTvOS();

    private static int NotSupported => IsApple ? 45 : 95;

    private static int CloseOnExec => IsApple ? 0x100_0000 : 0x8_0000;

    /// <summary>Syncs a file's content. A new name also needs <see cref="FolderOf"/>.</summary>
    /// <exception cref="IOException">The disk may lack the content.</exception>
    internal static void File(FileStream file)
    {
        file.Flush();
        File(file.SafeFileHandle, file.Name);
    }

    /// <summary>The same for a descriptor. A pipe, a terminal and a file system that cannot sync are no failure.</summary>
    internal static void File(SafeFileHandle file, string name)
    {
        if (OperatingSystem.IsWindows())
        {
#pragma warning disable RS0030 // On Windows, .NET reports the failure.
            RandomAccess.FlushToDisk(file);
#pragma warning restore RS0030
        }
        else if (Sync(file) is not 0 and int error)
        {
            throw new DiskSyncException(name, error);
        }
    }

    /// <summary>Syncs the folder of a file that was made, renamed or removed. On Windows this does nothing.</summary>
    /// <returns>False if this user may not open the folder, as with one that only accepts new files.</returns>
    /// <exception cref="DiskSyncException">A power cut may undo the change.</exception>
    internal static bool FolderOf(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return true;
        }

        // .NET cannot open folders.
        string folder = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))) ?? path;
        int descriptor = Open(Encoding.UTF8.GetBytes(folder + "\0"), CloseOnExec);
        int error = ErrorOf(descriptor);
        if (error is NotPermitted or AccessDenied)
        {
            return false;
        }

        using var opened = new SafeFileHandle(descriptor, ownsHandle: error == 0);
        error = error == 0 ? Sync(opened) : error;
        return error == 0 ? true : throw new DiskSyncException(folder, error) { IsOfFolder = true };
    }

    /// <summary>Makes a folder and the missing ones above it, and syncs their names. Keeps a folder that exists.</summary>
    /// <param name="isPrivate">Whether only its owner can enter the folder itself. Default false.</param>
    /// <returns>Its full path.</returns>
    internal static string MakeFolder(string path, bool isPrivate = false)
    {
        var folder = new DirectoryInfo(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)));
        if (folder is { Exists: false, Parent: { } parent })
        {
            MakeFolder(parent.FullName);
            if (isPrivate)
            {
                PrivateAccess.CreateFolder(folder.FullName);
            }
            else
            {
                folder.Create();
            }

            FolderOf(path);
        }

        return folder.FullName;
    }

    /// <returns>The number of the error; 0 if the data is on the disk, or cannot be synced at all.</returns>
    private static int Sync(SafeFileHandle file)
    {
        // Apple's fsync leaves the data in the drive's cache. It is the fallback for file systems without F_FULLFSYNC, such as SMB.
        const int FullSync = 51;
        if (IsApple && Repeat(() => Control(file, FullSync)) is (0 or DiskFailure or DiskFull) and int answer)
        {
            return answer;
        }

        int error = Repeat(() => Fsync(file));
        return error == Invalid || error == NotSupported ? 0 : error;
    }

    private static int Repeat(Func<int> call)
    {
        int error;
        while ((error = ErrorOf(call())) == Interrupted) { }

        return error;
    }

    private static int ErrorOf(int result) => result < 0 ? Marshal.GetLastPInvokeError() : 0;

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open(byte[] pathWithNul, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fsync(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Control(SafeFileHandle file, int command);
}
