using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Cli;

/// <summary>The few system calls that .NET does not offer.</summary>
internal static partial class Libc
{
    /// <summary>Applies a change after output was written, and drops what was typed before: it was typed with echo.</summary>
    internal const int ApplyAfterFlush = 2;

    /// <summary>The error EAGAIN.</summary>
    internal static int WouldBlock => OperatingSystem.IsLinux() ? 11 : 35;

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    internal static partial nint Write(int descriptor, ReadOnlySpan<byte> bytes, nint count);

    [LibraryImport("libc", EntryPoint = "poll")]
    private static partial int Poll(ref PollRequest request, nuint count, int timeoutMs);

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Control(int descriptor, int command);

    [LibraryImport("libc", EntryPoint = "tcgetattr", SetLastError = true)]
    internal static partial int GetTerminalAttributes(SafeHandle terminal, Span<byte> attributes);

    [LibraryImport("libc", EntryPoint = "tcsetattr", SetLastError = true)]
    internal static partial int SetTerminalAttributes(SafeHandle terminal, int when, ReadOnlySpan<byte> attributes);

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Kill(int process, int signal);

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

    /// <summary>Stops this process, as Ctrl-Z does, until the shell continues it.</summary>
    internal static void StopThisProcess() => _ = Kill(Environment.ProcessId, OperatingSystem.IsLinux() ? 19 : 17);

    /// <summary>Sends SIGTERM to this process.</summary>
    internal static void TerminateThisProcess() => _ = Kill(Environment.ProcessId, 15);

    /// <summary>Whether the parent process has passed a descriptor. .NET sets the flag FD_CLOEXEC on its own descriptors.</summary>
    internal static bool IsInherited(int descriptor)
    {
        const int GetFlags = 1;
        return Control(descriptor, GetFlags) == 0;
    }

    /// <summary>It also returns after an error or a signal. The next write reports the error.</summary>
    internal static void WaitUntilWritable(int descriptor)
    {
        const short Writable = 4;
        var request = new PollRequest(descriptor, Writable, ReturnedEvents: 0);
        _ = Poll(ref request, 1, Timeout.Infinite);
    }

    /// <exception cref="IOException">The file cannot be opened.</exception>
    internal static SafeFileHandle OpenToRead(string path)
    {
        int closeOnExec = OperatingSystem.IsLinux() ? 0x8_0000 : 0x100_0000;
        return Open(path, closeOnExec) is >= 0 and var descriptor
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : throw LastError(path);
    }

    /// <summary>The last call's failure as an exception that names <paramref name="subject"/>.</summary>
    internal static IOException LastError(string subject) => new($"{subject}: {new Win32Exception(Marshal.GetLastPInvokeError()).Message}");

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct PollRequest(int Descriptor, short Events, short ReturnedEvents);
}
