using System.Runtime.InteropServices;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Sends signals to a process.</summary>
internal static partial class HostSignals
{
    internal const int Interrupt = 2;
    internal const int Kill = 9;
    internal const int Terminate = 15;
    internal const int Continue = 18;
    private const int Stop = 19;

    internal static void Send(int processId, int signal) => Assert.Equal(0, SendSignal(processId, signal));

    /// <summary>Stops a process. Its threads run on for a moment after the signal, so this waits until each has stopped.</summary>
    internal static Task StopAsync(int processId)
    {
        Send(processId, Stop);
        return Eventually.HoldsAsync(() => Directory.GetDirectories($"/proc/{processId}/task").All(IsStopped));
    }

    /// <summary>Whether the process exists. A zombie counts, too.</summary>
    internal static bool Exists(int processId) => SendSignal(processId, 0) == 0;

    private static bool IsStopped(string thread)
    {
        try
        {
            return File.ReadAllText(thread + "/stat").Contains(") T ", StringComparison.Ordinal);
        }
        catch (IOException)
        {
            // The thread has ended.
            return true;
        }
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int SendSignal(int processId, int signal);
}
