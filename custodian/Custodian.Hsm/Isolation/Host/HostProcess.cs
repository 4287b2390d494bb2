using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Hsm.Isolation.Host;

/// <summary>Prepares the HSM's process before it gets a PIN.</summary>
internal static partial class HostProcess
{
    private const int StandardInput = 0;
    private const int StandardOutput = 1;
    private const int StandardError = 2;
    private const int DuplicateCloseOnExec = 1030;
    private const int SetDumpable = 4;

    /// <summary>
    /// Forbids core dumps, debuggers of the same user, and /proc/PID/mem. Every process that holds records' keys in the clear needs this.
    /// </summary>
    /// <exception cref="InvalidOperationException">The kernel refused.</exception>
    public static void ForbidDumps()
    {
        if (Control(SetDumpable, 0, 0, 0, 0) != 0)
        {
            throw new InvalidOperationException("The kernel does not let this process protect itself (prctl).");
        }
    }

    /// <summary>
    /// The same as <see cref="ForbidDumps"/>. The process also ignores signals that a terminal or supervisor sends to the
    /// whole group, because the node handles them.
    /// </summary>
    /// <returns>Objects that block the signals. Keep them until the process ends.</returns>
    /// <exception cref="InvalidOperationException">The kernel refused.</exception>
    public static IDisposable[] Harden()
    {
        ForbidDumps();
        PosixSignal[] ofTheGroup = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP, PosixSignal.SIGQUIT];
        return [.. ofTheGroup.Select(signal => PosixSignalRegistration.Create(signal, static context => context.Cancel = true))];
    }

    /// <summary>
    /// Takes standard input and output for frames only. If the module prints something, it goes to standard error. Programs that the module
    /// starts inherit neither pipe.
    /// </summary>
    public static (FileStream Input, FileStream Output) TakePipes()
    {
        var pipes = (Take(StandardInput, FileAccess.Read), Take(StandardOutput, FileAccess.Write));
        using var nothing = File.OpenHandle("/dev/null");
        if (Duplicate((int)nothing.DangerousGetHandle(), StandardInput) < 0 || Duplicate(StandardError, StandardOutput) < 0)
        {
            throw new InvalidOperationException("Standard input and output cannot be replaced (dup2).");
        }
        return pipes;
    }

    /// <summary>Ends the process at once. A hung module could block any other way to end.</summary>
    [LibraryImport("libc", EntryPoint = "_exit")]
    public static partial void ExitAtOnce(int status);

    private static FileStream Take(int descriptor, FileAccess access)
    {
        var own = ControlDescriptor(descriptor, DuplicateCloseOnExec, StandardError + 1);
        return own >= 0
            ? new FileStream(new SafeFileHandle(own, ownsHandle: true), access, bufferSize: 0)
            : throw new InvalidOperationException("Standard input or output is not open.");
    }

    [LibraryImport("libc", EntryPoint = "prctl")]
    private static partial int Control(int option, nuint second, nuint third, nuint fourth, nuint fifth);

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int ControlDescriptor(int descriptor, int command, int argument);

    [LibraryImport("libc", EntryPoint = "dup2")]
    private static partial int Duplicate(int from, int to);
}
