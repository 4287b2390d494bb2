using System.Globalization;
using Custodian.Benchmarks;

/// <summary>
/// Runs inside a node that is started with this assembly as its startup hook. DOTNET_STARTUP_HOOKS requires this class name and no
/// namespace. It regularly writes the counters of the garbage collector to a file that is named after the process id, or it stops the
/// node's background work for the audit log.
/// </summary>
internal static class StartupHook
{
    /// <summary>The environment variable with the folder of the files.</summary>
    internal const string FolderVariable = "BENCH_COUNTERS";

    /// <summary>Set for a node without the background work for its audit log.</summary>
    internal const string WithoutLogVariable = "BENCH_WITHOUT_LOG";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    public static void Initialize()
    {
        if (Environment.GetEnvironmentVariable(FolderVariable) is { } folder)
        {
            _ = TellAsync(Path.Combine(folder, Environment.ProcessId.ToString(CultureInfo.InvariantCulture)));
        }

        if (Environment.GetEnvironmentVariable(WithoutLogVariable) is not null)
        {
            WithoutLog.Arrange();
        }
    }

    private static async Task TellAsync(string file)
    {
        using var timer = new PeriodicTimer(Interval, TimeProvider.System);
        while (await timer.WaitForNextTickAsync())
        {
            File.WriteAllText(
                $"{file}.new",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{GC.GetTotalAllocatedBytes()} {GC.CollectionCount(0)} {GC.CollectionCount(1)} {GC.CollectionCount(2)}"
                )
            );
            File.Move($"{file}.new", file, overwrite: true);
        }
    }
}
