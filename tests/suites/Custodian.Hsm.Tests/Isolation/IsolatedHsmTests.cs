namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Tests a sound process of the HSM, and signals that reach it from outside.</summary>
public sealed class IsolatedHsmTests : HostTests
{
    // The scheduling policies SCHED_OTHER and SCHED_BATCH (sched(7)).
    private const string Ordinary = "0";
    private const string Batch = "3";

    [Fact]
    public async Task Host_KilledAgainAndAgainUnderLoad_GivesNoWrongAnswerAndServesAgain()
    {
        await using var hsm = await OpenAsync();
        var record = await KnownRecord.MakeAsync(hsm);
        using var stop = new CancellationTokenSource();
        var load = record.LoadAsync(hsm, callers: 8, stop.Token);

        for (var i = 0; i < 3; i++)
        {
            var host = await events.NextAsync<HostStarted>();
            await record.UnderLoadAsync();

            // A stopped process answers nothing, so at least one call is open when it dies.
            await HostSignals.StopAsync(host.ProcessId);
            var lost = record.TryEvaluateAsync(hsm);
            HostSignals.Send(host.ProcessId, HostSignals.Kill);
            Assert.Equal(HsmErrorClass.Fatal, (await lost)?.Class);
        }
        await events.NextAsync<HostStarted>();
        await record.EvaluateAsync(hsm);
        await stop.CancelAsync();
        var (_, failures) = await load;

        Assert.All(failures, failure => Assert.Equal(HsmErrorClass.Fatal, failure.Class));
        Assert.All(events.Of<HostFailed>(), failed => Assert.Equal((HostEndCause.Died, 137), (failed.Cause, failed.ExitStatus)));
        Assert.Equal(3, events.Of<HostFailed>().Count);
    }

    [Fact]
    [Trait("Stage", "hsm-rest")]
    public async Task Host_Stopped_IsKilledAtTheDeadlineBeforeItsCallsFail()
    {
        var deadline = new HangDeadline(events);
        await using var hsm = await OpenAsync(deadline.Clock);
        var record = await KnownRecord.MakeAsync(hsm);
        var host = await events.NextAsync<HostStarted>();
        await HostSignals.StopAsync(host.ProcessId);

        var calls = Task.WhenAll(
            Enumerable
                .Range(0, 32)
                .Select(async _ => (Failure: await record.TryEvaluateAsync(hsm), HostLived: HostSignals.Exists(host.ProcessId)))
        );
        await deadline.PassAsync();

        Assert.All(await calls, call => Assert.Equal((HsmErrorClass.Fatal, false), (call.Failure!.Class, call.HostLived)));
        Assert.Equal((HostEndCause.Hung, 32), ((await events.NextAsync<HostFailed>()) is { } f ? (f.Cause, f.AbandonedCalls) : default));
        await events.NextAsync<HostStarted>();
        await record.EvaluateAsync(hsm);
    }

    [Fact]
    public async Task Host_StoppedWithAPipeFullOfRequests_IsKilledAtTheDeadline()
    {
        var deadline = new HangDeadline(events);
        await using var hsm = await OpenAsync(deadline.Clock);
        var host = await events.NextAsync<HostStarted>();
        await HostSignals.StopAsync(host.ProcessId);

        var sent = 0;
        Task[] calls = [.. Enumerable.Range(0, 8).Select(_ => Task.Run(SealAsync))];

        // The other caller waits for the pipe.
        await Eventually.HoldsAsync(() => Volatile.Read(ref sent) == 7);
        await deadline.PassAsync();

        foreach (var call in calls)
        {
            Assert.Equal(HsmErrorClass.Fatal, (await Assert.ThrowsAsync<HsmException>(() => call)).Class);
        }
        await events.NextAsync<HostStarted>();
        await hsm.ProbeAsync(CancellationToken.None);

        async Task SealAsync()
        {
            var call = hsm.SealAsync(new byte[65536], new byte[1]);
            Interlocked.Increment(ref sent);
            await call;
        }
    }

    [Fact]
    [Trait("Stage", "hsm-rest")]
    public async Task Host_RecycledAgainAndAgainUnderLoad_FailsNoRequest()
    {
        const int recycleAfter = 100;
        var times = Effort.Times(3, 10);
        await using var hsm = await OpenAsync(recycleAfter: recycleAfter);
        var record = await KnownRecord.MakeAsync(hsm);
        using var stop = new CancellationTokenSource();
        var load = record.LoadAsync(hsm, callers: 8, stop.Token);

        for (var i = 0; i < times; i++)
        {
            Assert.Equal(RecycleCause.Count, (await events.NextAsync<HostRecycled>()).Cause);
        }
        await stop.CancelAsync();
        var (right, failures) = await load;

        Assert.Empty(failures);

        // Making the record used one key, too.
        Assert.True(right + 1 >= times * recycleAfter, $"{right} evaluations");
        Assert.Empty(events.Of<HostFailed>());
    }

