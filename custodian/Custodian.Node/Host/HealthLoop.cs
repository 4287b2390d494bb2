using Custodian.Server.Health;

namespace Custodian.Node.Host;

/// <summary>How often the HSM is asked, and how long an answer may take.</summary>
internal sealed record HealthPace
{
    /// <summary>From one probe to the next. Default 5 s.</summary>
    internal TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>From one probe to the next while the HSM fails. Default 5 s.</summary>
    internal TimeSpan IntervalWhenFailing { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a probe may take. After this time it counts as failed. Default 10 s.</summary>
    internal TimeSpan ProbeLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The number of fatal probes in a row after which the node stops; null for never. Default 3.</summary>
    internal int? FatalProbesToStop { get; init; } = 3;

    /// <summary>For an HSM that comes back by itself: asked often while it is away, and never given up.</summary>
    internal static HealthPace OfHealingHsm { get; } =
        new() { IntervalWhenFailing = TimeSpan.FromMilliseconds(500), FatalProbesToStop = null };

    /// <summary>A probe is one operation of the HSM. So it gets at least the time that <c>hsm:deadline_ms</c> allows.</summary>
    internal HealthPace Allowing(TimeSpan deadline) => deadline > ProbeLimit ? this with { ProbeLimit = deadline } : this;
}

/// <summary>
/// Watches the HSM while the node serves. Tests it every few seconds; after a failed test, the node is not ready.
/// </summary>
/// <remarks>
/// If the HSM's module runs in this process, it does not recover from a failure of class <see cref="HsmErrorClass.Fatal"/>, nor from a call
/// that never returns. After three such tests in a row the node stops, and its supervisor starts it again. A refused PIN is not of that
/// class: a supervisor would try a wrong PIN until the token locks. If the module has a process of its own, that process is replaced, and
/// the node waits for it.
/// </remarks>
internal sealed class HealthLoop(
    Func<CancellationToken, ValueTask> probe,
    Readiness readiness,
    IHostApplicationLifetime lifetime,
    ILogger logger,
    HealthPace pace
) : BackgroundLoop(logger)
{
    private Task? _unanswered;
    private int _fatalProbes;
    private volatile bool _hsmIsLost;

    /// <summary>Whether the node stops because its HSM does not come back.</summary>
    internal bool HsmIsLost => _hsmIsLost;

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await ProbeAsync(stop);
        if (pace.FatalProbesToStop is not { } most || _fatalProbes < most)
        {
            await PauseAsync(stop);
            return;
        }

        _hsmIsLost = true;
        ServerLog.HsmGivenUp(Logger);
        lifetime.StopApplication();
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stop);
    }

    /// <summary>Waits until the next probe. Ends early if the readiness changes, because a call may have seen the HSM fail.</summary>
    private async Task PauseAsync(CancellationToken stop)
    {
        ReadinessState state = readiness.Current;
        bool failing = state.Faults.ContainsKey(ReadinessPart.Hsm);
        Task pause = Task.Delay(failing ? pace.IntervalWhenFailing : pace.Interval, TimeProvider.System, stop);
        await Task.WhenAny(pause, failing ? pause : state.Changed);
    }

    private async Task ProbeAsync(CancellationToken stop)
    {
        try
        {
            await AskAsync(stop);
            _fatalProbes = 0;
            Pass();
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            _fatalProbes = failure is HsmException { Class: HsmErrorClass.Fatal } or TimeoutException ? _fatalProbes + 1 : 0;
            Fail(failure);
        }
    }

    /// <summary>Starts a probe and waits for it. If the last one has not answered yet, waits for that one and starts no other.</summary>
    private async Task AskAsync(CancellationToken stop)
    {
        Task answer = _unanswered ??= probe(stop).AsTask();
        try
        {
            await answer.WaitAsync(pace.ProbeLimit, TimeProvider.System, stop);
        }
        finally
        {
            if (answer.IsCompleted)
            {
                _unanswered = null;
            }
        }
    }

    private void Pass()
    {
        if (HsmFails)
        {
            readiness.Holds(ReadinessPart.Hsm);
            ServerLog.HsmBack(Logger);
        }
    }

    /// <summary>Marks the node as not ready. Of several failures in a row, logs only the first.</summary>
    private void Fail(Exception failure)
    {
        bool known = HsmFails;
        readiness.Fails(ReadinessPart.Hsm, "the HSM fails its test");
        if (!known)
        {
            Log(failure);
        }
    }

    private bool HsmFails => readiness.Current.Faults.ContainsKey(ReadinessPart.Hsm);

    private void Log(Exception failure)
    {
        switch (failure)
        {
            case HsmException hsm:
                ServerLog.HsmLost(Logger, hsm.Class, hsm.Function, hsm.ReturnValue, hsm.Message.TrimEnd('.'));
                break;
            case TimeoutException:
                ServerLog.HsmSilent(Logger, pace.ProbeLimit);
                break;
            default:
                ServerLog.ProbeFailed(Logger, failure);
                break;
        }
    }
}
