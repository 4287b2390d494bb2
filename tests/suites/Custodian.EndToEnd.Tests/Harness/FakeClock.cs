using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.CompilerServices;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// The wall clock of a node, controlled by libfaketime. It can be stepped while the process runs. Timers and timeouts do not change, as on
/// a machine whose date is set.
/// </summary>
/// <remarks>Tokens must be issued with the same time: see <see cref="TokenIssuer.Ahead"/>.</remarks>
internal sealed class FakeClock
{
    /// <summary>
    /// The library reads the file again once a second and counts in whole seconds. After this time, every process sees the new time.
    /// Reading the file at every call would make a node ten times slower.
    /// </summary>
    private static readonly TimeSpan UntilSeen = TimeSpan.FromSeconds(2.2);

    private static readonly ImmutableArray<(string Name, string Value)> OnlyTheDate =
    [
        // Debian's libfaketime, for programs with threads.
        ("LD_PRELOAD", Installed.Require("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1")),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
        ("DONT_FAKE_MONOTONIC", "1"),
        // This option works around a bug in glibc before 2.25 by polling without end. An idle node would use half a processor.
        ("FAKETIME_FORCE_MONOTONIC_FIX", "0"),
        ("FAKETIME_DISABLE_SHM", "1"),
    ];

    private readonly string _file;

    private FakeClock(string file) => _file = file;

    /// <summary>Gives a node its own clock from the next start on. The clock is right until it is stepped.</summary>
    internal static FakeClock For(NodeProcess node)
    {
        var clock = new FakeClock(Path.Combine(node.Folder, "clock"));
        clock.Write(TimeSpan.Zero);
        foreach ((string name, string value) in OnlyTheDate)
        {
            node.SetEnvironment(name, value);
        }

        node.SetEnvironment("FAKETIME_TIMESTAMP_FILE", clock._file);
        node.SetEnvironment("FAKETIME_CACHE_DURATION", "1");
        return clock;
    }

    /// <summary>Returns what a person types before a command to shift its clock.</summary>
    internal static string Shifted(TimeSpan by) =>
        string.Join(' ', OnlyTheDate.Append(("FAKETIME", Shift(by))).Select(variable => $"{variable.Item1}={variable.Item2}"));

    /// <summary>Sets the clocks to this distance from the right time. Returns when all nodes see it.</summary>
    internal static Task StepAsync(IEnumerable<FakeClock> clocks, TimeSpan fromRightTime)
    {
        foreach (FakeClock clock in clocks)
        {
            clock.Write(fromRightTime);
        }

        return Task.Delay(UntilSeen, TimeProvider.System);
    }

    private void Write(TimeSpan fromRightTime)
    {
        // The file is renamed into place, because the process may read it at any moment.
        string written = $"{_file}.new";
        File.WriteAllText(written, Shift(fromRightTime) + "\n");
        File.Move(written, _file, overwrite: true);
    }

    private static string Shift(TimeSpan by) => by.TotalSeconds.ToString("+0;-0;+0", CultureInfo.InvariantCulture) + "s";
}

/// <summary>A test that steps a node's clock. It is skipped with a reason if libfaketime is not installed.</summary>
internal sealed class FakeClockFactAttribute : FactAttribute
{
    public FakeClockFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (!Installed.Has("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1"))
        {
            Skip = "needs libfaketime";
        }
    }
}
