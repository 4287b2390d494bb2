using System.Runtime.InteropServices;
using System.Text;

namespace Custodian.Server.Files;

/// <summary>Error messages for files that cannot be read or written.</summary>
internal static class FileFailure
{
    private const int NoSpace = 28;
    private const int ReadOnlyDisk = 30;

    /// <summary>Who runs this process. In a container, the user may have no name.</summary>
    internal static string User => Environment.UserName is { Length: > 0 } name ? $"the user {name}" : "this user";

    /// <summary>
    /// Describes the failure in the style of the other messages. .NET gives the path only inside its message, in apostrophes.
    /// </summary>
    internal static string Describe(Exception failure)
    {
        string message = failure.Message;
        (int start, int end) = (message.IndexOf('\'') + 1, message.LastIndexOf('\''));
        string? path = start < end ? message[start..end] : null;
        return failure switch
        {
            FileNotFoundException when path is not null => $"there is no file {path}",
            DirectoryNotFoundException when path is not null => $"there is no folder {Path.GetDirectoryName(path)}",
            UnauthorizedAccessException when path is not null => $"{User} has no permission for {path}",
            IOException { HResult: NoSpace or ReadOnlyDisk }
            and not DiskSyncException when DiskTrouble.Of(Path.GetDirectoryName(path)) is { } trouble =>
                $"{path} cannot be written: {trouble}",
            _ => message,
        };
    }

    /// <summary>Describes why <see cref="File.Exists"/> is false: it also is if this user may not look into the file's folder.</summary>
    internal static string DescribeMissing(string path)
    {
        try
        {
            File.GetAttributes(path);
        }
        catch (UnauthorizedAccessException)
        {
            return $"{User} may not look into the folder of {path}; put the file elsewhere, and let this user read it";
        }
        catch (IOException)
        {
            // It is missing, or lies behind something that is no folder.
        }

        return $"there is no file {path}";
    }

    /// <summary>Whether permissions keep this user from reading a file, or from looking for it.</summary>
    /// <remarks>It does not open the file, because closing it would release all of SQLite's locks in this process.</remarks>
    internal static bool IsForbidden(string path)
    {
        const int CurrentFolder = -100;
        const int Read = 4;
        const int AsEffectiveUser = 0x200;
        const int PermissionDenied = 13;
        return CheckAccess(CurrentFolder, Encoding.UTF8.GetBytes(path + "\0"), Read, AsEffectiveUser) != 0
            && Marshal.GetLastPInvokeError() == PermissionDenied;
    }

    [DllImport("libc", EntryPoint = "faccessat", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int CheckAccess(int folder, byte[] pathWithNul, int mode, int flags);
}
