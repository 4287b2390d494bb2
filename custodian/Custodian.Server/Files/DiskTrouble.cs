using System.Runtime.InteropServices;
using System.Text;

namespace Custodian.Server.Files;

/// <summary>Says why a disk takes no more data. It writes nothing, so it also answers while the file system is frozen.</summary>
internal static class DiskTrouble
{
    /// <summary>With less free space, SQLite may fail to open its file or to commit.</summary>
    private const ulong LeastBytes = 256 * 1024;

    /// <summary>SQLite needs two files beside its database, and a server needs one for its lock.</summary>
    private const ulong LeastInodes = 3;

    private const ulong ReadOnly = 1;
    private const string Mounts = "/proc/self/mounts";

    /// <summary>The cause and its remedy. Null if the disk has room, or if there is no such folder.</summary>
    internal static string? Of(string? folder)
    {
        if (folder is null || Read(folder) is not { } facts)
        {
            return null;
        }

        // File systems without a fixed number of blocks or inodes report 0.
        (ulong blockSize, ulong blocks, ulong freeBlocks) = (facts[1], facts[2], facts[4]);
        (ulong inodes, ulong freeInodes, ulong id, ulong flags) = (facts[5], facts[7], facts[8], facts[9]);
        return (flags & ReadOnly) != 0 || HasFailed(id)
                ? $"the disk of {folder} is read-only; look for its errors in the system's log, and mount it again"
            : blocks > 0 && freeBlocks < LeastBytes / blockSize ? $"the disk of {folder} is full; remove other files, or enlarge it"
            : inodes > 0 && freeInodes < LeastInodes ? $"the disk of {folder} has no free inodes; remove other files, or enlarge it"
            : null;
    }

    /// <summary>A volume that is not mounted looks like lost data. A restore would roll the server back, so this advice comes first.</summary>
    internal static string AdviseMounting(string? folder) => $"first check that the volume of {folder} is mounted";

    /// <summary>If an error has made ext4 read-only, newer kernels show that only in the options of its mount.</summary>
    private static bool HasFailed(ulong id) =>
        (File.Exists(Mounts) ? File.ReadAllLines(Mounts) : [])
            .Select(line => line.Split(' '))
            .Any(mount => mount[3].Contains("emergency_ro", StringComparison.Ordinal) && Read(mount[1])?[8] == id);

    /// <summary>The fields of <c>struct statvfs</c> on 64-bit Linux.</summary>
    private static ulong[]? Read(string path)
    {
        ulong[] facts = new ulong[16];
        return ReadFacts(Encoding.UTF8.GetBytes(path + "\0"), facts) == 0 ? facts : null;
    }

    [DllImport("libc", EntryPoint = "statvfs")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ReadFacts(byte[] pathWithNul, [Out] ulong[] facts);
}
