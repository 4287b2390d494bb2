namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// The HSM's process dies, hangs or loses its token while the node goes on. The node must give no wrong answer and need no restart. It must
/// charge only evaluated attempts.
/// </summary>
public sealed class IsolationTests
{
    private const int Callers = 8;
    private const string ShortDeadline = "hsm:deadline_ms=2000";

    [Fact]
    public async Task Evaluate_HostKilledAgainAndAgain_RefundsWhatWasNotEvaluated()
    {
        await using Realm realm = await StartAsync(ShortDeadline);
        NodeProcess node = realm.Nodes[0];
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, Callers);

        // The loop goes on until a kill has interrupted an evaluation. Usually the first one does.
        HsmHostProcess host = await HsmHostProcess.OfAsync(node);
        for (int kill = 0; kill < 3 || (kill < 20 && !node.Logs.Contains("charge was REFUNDED", StringComparison.Ordinal)); kill++)
        {
            await load.AnsweredAsync(20);
            host.Kill();
            host = await HsmHostProcess.OfAsync(node, host);
        }

        await load.AnsweredAsync(20);
        await load.EndAsync();

        Assert.NotEqual(0, load.Refused);
        Assert.NotEqual(0, await load.AssertChargedAsAnsweredAsync());
    }

    /// <summary>
    /// Only one call into the module hangs, while a stopped process hangs completely. Other calls are served until the deadline.
    /// </summary>
    [ProgramFact("cc")]
    public async Task Evaluate_CallOfTheModuleHangsOrTakesTooMuchMemory_IsRefusedAndRefunded()
    {
        using SlowHsm hsm = await SlowHsm.MakeAsync(TimeSpan.Zero);
        await using Realm realm = await StartAsync("hsm:deadline_ms=5000", "hsm:memory_mb=256", $"hsm:module={hsm.Module}");
        NodeProcess node = realm.Nodes[0];
        await using EvaluateLoad load = await EvaluateLoad.StartAsync(realm, Callers);

        HsmHostProcess? host = null;
        foreach (Action misbehave in Enumerable.Repeat(hsm.FallSilent, Effort.Times(1, 2)).Append(hsm.TakeMemory))
        {
            host = await HsmHostProcess.OfAsync(node, host);
            await load.AnsweredAsync(20);
            misbehave();
            await host.GoneAsync();
        }

        await load.AnsweredAsync(20);
        await load.EndAsync();

        Assert.Contains("OutOfMemory: it took", node.Logs, StringComparison.Ordinal);
        Assert.NotEqual(0, load.Refused);
        Assert.NotEqual(0, await load.AssertChargedAsAnsweredAsync());
    }

    [Fact]
    public async Task Token_AwayAndBack_IsUnreadyMeanwhileAndServesAgainWithoutARestart()
    {
        await using Realm realm = await StartAsync(ShortDeadline);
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

    /// <summary>The seal key works all the time. The canary notices the fault because it tests everything that a call needs.</summary>
    [ProgramFact("cc")]
    [Trait("Effort", "Long")]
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
    [InlineData(false)]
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
        ProcessOutcome outcome = await ChildProcess.RunAsync("/usr/bin/script", ["-qec", $"{Programs.Custodian} hsm-host", "/dev/null"]);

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
