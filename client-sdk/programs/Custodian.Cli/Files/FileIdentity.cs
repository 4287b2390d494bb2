using System.Runtime.InteropServices;
using static System.Runtime.InteropServices.MemoryMarshal;

namespace Custodian.Cli.Files;

/// <summary>
/// Tells whether two paths lead to one file: a relative path, a symbolic or hard link, or a link to a folder gives the same identity.
/// A file that does not exist yet is identified by its folder and its name there.
/// </summary>
/// <param name="Device">The file system's number; 0 on Windows.</param>
/// <param name="Number">The file's number in it, or that of the folder of a new file; 0 on Windows.</param>
/// <param name="Name">The name of a new file; on Windows the full path in capitals.</param>
internal readonly partial record struct FileIdentity(ulong Device, ulong Number, string Name)
{
    private const int CurrentFolder = -100;
    private const uint TypeAndNumber = 0x101;
    private const ushort TypeMask = 0xF000;
    private const ushort RegularFile = 0x8000;
    private const ushort Folder = 0x4000;

    /// <summary>
    /// The identity of the file at a path. Null if there cannot be one: a terminal, a pipe, a folder, or a path that leads nowhere.
    /// </summary>
    internal static FileIdentity? Of(string path)
    {
        try
        {
            string full = Path.GetFullPath(path);
            return OperatingSystem.IsWindows() ? new FileIdentity(0, 0, Target(full).ToUpperInvariant())
                : Status(full) is not { } status ? OfNew(Target(full))
                : (status.Mode & TypeMask) == RegularFile ? new FileIdentity(status.Device, status.Number, "")
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The code that opens the file reports a wrong path.
            return null;
        }
    }

    /// <summary>Whether a path leads to a pipe, a socket or a device, also through links.</summary>
    internal static bool IsPipeOrDevice(string path) =>
        OperatingSystem.IsWindows()
            ? Path.GetFullPath(path).StartsWith(@"\\.\", StringComparison.Ordinal)
            : Status(path) is { } status && (status.Mode & TypeMask) is not (RegularFile or Folder);

    private static FileIdentity? OfNew(string path) =>
        Status(Path.GetDirectoryName(path) ?? path) is { } folder
            ? new FileIdentity(folder.Device, folder.Number, Path.GetFileName(path))
            : null;

    /// <summary>The path without links, also those to folders.</summary>
    internal static string Target(string path)
    {
        string direct = Path.GetDirectoryName(path) is { } folder ? Path.Combine(Target(folder), Path.GetFileName(path)) : path;
        return new FileInfo(direct) is { LinkTarget: not null } link ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName : direct;
    }

    // The layouts are those of struct statx (Linux) and of struct stat with inode numbers of 64 bits (macOS).
    private static (ulong Device, ulong Number, ushort Mode)? Status(string path)
    {
        Span<byte> status = stackalloc byte[256];
        if (OperatingSystem.IsLinux())
        {
            return StatusOnLinux(CurrentFolder, path, flags: 0, TypeAndNumber, status) == 0
                ? (Read<ulong>(status[136..]), Read<ulong>(status[32..]), Read<ushort>(status[28..]))
                : null;
        }

        bool isIntel = RuntimeInformation.ProcessArchitecture == Architecture.X64;
        return (isIntel ? StatusOnIntelMac(path, status) : StatusOnMac(path, status)) == 0
            ? (Read<uint>(status), Read<ulong>(status[8..]), Read<ushort>(status[4..]))
            : null;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatusOnLinux(int folder, string path, int flags, uint mask, Span<byte> status);

    [LibraryImport("libc", EntryPoint = "stat", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatusOnMac(string path, Span<byte> status);

    [LibraryImport("libc", EntryPoint = "stat$INODE64", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatusOnIntelMac(string path, Span<byte> status);
}
