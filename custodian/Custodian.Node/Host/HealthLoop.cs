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
internal sealed class HealthLoop : IAsyncDisposable
{
    private readonly Func<CancellationToken, ValueTask> _probe;
    private readonly Readiness _readiness;
    private readonly IHostApplicationLifetime _lifetime;
    private readonly ILogger _logger;
    private readonly HealthPace _pace;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _watch;
    private Task? _unanswered;
    private int _fatalProbes;
    private volatile bool _hsmIsLost;

    internal HealthLoop(
        Func<CancellationToken, ValueTask> probe,
        Readiness readiness,
        IHostApplicationLifetime lifetime,
        ILogger logger,
        HealthPace pace
    )
    {
        (_probe, _readiness, _lifetime, _logger, _pace) = (probe, readiness, lifetime, logger, pace);
        _watch = WatchAsync();
    }

    /// <summary>Whether the node stops because its HSM does not come back.</summary>
    internal bool HsmIsLost => _hsmIsLost;

    internal static HealthLoop Start(NodeRuntime runtime, IHostApplicationLifetime lifetime, ILogger logger) =>
        new(runtime.Hsm.ProbeAsync, runtime.Readiness, lifetime, logger, runtime.HsmHeals ? HealthPace.OfHealingHsm : new HealthPace());

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watch;
        _stop.Dispose();
    }

    private async Task WatchAsync()
    {
        try
        {
            await ProbeAsync();
            while (_pace.FatalProbesToStop is not { } most || _fatalProbes < most)
            {
                await PauseAsync();
                await ProbeAsync();
            }
        }
        catch (Exception) when (_stop.IsCancellationRequested)
        {
            // The node stops for another reason, so the result of the probe does not matter.
            return;
        }

        _hsmIsLost = true;
        ServerLog.HsmGivenUp(_logger);
        _lifetime.StopApplication();
    }

    /// <summary>Waits until the next probe. Ends early if the readiness changes, because a call may have seen the HSM fail.</summary>
    private async Task PauseAsync()
    {
        ReadinessState state = _readiness.Current;
        bool failing = state.Faults.ContainsKey(ReadinessPart.Hsm);
        Task pause = Task.Delay(failing ? _pace.IntervalWhenFailing : _pace.Interval, TimeProvider.System, _stop.Token);
        await Task.WhenAny(pause, failing ? pause : state.Changed);
        _stop.Token.ThrowIfCancellationRequested();
    }

    private async Task ProbeAsync()
    {
        try
        {
            await AskAsync();
            _fatalProbes = 0;
            Pass();
        }
        catch (Exception failure) when (!_stop.IsCancellationRequested)
        {
            _fatalProbes = failure is HsmException { Class: HsmErrorClass.Fatal } or TimeoutException ? _fatalProbes + 1 : 0;
            Fail(failure);
        }
    }

    /// <summary>Starts a probe and waits for it. If the last one has not answered yet, waits for that one and starts no other.</summary>
    private async Task AskAsync()
    {
        Task probe = _unanswered ??= _probe(_stop.Token).AsTask();
        try
        {
            await probe.WaitAsync(_pace.ProbeLimit, TimeProvider.System, _stop.Token);
        }
        finally
        {
            if (probe.IsCompleted)
            {
                _unanswered = null;
            }
        }
    }

    private void Pass()
    {
        if (HsmFails)
        {
            _readiness.Holds(ReadinessPart.Hsm);
            ServerLog.HsmBack(_logger);
        }
    }

    /// <summary>Marks the node as not ready. Of several failures in a row, logs only the first.</summary>
    private void Fail(Exception failure)
    {
        bool known = HsmFails;
        _readiness.Fails(ReadinessPart.Hsm, "the HSM fails its test");
        if (!known)
        {
            Log(failure);
        }
    }

    private bool HsmFails => _readiness.Current.Faults.ContainsKey(ReadinessPart.Hsm);

    private void Log(Exception failure)
    {
        switch (failure)
        {
            case HsmException hsm:
                ServerLog.HsmLost(_logger, hsm.Class, hsm.Function, hsm.ReturnValue);
                break;
            case TimeoutException:
                ServerLog.HsmSilent(_logger, _pace.ProbeLimit);
                break;
            default:
                ServerLog.ProbeFailed(_logger, failure);
                break;
        }
    }
}
