using Custodian.Hsm.Isolation;
using Custodian.Hsm.Isolation.Host;
using Custodian.Server.Settings;

namespace Custodian.Node.Hsm;

/// <summary>
/// Where <c>serve</c> runs the HSM's driver, from the settings <c>hsm:*</c>. All other commands run it in their own process.
/// </summary>
/// <param name="InProcess">Whether the module runs in the node's process, for tests. Default false: it has a process of its own.</param>
internal sealed record IsolationSettings(bool InProcess, int DeadlineMs, int MemoryMb, int RecycleAfter)
{
    private const int LongestDeadlineMs = 600_000;

    /// <summary>After a failure or a rotation, one operation opens the TPM again. That takes a chip some dozen commands.</summary>
    private const int TpmDeadlineMs = 20_000;

    /// <summary>A start logs in, tries what the module can do, and reads the labels of all keys. With a slow HSM that takes longer.</summary>
    private const int ShortestStartMs = 30_000;

    /// <summary>A longer start must be allowed by a longer <c>hsm:deadline_ms</c>. Kubernetes ends a node that is not up after 5 minutes.</summary>
    private const int LongestStartMs = 240_000;

    /// <summary>The longest deadline that can be set.</summary>
    internal static TimeSpan MostDeadline { get; } = TimeSpan.FromMilliseconds(LongestDeadlineMs);

    internal static IsolationSettings Default { get; } = new(false, 5000, 1024, 100_000);

    /// <setting name="hsm:isolation">Whether the module runs in a process of its own, or in the node's.</setting>
    /// <setting name="hsm:deadline_ms">The longest time for one operation. Then the node kills the module's process, and replaces it. Its
    /// start may take six times as long: at least 30 s, and at most 4 minutes unless one operation may take longer.</setting>
    /// <setting name="hsm:memory_mb">Above this many MiB, the node kills the module's process. Above three quarters of it, the node
    /// replaces the process without refusing a call.</setting>
    /// <setting name="hsm:recycle_after">The node replaces the module's process after it has made or unwrapped this many keys, because
    /// modules leak memory. 0 means never.</setting>
    internal static IsolationSettings Read(SettingsReader settings, HsmKind kind) =>
        new(
            settings.Choice("hsm:isolation", "process", "in_process") == "in_process",
            settings.Number("hsm:deadline_ms", kind == HsmKind.Tpm ? TpmDeadlineMs : Default.DeadlineMs, 100, LongestDeadlineMs),
            settings.Number("hsm:memory_mb", Default.MemoryMb, 128, 1_000_000),
            settings.Number("hsm:recycle_after", Default.RecycleAfter, 0, int.MaxValue)
        );

    /// <summary>The options of a process of this very program.</summary>
    internal IsolationOptions Options(Action<IsolationEvent> observer) =>
        new()
        {
            Program = ThisProgram(),
            Deadline = TimeSpan.FromMilliseconds(DeadlineMs),
            StartDeadline = TimeSpan.FromMilliseconds(Math.Max(DeadlineMs, Math.Clamp(6L * DeadlineMs, ShortestStartMs, LongestStartMs))),
            MemoryLimit = (long)MemoryMb << 20,
            RecycleAfter = RecycleAfter,
            Observer = observer,
        };

    /// <summary>The command that starts this program again: its own file, or <c>dotnet custodian.dll</c>.</summary>
    private static HostProgram ThisProgram()
    {
        string program = Environment.ProcessPath ?? throw new OperatorException("the path of this program is unknown; mount /proc");
        return Path.GetFileNameWithoutExtension(program) == "dotnet"
            ? new HostProgram(program, [typeof(IsolationSettings).Assembly.Location, HsmHost.Command])
            : new HostProgram(program, [HsmHost.Command]);
    }
}
