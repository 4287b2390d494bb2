using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// The HSM's process dies, hangs or loses its token while the node goes on. The node must give no wrong answer and need no restart. It must
/// charge only evaluated attempts.
/// </summary>
[Trait("Stage", "endtoend-hsm")]
public sealed class IsolationTests
{
    private const int Callers = 8;
    private const string ShortDeadline = "hsm:deadline_ms=2000";

    [ProgramFact("cc")]
    public async Task Evaluate_HostKilledAgainAndAgain_RefundsWhatWasNotEvaluated()
    {
        using SlowHsm hsm = await SlowHsm.MakeAsync(TimeSpan.Zero);
        await using Realm realm = await StartAsync($"hsm:module={hsm.Module}", "hsm:sessions=4");
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        int callers = Effort.Times(2, Callers);
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, callers);

        HsmHostProcess host = await HsmHostProcess.OfAsync(node);
        for (int kill = 0; kill < Effort.Times(2, 5); kill++)
        {
            HeldEvaluation interrupted = await hsm.HoldAsync(user.Record);
            Assert.Equal(1U, (await user.Record.StatusAsync()).AttemptsUsed);

            host.Kill();

            Assert.Equal("HSM_UNAVAILABLE", (await WireRefusal.OfAsync(interrupted.Call)).Reason);
            Assert.Equal(0U, (await user.Record.StatusAsync()).AttemptsUsed);
            host = await HsmHostProcess.OfAsync(node, host);

            // Each caller may still get one answer from the killed process.
            await load.AnsweredAsync(callers + 1);
        }

