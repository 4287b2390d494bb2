using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Vault.Service.Contents;

/// <summary>Lets the disk write a file while the rest of it arrives. So the sync at the end has little to wait for.</summary>
internal static class EarlyWriteback
{
    private const long StepBytes = 4 << 20;

    // SYNC_FILE_RANGE_WRITE. The flags that wait would also take the disk's errors, and the sync would not see them.
    private const uint BeginOnly = 2;

    /// <summary>Begins to write each step of 4 MiB that the last bytes have completed.</summary>
    /// <remarks>This is only a hint. It makes nothing durable, and the sync reports every failure of the disk.</remarks>
    internal static void Appended(FileStream file, int length)
    {
        long from = (file.Position - length) / StepBytes * StepBytes;
        long to = file.Position / StepBytes * StepBytes;
        if (to > from)
        {
            _ = SyncFileRange(file.SafeFileHandle, from, to - from, BeginOnly);
        }
    }

    [DllImport("libc", EntryPoint = "sync_file_range")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SyncFileRange(SafeFileHandle file, long offset, long length, uint flags);
}
