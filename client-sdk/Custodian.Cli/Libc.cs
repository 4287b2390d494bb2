using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Custodian.Cli;

/// <summary>The few system calls that .NET does not offer.</summary>
internal static partial class Libc
{
    /// <summary>Applies a change after output was written, and drops what was typed before: it was typed with echo.</summary>
    internal const int ApplyAfterFlush = 2;

    [LibraryImport("libc", EntryPoint = "tcgetattr", SetLastError = true)]
    internal static partial int GetTerminalAttributes(SafeHandle terminal, Span<byte> attributes);

    [LibraryImport("libc", EntryPoint = "tcsetattr", SetLastError = true)]
    internal static partial int SetTerminalAttributes(SafeHandle terminal, int when, ReadOnlySpan<byte> attributes);

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int Fsync(int descriptor);

    [LibraryImport("libc", EntryPoint = "close", SetLastError = true)]
    private static partial int Close(int descriptor);

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Kill(int process, int signal);

    [LibraryImport("libc", EntryPoint = "link", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Link(string path, string name);

    [LibraryImport("libc", EntryPoint = "rename", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Rename(string path, string name);

    /// <summary>Puts a link to a folder in the place of another, in one step. .NET moves such a link only to a free name.</summary>
    /// <exception cref="IOException">It cannot be moved.</exception>
    internal static void ReplaceLink(string link, string former)
    {
        if (Rename(link, former) != 0)
        {
            throw LastError(former);
        }
    }

    /// <summary>Gives a file a second name; false if the disk has no links, or the file belongs to somebody else.</summary>
    internal static bool TryLink(string path, string name) => Link(path, name) == 0;

    /// <summary>Stops this process, as Ctrl-Z does, until the shell continues it.</summary>
    internal static void StopThisProcess() => _ = Kill(Environment.ProcessId, OperatingSystem.IsLinux() ? 19 : 17);

    /// <summary>Makes a rename in a folder durable; nothing to do on Windows, whose file system journals it.</summary>
    /// <exception cref="IOException">The folder cannot be opened or synced.</exception>
    internal static void SyncFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        int descriptor = Open(folder, flags: 0);
        if (descriptor < 0)
        {
            throw LastError(folder);
        }

        try
        {
            if (Fsync(descriptor) != 0)
            {
                throw LastError(folder);
            }
        }
        finally
        {
            _ = Close(descriptor);
        }
    }

    /// <summary>The last call's failure as an exception that names <paramref name="subject"/>.</summary>
    internal static IOException LastError(string subject) => new($"{subject}: {new Win32Exception(Marshal.GetLastPInvokeError()).Message}");
}