        await load.EndAsync();
        await user.AssertRecoversAsync();
        await load.AssertChargedAsAnsweredAsync();
    }

    [Fact]
    public async Task Evaluate_HostStopped_IsRefusedAtTheDeadlineAndRefunded()
    {
        await using Realm realm = await StartAsync(ShortDeadline);
        NodeProcess node = realm.Nodes[0];
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, Callers);

        for (int stop = 0; stop < Effort.Times(1, 2); stop++)
        {
            await load.AnsweredAsync(20);
            HsmHostProcess host = await HsmHostProcess.OfAsync(node);
            host.Stop();
            await host.GoneAsync();
        }

        await load.AnsweredAsync(20);
        await load.EndAsync();

        Assert.NotEqual(0, load.Refused);
        Assert.True(await load.AssertChargedAsAnsweredAsync() >= Callers);
    }

    /// <summary>
    /// Only one call into the module hangs, while a stopped process hangs completely. Other calls are served until the deadline.
    /// </summary>
    [ProgramFact("cc")]
    public async Task Evaluate_CallOfTheModuleHangsOrTakesTooMuchMemory_IsRefusedAndRefunded()
    {
        using SlowHsm hsm = await SlowHsm.MakeAsync(TimeSpan.Zero);

        // Each fault has its own node. On a busy machine, taking the memory may last longer than a short deadline.
        await AssertRefundedAsync(hsm.FallSilent, "hsm:deadline_ms=5000", "Hung: an operation took longer");
        await AssertRefundedAsync(hsm.TakeMemory, "hsm:memory_mb=256", "OutOfMemory: it took");

        async Task AssertRefundedAsync(Action misbehave, string limit, string cause)
        {
            await using Realm realm = await StartAsync(limit, $"hsm:module={hsm.Module}");
            NodeProcess node = realm.Nodes[0];
            await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, Callers);
            await load.AnsweredAsync(20);

            misbehave();

            await node.LoggedAsync(cause);
            await load.AnsweredAsync(20);
            await load.EndAsync();
            Assert.NotEqual(0, load.Refused);
            Assert.NotEqual(0, await load.AssertChargedAsAnsweredAsync());
        }
    }

    [Fact]
    public async Task Evaluate_HostsRecycledUnderLoad_RefusesNothing()
    {
        await using Realm realm = await Realm.StartAsync(1, settings: ["hsm:recycle_after=40"]);
        NodeProcess node = realm.Nodes[0];
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, Callers);

        // A successor needs time to start on a busy machine. So the load goes on until enough processes were replaced.
        int recycled = 0;
        int wanted = Effort.Times(2, 10);
        for (int answered = 0; answered < 250 || (recycled < wanted && answered < 50_000); answered += 50)
        {
            await load.AnsweredAsync(50);
            recycled = node.Logs.Split("as planned").Length - 1;
        }

        await load.EndAsync();

        Assert.Equal(0, load.Refused);
        Assert.True(recycled >= wanted, $"it was recycled {recycled} times");
        await load.AssertChargedAsAnsweredAsync();
    }

    [Fact]
    public async Task Token_AwayAndBack_IsUnreadyMeanwhileAndServesAgainWithoutARestart()
    {
        await using Realm realm = await StartAsync();
        NodeProcess node = realm.Nodes[0];
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, 2);
        await load.AnsweredAsync(10);
        string tokens = Path.Combine(node.Folder, "tokens");

        Directory.Move(tokens, tokens + ".away");
        await load.RefusedAsync(5);
        await ReadyAsync(realm, node, expected: false);
        Directory.Move(tokens + ".away", tokens);
        await ReadyAsync(realm, node, expected: true);
        await load.AnsweredAsync(10);
        await load.EndAsync();

        Assert.False(node.Process.HasExited);
        await load.AssertChargedAsAnsweredAsync();
    }

    [Fact]
    public async Task Describe_TokenAwayAndBackWithoutAnyEvaluate_IsUnavailableOnlyMeanwhile()
    {
        await using Realm realm = await StartAsync();
        using SoloUser user = await SoloUser.EnrolAsync(realm, realm.Nodes[0]);
        string tokens = Path.Combine(realm.Nodes[0].Folder, "tokens");
        RecordStatus before = await user.Record.StatusAsync();
        RecordStatus status = before;
        Assert.Equal((false, 0), (status.Unavailable, status.RetryAfterMs));

        Directory.Move(tokens, tokens + ".away");
        await Eventually.HoldsAsync(async () => (status = await user.Record.StatusAsync()).Unavailable);
        Assert.Equal((30_000, before.AttemptsRemaining), (status.RetryAfterMs, status.AttemptsRemaining));
        Directory.Move(tokens + ".away", tokens);
        await Eventually.HoldsAsync(async () => !(status = await user.Record.StatusAsync()).Unavailable);

        Assert.Equal(before, status);
        await user.AssertRecoversAsync();
    }

    /// <summary>The seal key works all the time. The canary notices the fault because it tests everything that a call needs.</summary>
    [ProgramFact("cc")]
    public async Task Readiness_ModuleDerivesNoMore_FollowsTheCanaryAndComesBackWithoutARestart()
    {
        using SlowHsm hsm = await SlowHsm.MakeAsync(TimeSpan.Zero);
        await using Realm realm = await StartAsync($"hsm:module={hsm.Module}");
        NodeProcess node = realm.Nodes[0];
        await ReadyAsync(realm, node, expected: true);

        hsm.Break();
        await ReadyAsync(realm, node, expected: false);

        hsm.Repair();
        await ReadyAsync(realm, node, expected: true);
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, 1);
        await load.AnsweredAsync(3);
        Assert.False(node.Process.HasExited);
    }

    [Theory]
    [LongData(false)]
    [InlineData(true)]
    public async Task Node_Killed_LeavesNoHostBehind(bool stopped)
    {
        await using Realm realm = await Realm.StartAsync(1);
        HsmHostProcess host = await HsmHostProcess.OfAsync(realm.Nodes[0]);
        if (stopped)
        {
            host.Stop();
        }

        await realm.Nodes[0].KillAsync();

        await host.GoneAsync();
    }

    [Fact]
    public async Task Serve_InProcess_HasNoHostAndServes()
    {
        await using Realm realm = await Realm.StartAsync(1, settings: ["hsm:isolation=in_process"]);
        NodeProcess node = realm.Nodes[0];
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, 1);

        await load.AnsweredAsync(3);

        Assert.Empty(HsmHostProcess.ChildrenOf(node.Process.Id));
    }

    [Fact]
    public async Task HsmHost_StartedByHand_SaysWhatToRun()
    {
        ProcessOutcome outcome = await ChildProcess.RunAsync("script", ["-qec", $"{Programs.Custodian} hsm-host", "/dev/null"]);

        Expect.ExitCode(2, outcome);
        Expect.Says("custodian serve", outcome);
    }

    private static async Task<Realm> StartAsync(params string[] settings)
    {
        Realm realm = await Realm.StartAsync(1, settings: settings);
        foreach (string expected in new[] { "the HSM process ", "the HSM failed" })
        {
            realm.Expected.Add(expected);
        }

        return realm;
    }

    private static async Task ReadyAsync(Realm realm, NodeProcess node, bool expected)
    {
        using var http = new HttpClient(new SocketsHttpHandler { SslOptions = RawCaller.Trust(realm.CaFile) });
        await Eventually.HoldsAsync(async () => (await http.GetAsync(new Uri($"{node.Address}/readyz"))).IsSuccessStatusCode == expected);
    }
}
