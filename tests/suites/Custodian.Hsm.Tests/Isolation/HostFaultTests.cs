namespace Custodian.Hsm.Tests.Isolation;

/// <summary>
/// Tests a process that fails in the middle of many calls. It is killed and reported once. Each of its calls gets a correct answer or
/// fails, and the next process serves.
/// </summary>
[Trait("Stage", "hsm-rest")]
public sealed class HostFaultTests : HostTests
{
    private const int Callers = 16;

    private readonly HangDeadline deadline;

    public HostFaultTests() => deadline = new HangDeadline(events);

    [Theory]
    [InlineData(HostFaultKind.Truncated, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.Oversized, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.Undersized, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.Garbage, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.UnknownId, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.Request, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.TrailingByte, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.WrongFields, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.Twice, HostEndCause.BadFrame)]
    [InlineData(HostFaultKind.Silence, HostEndCause.Hung)]
    [InlineData(HostFaultKind.Abort, HostEndCause.Died)]
    [InlineData(HostFaultKind.Exit, HostEndCause.Died)]
    [InlineData(HostFaultKind.Leak, HostEndCause.OutOfMemory)]
    public async Task Evaluate_HostFails_IsRightOrFatalAndTheNextHostServes(HostFaultKind fault, HostEndCause cause)
    {
        await using var hsm = await OpenAsync(fault);
        var record = await KnownRecord.MakeAsync(hsm);
        var broken = (await events.NextAsync<HostStarted>()).ProcessId;

        // The process gets all calls before it answers any, so that some are open when it fails.
        await HostSignals.StopAsync(broken);
        Task<HsmException?>[] calls = [.. Enumerable.Range(0, Callers).Select(_ => record.TryEvaluateAsync(hsm))];
        HostSignals.Send(broken, HostSignals.Continue);
        if (fault == HostFaultKind.Silence)
        {
            await Eventually.HoldsAsync(() => calls.Count(call => !call.IsCompleted) == 1);
            await deadline.PassAsync(() => record.EvaluateAsync(hsm));
        }
        else if (fault == HostFaultKind.Leak)
        {
            await ResidentAsync(broken, FaultyHost.Leaked - (8 << 20));
            deadline.LookOnce();
        }
        var outcomes = await Task.WhenAll(calls);
        var failure = await events.NextAsync<HostFailed>();
        await events.NextAsync<HostStarted>();
        await record.EvaluateAsync(hsm);
        await hsm.ProbeAsync(CancellationToken.None);

        Assert.Equal((broken, cause), (failure.ProcessId, failure.Cause));
        Assert.InRange(failure.AbandonedCalls, 1, outcomes.Count(o => o is not null));
        Assert.All(outcomes, o => Assert.True(o is null or { Class: HsmErrorClass.Fatal, Function: "hsm-host" }, o?.ToString()));
        Assert.Single(events.Of<HostFailed>());
        Assert.False(HostSignals.Exists(broken));
    }

    [Fact]
    public async Task Host_GrownNearItsMemoryLimit_IsReplacedAndFailsNoCall()
    {
        await using var hsm = await OpenAsync(HostFaultKind.Grow);
        var record = await KnownRecord.MakeAsync(hsm);
        var grown = await events.NextAsync<HostStarted>();
        using var stop = new CancellationTokenSource();
        var load = record.LoadAsync(hsm, callers: 4, stop.Token);
        await ResidentAsync(grown.ProcessId, FaultyHost.Grown);

        deadline.Clock.Advance(TimeSpan.FromSeconds(11));
        var recycled = await events.NextAsync<HostRecycled>();
        await record.EvaluateAsync(hsm);
        await stop.CancelAsync();
        var (right, failures) = await load;

        Assert.Equal((grown.ProcessId, RecycleCause.Memory), (recycled.ProcessId, recycled.Cause));
        Assert.Empty(failures);
        Assert.NotEqual(0, right);
        Assert.Empty(events.Of<HostFailed>());
        Assert.Single(events.Of<HostRecycled>());
    }

    /// <summary>An observer may use the new process as soon as it hears of it.</summary>
    [Fact]
    public async Task Host_ToldOfAsStartedAfterAFailure_ServesAtThatMoment()
    {
        IsolatedHsm? opened = null;
        var served = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var hsm = await OpenAsync(HostFaultKind.Exit, observer: happened =>
        {
            events.See(happened);
            if (happened is HostStarted && opened is not null)
            {
                served.TrySetResult(
                    Record.Exception(() => opened.AdmitAsync(CancellationToken.None).AsTask().GetAwaiter().GetResult()?.Dispose()) is null
                );
            }
        });
        opened = hsm;
        var record = await KnownRecord.MakeAsync(hsm);

        await Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => record.TryEvaluateAsync(hsm)));

        Assert.True(await served.Task.WaitAsync(Patience.Limit, TimeProvider.System));
    }

    /// <summary>
    /// The process is replaced while a call in it hangs. That call is lost, so the process must be reported as failed, not as recycled.
    /// </summary>
    [Fact]
    public async Task Host_ReplacedWhileACallHangs_IsToldOfAsFailedAndTheSuccessorServes()
    {
        await using var hsm = await OpenAsync(HostFaultKind.Silence, recycleAfter: 4);
        var record = await KnownRecord.MakeAsync(hsm);
        var replaced = await events.NextAsync<HostStarted>();
        await record.EvaluateAsync(hsm);
        await record.EvaluateAsync(hsm);

        var lost = record.TryEvaluateAsync(hsm);
        var successor = await events.NextAsync<HostStarted>();
        await deadline.PassAsync(() => record.EvaluateAsync(hsm));
        var failure = await events.NextAsync<HostFailed>();

        Assert.Equal((replaced.ProcessId, HostEndCause.Hung, 1), (failure.ProcessId, failure.Cause, failure.AbandonedCalls));
        Assert.Equal(HsmErrorClass.Fatal, (await lost)?.Class);
        Assert.Empty(events.Of<HostRecycled>());
        Assert.True(HostSignals.Exists(successor.ProcessId));
    }

    [Fact]
    public async Task Evaluate_AgainAndAgain_IsOneRoundTripEach()
    {
        const int times = 100;
        await using var hsm = await OpenAsync(HostFaultKind.Counted);
        var record = await KnownRecord.MakeAsync(hsm);
        var before = TestHosts.FramesOf(token);

        await Task.WhenAll(Enumerable.Range(0, times).Select(_ => record.EvaluateAsync(hsm)));

        Assert.Equal(times, TestHosts.FramesOf(token) - before);
    }

    private static Task ResidentAsync(int processId, long least) => Eventually.HoldsAsync(() => ResidentMemory.Of(processId) >= least);

    private Task<IsolatedHsm> OpenAsync(HostFaultKind fault, long recycleAfter = 0, Action<IsolationEvent>? observer = null) =>
        IsolatedHsm.OpenAsync(
            token.Options(sessions: 2, timeProvider: deadline.Clock),
            TestHosts.Isolation(
                TestHosts.Faulty(token, fault),
                observer ?? events.See,
                recycleAfter,
                fault == HostFaultKind.Grow ? null : HangDeadline.Length,
                fault is HostFaultKind.Leak or HostFaultKind.Grow ? FaultyHost.MemoryLimit : 1L << 30
            ),
            CancellationToken.None
        );
}
