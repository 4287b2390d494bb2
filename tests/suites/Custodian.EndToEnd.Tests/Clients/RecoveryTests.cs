using Custodian.Client;
using Custodian.EndToEnd.Tests.Faults;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>
/// A device is lost. With three of five nodes, a person with <c>custody</c> or an app with the SDK recovers the key on a new device.
/// </summary>
[Collection(FiveNodes.Collection)]
public sealed class RecoveryTests(FiveNodes five)
{
    private const string Secret = "four words make sense";

    private Realm Realm => five.Realm;

    [Fact]
    public async Task Recover_TwoNodesKilled_GivesTheKeyIntoAPrivateFile()
    {
        (string subject, string key) = await EnrolAsync("signing key");
        string recovered = Realm.NewFile("recovered");

        ProcessOutcome outcome;
        await using (await Realm.Nodes[0].DownAsync())
        await using (await Realm.Nodes[3].DownAsync())
        {
            outcome = Expect.Success(await Realm.CustodyAsync(subject, Secret, "recover", "--out", recovered, "--json"));
        }

        Assert.Equal(await File.ReadAllBytesAsync(key), await File.ReadAllBytesAsync(recovered));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(recovered));
        JsonNode json = JsonNode.Parse(outcome.Output)!;
        Assert.Equal("signing key", (string?)json["label"]);
        Assert.Equal(3, json["confirmed"]!.AsArray().Count);
        Assert.Equal("unreachable", (string?)json["nodes"]![Realm.Nodes[0].NodeId]!["condition"]);
    }

    [Fact]
    public async Task Recover_OnAFreshSdkClient_GivesTheKeyAndAllAttemptsBack()
    {
        (string subject, string key) = await EnrolAsync();
        await using CustodianClient device = Realm.Client(subject);

        using RecoverySession session = await device.PrepareRecoveryAsync();
        Assert.Equal((10, TimeSpan.Zero), (session.AttemptsLeft, session.Delay));
        using RecoverResult recovered = await session.RecoverAsync(Secret);

        Assert.True(recovered.PrivateKey.FixedTimeEquals(await File.ReadAllBytesAsync(key)));
        Assert.Empty(recovered.ForeignAttempts);
        Assert.Equal(5, (await recovered.Settlement).Confirmed.Length);
        Assert.Equal(10, (await device.DescribeAsync()).AttemptsLeft);
    }

    [Fact]
    public async Task Recover_OneNodeStopped_ReturnsWhileThatOneIsStillBeingAsked()
    {
        (string subject, string key) = await EnrolAsync();
        await using CustodianClient device = Realm.Client(subject);
        NodeProcess stopped = Realm.Nodes[2];

        SettlementReport settlement;
        await using (stopped.Paused())
        {
            using RecoverResult recovered = await device.RecoverAsync(Secret);
            Assert.False(recovered.Settlement.IsCompleted, "the recovery waited for the node that does not answer");
            Assert.Equal(NodeCondition.Unanswered, recovered.Nodes[NodeId.Parse(stopped.NodeId)].Condition);
            Assert.True(recovered.PrivateKey.FixedTimeEquals(await File.ReadAllBytesAsync(key)));
            settlement = await AfterAsync(stopped.Process.Continue, recovered.Settlement);
        }

        Assert.Equal(5, settlement.Confirmed.Length);
    }

    [Fact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Recover_OneNodeStoppedForLong_CallsItLateAndNotFalse()
    {
        (string subject, _) = await EnrolAsync();
        TestClock clock = new();
        await using CustodianClient device = Realm.Client(subject, o => (o.TimeProvider, o.MaxRetries) = (clock, 0));
        NodeProcess stopped = Realm.Nodes[3];

        SettlementReport settlement;
        await using (stopped.Paused())
        {
            // A check is a recovery that also reports its Confirms. The time begins to pass when the other nodes have answered theirs.
            StageSignal othersDone = new(CustodyStage.Confirming, done: 4);
            Task<CheckResult> checking = device.CheckAsync(Secret, othersDone);
            await othersDone.ReachedAsync(checking);
            await Eventually.HoldsAsync(() =>
            {
                clock.Advance(Patience.Limit);
                return checking.IsCompleted;
            });
            settlement = (await checking).Settlement;
        }

        Assert.Equal(NodeCondition.TimedOut, settlement.Nodes[NodeId.Parse(stopped.NodeId)].Condition);
        Assert.Empty(settlement.Faulty);
        Assert.Equal(4, settlement.Confirmed.Length);
    }

    [Fact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Recover_OneNodeStopped_WritesTheKeyBeforeTheAttemptsAreGivenBack()
    {
        (string subject, string key) = await EnrolAsync();
        string recovered = Realm.NewFile("recovered");

        // The node stops after its Describe. Before that, custody would wait for it as long as CUSTODY_TIMEOUT says.
        await using LyingNode stopped = await LyingNode.StartAsync(Realm, Realm.Nodes[1]);
        HeldCalls held = stopped.Hold(CustodyMethod.Evaluate);

        ProcessOutcome outcome;
        await using (
            ChildProcess custody = Realm.StartCustody(Secret, null, "recover", "--out", recovered, "--tokens", Realm.WriteTokens(subject))
        )
        {
            await custody.Error.UntilAsync(text => text.Contains("the key is written", StringComparison.Ordinal));
            Assert.False(custody.HasExited, "it ended although a node had not answered");
            Assert.Equal(await File.ReadAllBytesAsync(key), await File.ReadAllBytesAsync(recovered));
            outcome = await AfterAsync(held.Release, custody.WaitAsync());
        }

        Expect.Success(outcome);
        Expect.Says("5 custodians gave the attempt back", outcome);
    }

    [Fact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Recover_AStandardStreamTakesNothing_ExitsWith0OnlyIfTheKeyHasArrived()
    {
        (string subject, string key) = await EnrolAsync();
        (string back, string tokens) = (Realm.NewFile("back"), Realm.WriteTokens(subject));
        Task<ProcessOutcome> RunAsync(string script) =>
            ChildProcess.RunAsync(
                "bash",
                ["-c", script, back, Programs.Custody, "recover", "--set", Realm.SetFile, "--tokens", tokens, "--secret-stdin"],
                input: Secret
            );

        Expect.Success(await RunAsync(""" "$@" "$0" 2>/dev/full """));
        Assert.Equal(await File.ReadAllBytesAsync(key), await File.ReadAllBytesAsync(back));

        // The disk is full, the stream is closed, and the pipe's reader has ended.
        foreach (string output in (string[])["exec >/dev/full", "exec >&-", "exec > >(true); wait $!"])
        {
            ProcessOutcome failed = await RunAsync($"""{output}; "$@" --out -""");
            Assert.True(failed.ExitCode is > 0 and < 128, $"{output}: {failed}");
            Expect.Says("standard output", failed);
        }
    }

    [Theory]
    [Trait("Stage", "endtoend-rest")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Recover_InterruptedWhileTheNodesAreSilent_ExitsWith130AndLeavesNoFile(bool isHangUp)
    {
        (string subject, _) = await EnrolAsync();
        string folder = Directory.CreateDirectory(Realm.NewFile("out")).FullName;

        await using LyingNode silent = await LyingNode.StartAsync(Realm, Realm.Nodes[0]);
        HeldCalls held = silent.Hold(CustodyMethod.Describe);

        ProcessOutcome outcome;
        await using (Realm.Nodes[1].Paused())
        await using (Realm.Nodes[2].Paused())
        await using (
            ChildProcess custody = ChildProcess.StartWithHangUps(
                Programs.Custody,
                ["recover", Path.Combine(folder, "key"), "--set", Realm.SetFile, "--tokens", Realm.WriteTokens(subject), "--secret-stdin"],
                Secret
            )
        )
        {
            await held.Arrived.WaitAsync(Patience.Limit);
            Action interrupt = isHangUp ? custody.HangUp : custody.Terminate;
            interrupt();
            outcome = await custody.WaitAsync();
        }

        Expect.ExitCode(130, outcome);
        Assert.DoesNotContain("asking 5 custodians", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(folder));
    }

    private static Task<T> AfterAsync<T>(Action first, Task<T> then)
    {
        first();
        return then;
    }

    private async Task<(string Subject, string Key)> EnrolAsync(string label = "")
    {
        (string subject, string key) = (Realm.NewSubject(), Realm.NewKey());
        await Realm.EnrolAsync(subject, Secret, key, label);
        return (subject, key);
    }
}
