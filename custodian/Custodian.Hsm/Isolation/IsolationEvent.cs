namespace Custodian.Hsm.Isolation;

/// <summary>Why an HSM's process ended.</summary>
public enum HostEndCause
{
    /// <summary>The node ended it: it was replaced, or the node stops.</summary>
    Retired,

    /// <summary>It ended by itself, or somebody else killed it.</summary>
    Died,

    /// <summary>An operation exceeded its deadline, so the process was killed.</summary>
    Hung,

    /// <summary>It used too much memory, so it was killed.</summary>
    OutOfMemory,

    /// <summary>It wrote something that is no answer, so it was killed.</summary>
    BadFrame,

    /// <summary>The HSM failed its canary. Then only a new process helps.</summary>
    CanaryFailed,
}

/// <summary>Why a process that works is replaced.</summary>
internal enum RecycleCause
{
    /// <summary>It has made or unwrapped its maximum of keys.</summary>
    Count,

    /// <summary>It is near its memory limit.</summary>
    Memory,
}

/// <summary>An event of the HSM's processes. Its text is for operators and has no secret.</summary>
/// <param name="ProcessId">The process; 0 if there is none.</param>
internal abstract record IsolationEvent(int ProcessId);

/// <summary>A process is ready, and takes the calls from now on.</summary>
/// <param name="Took">The time from its start until it was ready.</param>
internal sealed record HostStarted(int ProcessId, TimeSpan Took) : IsolationEvent(ProcessId);

/// <summary>A working process was replaced by a fresh one, and has ended. No call was refused because of that.</summary>
internal sealed record HostRecycled(int ProcessId, RecycleCause Cause, int SuccessorId) : IsolationEvent(ProcessId);

/// <summary>A process failed, and has ended. Calls are refused until another is ready, unless its successor serves already.</summary>
/// <param name="ExitStatus">The exit status; 128 and more is a signal.</param>
/// <param name="AbandonedCalls">How many operations it did not answer.</param>
internal sealed record HostFailed(int ProcessId, HostEndCause Cause, string Detail, int ExitStatus, int AbandonedCalls)
    : IsolationEvent(ProcessId);

/// <summary>A call failed, but the canary passed afterwards. The process continues.</summary>
internal sealed record HostPassedCanary(int ProcessId, HsmException Suspicion) : IsolationEvent(ProcessId);

/// <summary>A process could not be started or did not become ready.</summary>
/// <param name="NextTry">The pause before the next try; null if there is none, because the PIN was refused.</param>
internal sealed record HostNotStarted(HsmException Failure, TimeSpan? NextTry) : IsolationEvent(0);

/// <summary>The HSM refused a login, for the PIN or without a reason. It may have used up a try of the PIN.</summary>
internal sealed record HostLoginFailed(int ProcessId, HsmException Failure) : IsolationEvent(ProcessId);

/// <summary>A process printed a line. Usually it is the module's.</summary>
/// <param name="Line">The line. If it is long, its end is cut off.</param>
internal sealed record HostOutputLine(int ProcessId, string Line) : IsolationEvent(ProcessId);
