using System.Globalization;
using System.Runtime.InteropServices;

namespace Custodian.Benchmarks;

/// <summary>User and system processor time in microseconds, as the kernel counts it.</summary>
internal static partial class ProcessorTime
{
    private const double TickMicroseconds = 10_000;
    private const int OfChildren = -1;
    private const int ThreadClock = 3;

    /// <summary>The time of other processes with all their threads. The precision is 10 ms for each process.</summary>
    internal static double Of(params ReadOnlySpan<int> processes)
    {
        double sum = 0;
        foreach (int process in processes)
        {
            // Fields 14 and 15 (proc(5)). The process's name may contain any character, so the fields are counted after its last bracket.
            string stat = File.ReadAllText($"/proc/{process}/stat");
            string[] fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
            sum +=
                (double.Parse(fields[11], CultureInfo.InvariantCulture) + double.Parse(fields[12], CultureInfo.InvariantCulture))
                * TickMicroseconds;
        }

        return sum;
    }

    /// <summary>The time of this process.</summary>
    internal static double OfThisProcess() => Environment.CpuUsage.TotalTime.TotalMicroseconds;

    /// <summary>The time of the calling thread.</summary>
    internal static double OfThisThread()
    {
        Span<long> time = stackalloc long[2];
        return GetTime(ThreadClock, time) == 0
            ? (time[0] * 1e6) + (time[1] / 1e3)
            : throw new InvalidOperationException("clock_gettime failed");
    }

    /// <summary>The time of this process's children that have ended.</summary>
    internal static double OfEndedChildren()
    {
        Usage usage = default;
        return GetUsage(OfChildren, ref usage) == 0
            ? ((usage.UserSeconds + usage.SystemSeconds) * 1e6) + usage.UserMicroseconds + usage.SystemMicroseconds
            : throw new InvalidOperationException("getrusage failed");
    }

    [LibraryImport("libc", EntryPoint = "getrusage")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetUsage(int who, ref Usage usage);

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetTime(int clock, Span<long> secondsAndNanoseconds);

    /// <summary>The result of getrusage(2): two times and fourteen counters.</summary>
    [StructLayout(LayoutKind.Sequential, Size = 144)]
    private struct Usage
    {
        public long UserSeconds;
        public long UserMicroseconds;
        public long SystemSeconds;
        public long SystemMicroseconds;
    }
}
