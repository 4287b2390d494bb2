using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Server.Files;

/// <summary>
/// A lock on a node's data folder. Every process that writes to the database shares it; <c>serve</c> holds it until it ends. A process that
/// creates or replaces the database holds it alone.
/// </summary>
/// <remarks>This is flock on the folder itself. It ends with the process and leaves no file. Other programs do not use it, so a
/// restore also locks the database itself.</remarks>
internal sealed class DataLock : IDisposable
{
    private const int Shared = 1;
    private const int Exclusive = 2;
    private const int DoNotWait = 4;
    private const int Unlock = 8;

    // O_CLOEXEC: child processes must not keep the lock.
    private const int CloseOnExec = 0x80000;

    /// <summary>EWOULDBLOCK. Any other error means that the file system does not support these locks.</summary>
    private const int Held = 11;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(50);

    private readonly SafeFileHandle _folder;

    private DataLock(SafeFileHandle folder, bool isKept) => (_folder, IsKept) = (folder, isKept);

    /// <summary>False if the file system does not support locks. Then nothing excludes other processes, but a node still serves.</summary>
    internal bool IsKept { get; }

    /// <summary>Shares the lock. Returns null while a process holds it alone.</summary>
    /// <exception cref="IOException">The folder cannot be opened.</exception>
    internal static DataLock? TryShare(string folder) => TryTake(folder, Shared);

    /// <summary>Takes the lock alone. Returns null if others still use the database at the end of the wait.</summary>
    /// <param name="timeout">How long to wait. Commands such as <c>custodian status</c> end soon.</param>
    /// <exception cref="IOException">The folder cannot be opened.</exception>
    internal static async Task<DataLock?> TryTakeAloneAsync(string folder, TimeSpan timeout, CancellationToken cancellation)
    {
        long began = Stopwatch.GetTimestamp();
        DataLock? taken;
        while ((taken = TryTake(folder, Exclusive)) is null && Stopwatch.GetElapsedTime(began) < timeout)
        {
            await Task.Delay(RetryDelay, TimeProvider.System, cancellation).ConfigureAwait(false);
        }

        return taken;
    }

    public void Dispose()
    {
        if (_folder.IsClosed)
        {
            return;
        }

        // A child process that is just being started has a copy of the handle. Without this call the lock would last until the child runs
        // its program.
        _ = Lock(_folder, Unlock);
        _folder.Dispose();
    }

    private static DataLock? TryTake(string folder, int how)
    {
        var handle = new SafeFileHandle(Open(Encoding.UTF8.GetBytes(folder + "\0"), CloseOnExec), ownsHandle: true);
        if (handle.IsInvalid)
        {
            throw new IOException($"the folder {folder} cannot be opened; is it there, and readable for this user?");
        }

        bool isKept = Lock(handle, how | DoNotWait) == 0;
        if (isKept || Marshal.GetLastPInvokeError() != Held)
        {
            return new DataLock(handle, isKept);
        }

        handle.Dispose();
        return null;
    }

    // .NET can open and lock only files.
    [DllImport("libc", EntryPoint = "open")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open(byte[] pathWithNul, int flags);

    [DllImport("libc", EntryPoint = "flock", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Lock(SafeFileHandle file, int operation);
}