    [Fact]
    [Trait("Stage", "hsm-rest")]
    public async Task Host_Retired_IsGone()
    {
        var hsm = await OpenAsync(recycleAfter: 1);
        var record = await KnownRecord.MakeAsync(hsm);
        var recycled = await events.NextAsync<HostRecycled>();
        await record.EvaluateAsync(hsm);

        await hsm.DisposeAsync();

        Assert.False(HostSignals.Exists(recycled.ProcessId));
        Assert.All(events.Of<HostStarted>(), host => Assert.False(HostSignals.Exists(host.ProcessId)));
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await hsm.AdmitAsync(CancellationToken.None));
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await hsm.SealAsync(new byte[1], new byte[1]));
    }

    [Fact]
    public async Task Host_SignalledLikeItsGroup_ServesOn()
    {
        await using var hsm = await OpenAsync();
        var record = await KnownRecord.MakeAsync(hsm);
        var host = await events.NextAsync<HostStarted>();

        HostSignals.Send(host.ProcessId, HostSignals.Interrupt);
        HostSignals.Send(host.ProcessId, HostSignals.Terminate);
        for (var i = 0; i < 20; i++)
        {
            await record.EvaluateAsync(hsm);
        }

        Assert.Empty(events.Of<HostFailed>());
    }

    [Fact]
    public async Task Host_Started_HasThePinNeitherInItsArgumentsNorInItsEnvironment()
    {
        await using var hsm = await OpenAsync();
        var host = await events.NextAsync<HostStarted>();

        foreach (var file in new[] { "cmdline", "environ" })
        {
            var text = await File.ReadAllTextAsync($"/proc/{host.ProcessId}/{file}");
            Assert.NotEmpty(text);
            Assert.DoesNotContain("user-pin-1234", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Threads_ThatPassWorkOn_TakeNoProcessorFromOthersAndOthersAreAsTheyWere()
    {
        await using var hsm = await OpenAsync();
        var host = await events.NextAsync<HostStarted>();
        var record = await KnownRecord.MakeAsync(hsm);
        await Task.WhenAll(Enumerable.Range(0, 64).Select(_ => Task.Run(() => record.EvaluateAsync(hsm))));

        // Each thread sets its own policy when it gets a processor.
        await Eventually.HoldsAsync(() => PoliciesOf(host.ProcessId, "hsm ").TrueForAll(policy => policy == Batch));
        await Eventually.HoldsAsync(() => PoliciesOf(Environment.ProcessId, "hsm answers").TrueForAll(policy => policy == Batch));
        Assert.All(PoliciesOf(Environment.ProcessId, ".NET TP Worker"), policy => Assert.Equal(Ordinary, policy));
    }

    [Fact]
    [Trait("Stage", "hsm-rest")]
    public async Task Token_AwayAndBack_IsServedAgainWithoutReopening()
    {
        await using var hsm = await OpenAsync();
        var record = await KnownRecord.MakeAsync(hsm);
        await events.NextAsync<HostStarted>();

        Directory.Move(token.SoftHsm.Tokens, token.SoftHsm.Tokens + ".away");
        Assert.Equal(HsmErrorClass.Fatal, (await record.TryEvaluateAsync(hsm))!.Class);
        Assert.Equal(HostEndCause.CanaryFailed, (await events.NextAsync<HostFailed>()).Cause);
        Assert.NotNull((await events.NextAsync<HostNotStarted>()).NextTry);
        await Assert.ThrowsAsync<HsmException>(async () => await hsm.AdmitAsync(CancellationToken.None));
        await Assert.ThrowsAsync<HsmException>(async () => await hsm.ProbeAsync(CancellationToken.None));

        Directory.Move(token.SoftHsm.Tokens + ".away", token.SoftHsm.Tokens);
        await events.NextAsync<HostStarted>();
        await record.EvaluateAsync(hsm);
    }

    [Fact]
    public async Task Evaluate_BadInput_CostsTheHostNothing()
    {
        await using var hsm = await OpenAsync();
        var host = await events.NextAsync<HostStarted>();

        for (var i = 0; i < 20; i++)
        {
            using var admission = await hsm.AdmitAsync(CancellationToken.None);
            var failure = await Assert.ThrowsAsync<HsmException>(async () =>
                await hsm.EvaluateAsync(admission!, new byte[200], new byte[1], P256.Generator)
            );
            Assert.Equal(HsmErrorClass.Data, failure.Class);
        }
        await hsm.ProbeAsync(CancellationToken.None);

        Assert.True(HostSignals.Exists(host.ProcessId));
        Assert.Empty(events.Of<HostFailed>());
    }

    private Task<IsolatedHsm> OpenAsync(TestClock? hangs = null, long recycleAfter = 0) =>
        IsolatedHsm.OpenAsync(
            token.Options(sessions: 2, timeProvider: hangs),
            TestHosts.Isolation(TestHosts.Sound(token), events.See, recycleAfter, hangs is null ? null : HangDeadline.Length),
            CancellationToken.None
        );

    /// <summary>
    /// The scheduling policies of all threads with this name. That is field 41 in proc_pid_stat(5), so the 39th after the name in brackets.
    /// </summary>
    private static List<string> PoliciesOf(int process, string name)
    {
        List<string> policies = [];
        foreach (var thread in Directory.GetDirectories($"/proc/{process}/task"))
        {
            try
            {
                if (File.ReadAllText(thread + "/comm").StartsWith(name, StringComparison.Ordinal))
                {
                    policies.Add(File.ReadAllText(thread + "/stat").Split(") ")[1].Split(' ')[38]);
                }
            }
            catch (IOException)
            {
                // The thread has ended.
            }
        }
        Assert.NotEmpty(policies);
        return policies;
    }
}
