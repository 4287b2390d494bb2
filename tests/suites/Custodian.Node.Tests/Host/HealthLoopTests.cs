using Custodian.Node.Host;
using Custodian.Server.Health;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Host;

public sealed class HealthLoopTests : IDisposable
{
    private static readonly HealthPace Fast = new()
    {
        Interval = TimeSpan.FromMilliseconds(1),
        IntervalWhenFailing = TimeSpan.FromMilliseconds(1),
        ProbeLimit = Patience.Limit,
    };

    /// <summary>For a probe that never answers by itself.</summary>
    private static readonly HealthPace Impatient = Fast with { ProbeLimit = TimeSpan.FromMilliseconds(20) };

    /// <summary>No pause and no limit ends during a test.</summary>
    private static readonly HealthPace Slow = new()
    {
        Interval = TimeSpan.FromDays(1),
        IntervalWhenFailing = TimeSpan.FromDays(1),
        ProbeLimit = TimeSpan.FromDays(1),
    };

    private readonly Readiness _readiness = new();
    private readonly ApplicationLifetime _lifetime = new(NullLogger<ApplicationLifetime>.Instance);
    private readonly TestLog _log = new();

    public HealthLoopTests() => _readiness.Holds(ReadinessPart.Start);

    [Theory]
    [InlineData(2, 10)]
    [InlineData(60, 60)]
    public void Pace_WithTheHsmsDeadline_GivesAProbeTheLongerTime(int deadline, int limit) =>
        Assert.Equal(TimeSpan.FromSeconds(limit), HealthPace.OfHealingHsm.Allowing(TimeSpan.FromSeconds(deadline)).ProbeLimit);

    [Fact]
    public async Task Probe_Hangs_MakesTheNodeUnreadyAndIsNotAskedAgainUntilItAnswers()
    {
        var answer = new TaskCompletionSource();
        int probes = 0;
        await using HealthLoop loop = Start(
            _ => Interlocked.Increment(ref probes) == 1 ? new ValueTask(answer.Task) : default,
            Impatient with
            {
                FatalProbesToStop = null,
            }
        );
        await UntilAsync(state => !state.IsReady);
        Assert.Equal(1, Volatile.Read(ref probes));
        answer.SetResult();
        await UntilAsync(state => state.IsReady);
        Assert.Single(_log.TakeWarnings(), line => line.Contains("did not answer", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Probe_FatalThreeTimesInARow_StopsTheNode()
    {
        int probes = 0;
        await using HealthLoop loop = Start(_ => ++probes == 3 ? default : throw Failure(HsmErrorClass.Fatal), Fast);
        await StoppedAsync();
        Assert.True(loop.HsmIsLost);
        Assert.Equal(6, probes);
        Assert.Contains(_log.TakeWarnings(), line =>
            line.StartsWith("Critical: the HSM does not come back by itself", StringComparison.Ordinal)
        );
    }

    /// <summary>A call of a module in this process that never returns. Only another process helps.</summary>
    [Fact]
    public async Task Probe_NeverAnswers_StopsTheNode()
    {
        var never = new TaskCompletionSource();
        await using HealthLoop loop = Start(_ => new ValueTask(never.Task), Impatient);

        await StoppedAsync();

        Assert.True(loop.HsmIsLost);
        Assert.Equal(2, _log.TakeWarnings().Count);
    }

    [Fact]
    public async Task Probe_FatalAgainAndAgainFromAnHsmThatHeals_WaitsForItUnready()
    {
        List<bool> wasReady = [];
        await using HealthLoop loop = Start(
            _ =>
            {
                wasReady.Add(_readiness.Current.IsReady);
                return wasReady.Count <= 10 ? throw Failure(HsmErrorClass.Fatal) : default;
            },
            Slow with
            {
                IntervalWhenFailing = TimeSpan.FromMilliseconds(1),
                FatalProbesToStop = HealthPace.OfHealingHsm.FatalProbesToStop,
            }
        );
        await UntilAsync(state => state.IsReady);
        Assert.Equal([true, .. Enumerable.Repeat(false, 10)], wasReady);
        Assert.False(loop.HsmIsLost);
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Hsm_SeenFailingBySomebodyElse_IsAskedAtOnce()
    {
        int probes = 0;
        await using HealthLoop loop = Start(_ => ++probes == 1 ? default : throw Failure(HsmErrorClass.Pin), Slow);
        _readiness.Fails(ReadinessPart.Hsm, "its process died");
        await UntilAsync(state =>
            state.Faults.GetValueOrDefault(ReadinessPart.Hsm) is { } why && !why.Contains("died", StringComparison.Ordinal)
        );
        Assert.Equal(2, probes);
    }

    [Fact]
    public async Task Probe_PinRefused_GoesOnUnready()
    {
        var fifth = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        int probes = 0;
        await using HealthLoop loop = Start(
            _ =>
            {
                if (++probes == 5)
                {
                    fifth.SetResult();
                }

                throw Failure(HsmErrorClass.Pin);
            },
            Fast
        );
        await fifth.Task.WaitAsync(Patience.Limit);
        Assert.False(_readiness.Current.IsReady);
        Assert.False(_lifetime.ApplicationStopping.IsCancellationRequested);
        Assert.False(loop.HsmIsLost);
    }

    [Fact]
    public async Task Probe_UnforeseenException_IsLoggedAndTheLoopGoesOn()
    {
        var second = new TaskCompletionSource();
        int probes = 0;
        await using HealthLoop loop = Start(
            _ => ++probes == 1 ? throw new InvalidOperationException("odd") : new ValueTask(second.Task),
            Fast
        );
        Assert.False(_readiness.Current.IsReady);
        second.SetResult();
        await UntilAsync(state => state.IsReady);
        Assert.Contains(_log.TakeWarnings(), line =>
            line.Contains("unforeseen", StringComparison.Ordinal) && line.Contains("odd", StringComparison.Ordinal)
        );
    }

    public void Dispose() => _log.Dispose();

    private static HsmException Failure(HsmErrorClass kind) => new(kind, 5, "C_Test", "it does not work");

    private HealthLoop Start(Func<CancellationToken, ValueTask> probe, HealthPace pace) =>
        new HealthLoop(probe, _readiness, _lifetime, _log.CreateLogger("health"), pace).Started();

    private Task StoppedAsync()
    {
        var stopped = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _lifetime.ApplicationStopping.Register(stopped.SetResult);
        return stopped.Task.WaitAsync(Patience.Limit);
    }

    private async Task UntilAsync(Func<ReadinessState, bool> condition)
    {
        for (ReadinessState state = _readiness.Current; !condition(state); state = _readiness.Current)
        {
            await state.Changed.WaitAsync(Patience.Limit);
        }
    }
}
