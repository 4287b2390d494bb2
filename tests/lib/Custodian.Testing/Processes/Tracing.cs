namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Waits until strace has attached to a process.</summary>
internal static class Tracing
{
    /// <summary>Returns once every thread of the process is traced.</summary>
    internal static Task AttachedAsync(int processId) =>
        Eventually.HoldsAsync(() => !Threads.FieldOfEach(processId, "TracerPid").Contains("0"));
}
