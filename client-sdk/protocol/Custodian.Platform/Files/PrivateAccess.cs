using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;

namespace Custodian.Platform;

/// <summary>
/// Makes files and folders that admit only their owner from the start. On Unix they get the mode 0600 or 0700. On Windows they get an
/// access list that inherits nothing, and that also admits SYSTEM and Administrators, as Unix admits root.
/// </summary>
internal static class PrivateAccess
{
    private const UnixFileMode ReadAndWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string LocalSystem = "S-1-5-18";
    private const string Administrators = "S-1-5-32-544";
    private const string OwnerRights = "S-1-3-4";

    [SupportedOSPlatform("windows")]
    private static string[] Admitted
    {
        get
        {
            using WindowsIdentity identity = WindowsIdentity.GetCurrent();
            return [identity.User!.Value, LocalSystem, Administrators];
        }
    }

    /// <summary>Opens a file for writing, without a buffer. A file that exists keeps its permissions.</summary>
    /// <param name="replaced">The file that this one will replace. On Windows, its access list is kept if that inherits nothing.</param>
    /// <remarks>On Windows, the stream may not know its own name.</remarks>
    internal static FileStream OpenWrite(string path, FileMode mode, FileShare share = FileShare.Read, string? replaced = null)
    {
        if (OperatingSystem.IsWindows())
        {
            try
            {
                FileSecurity list = new();
                list.SetSecurityDescriptorSddlForm(ListSetOn(replaced) ?? NewList(path, inheritance: ""), AccessControlSections.Access);
                return new FileInfo(path).Create(mode, FileSystemRights.Write, share, bufferSize: 1, FileOptions.None, list);
            }
            catch (IOException error) when (HasNoLists(error)) { }
        }

        return OpenWithoutList(path, mode, FileAccess.Write, share, FileOptions.None);
    }

    /// <summary>Opens a file that is private on Unix, but inherits its folder's list on Windows. That is enough for a ciphertext.</summary>
    internal static FileStream OpenWithoutList(string path, FileMode mode, FileAccess access, FileShare share, FileOptions options)
    {
        FileStreamOptions open = new()
        {
            Mode = mode,
            Access = access,
            Options = options,
            Share = share,
            BufferSize = 0,
        };
        if (!OperatingSystem.IsWindows() && mode != FileMode.Open)
        {
            open.UnixCreateMode = ReadAndWrite;
        }

        return share == FileShare.None ? ExclusiveFiles.Open(path, open) : new FileStream(path, open);
    }

    internal static void CreateFolder(string path)
    {
        if (!OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path, ReadAndWrite | UnixFileMode.UserExecute);
            return;
        }

        try
        {
            DirectorySecurity list = new();
            list.SetSecurityDescriptorSddlForm(NewList(path, inheritance: "OICI"), AccessControlSections.Access);
            new DirectoryInfo(path).Create(list);
        }
        catch (IOException error) when (HasNoLists(error))
        {
            Directory.CreateDirectory(path);
        }
    }

    /// <summary>
    /// A file server may know the user under another account, so a share also admits whoever owns the file there. Local files leave that
    /// entry out, because OpenSSH refuses a key that has it.
    /// </summary>
    [SupportedOSPlatform("windows")]
    private static string NewList(string path, string inheritance)
    {
        string root = Path.GetPathRoot(Path.GetFullPath(path))!;
        bool isShare = root.StartsWith('\\') || new DriveInfo(root).DriveType == DriveType.Network;
        return "D:P" + string.Concat((isShare ? [.. Admitted, OwnerRights] : Admitted).Select(who => $"(A;{inheritance};FA;;;{who})"));
    }

    /// <summary>
    /// The list that a file's replacement should get, or null for a new private list. A list that inherits may admit all who can read the
    /// folder, and some file systems do not flag such entries. Another user may have put a file there in order to read its replacement.
    /// </summary>
    [SupportedOSPlatform("windows")]
    internal static string? ListToKeep(FileSecurity list)
    {
        bool isOurs = Admitted.Contains(list.GetOwner(typeof(SecurityIdentifier))?.Value);
        bool isSet = list.GetAccessRules(includeExplicit: true, includeInherited: false, typeof(SecurityIdentifier)).Count > 0;
        return isOurs && isSet && list.AreAccessRulesProtected ? list.GetSecurityDescriptorSddlForm(AccessControlSections.Access) : null;
    }

    [SupportedOSPlatform("windows")]
    private static string? ListSetOn(string? path)
    {
        try
        {
            return File.Exists(path) && new FileInfo(path) is { LinkTarget: null } file ? ListToKeep(file.GetAccessControl()) : null;
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or InvalidOperationException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>
    /// FAT ignores a list, but a share may refuse it with INVALID_FUNCTION, NOT_SUPPORTED, INVALID_PARAMETER, NONE_MAPPED or INVALID_ACL.
    /// </summary>
    private static bool HasNoLists(IOException error) => (error.HResult & 0xffff) is 1 or 50 or 87 or 1332 or 1336;
}
