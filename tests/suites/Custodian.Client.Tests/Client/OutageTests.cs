using Custodian.Client.Recovery;

namespace Custodian.Client.Tests;

/// <summary>Three of five nodes answer Describe, and then fail at Evaluate. The client has the default outage timeout.</summary>
public sealed class OutageTests : IAsyncLifetime
{
    private static readonly TimeSpan Asked = TimeSpan.FromSeconds(10);

    private readonly TestClock _clock = new();
    private ScriptedSet _set = null!;

    public async ValueTask InitializeAsync() => _set = await ScriptedSet.EnrolledAsync();

    public async ValueTask DisposeAsync() => await _set.DisposeAsync();

    [Fact]
    public async Task Recover_OutageEndsInTime_GivesTheKeyAndAsksTheOthersOnce()
    {
        Overload(nodes: 3, times: 2);
        RecordedProgress progress = new();
        Task<RecoverResult> recovering = Client().RecoverAsync("secret", progress);

        await Task.WhenAny(PassPausesAsync(2), recovering);

        using RecoverResult recovered = await recovering;
        await recovered.Settlement;
        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal([3, 3, 3, 1, 1], _set.Nodes.Select(node => node.Script.Count("Evaluate")));
        Assert.Contains(progress.Steps, step => step.IsResend);
    }

    [Fact]
    public async Task Recover_WrongSecretWhileAnswersAreLost_CostsOneAttempt()
    {
        Assert.All(_set.Nodes.Take(3), node => node.Script.LosesAnswer = method => method == "Evaluate" && node.Script.Count(method) == 1);
        Task<RecoverResult> recovering = Client().RecoverAsync("wrong");

        await PassPausesAsync(1);

        Assert.Equal(9, (await Assert.ThrowsAsync<WrongSecretException>(() => recovering)).AttemptsLeft);
    }

    [Fact]
    public async Task Recover_OutageLasts_GivesUpAndSaysThatItCostAnAttempt()
    {
        Overload(nodes: 3, times: 100);
        Task<RecoverResult> recovering = Client().RecoverAsync("secret");

        await PassPausesAsync(3);

        Assert.True((await Assert.ThrowsAsync<TooFewNodesException>(() => recovering)).CostAttempt);
    }

    [Fact]
    public async Task Recover_NoNodeHasCharged_FailsAtOnce()
    {
        Overload(nodes: 5, times: 100);

        Assert.False((await Assert.ThrowsAsync<TooFewNodesException>(() => Client().RecoverAsync("secret"))).MayHaveCostAttempt);
    }

    [Fact]
    public async Task Recover_AllAnswersAreLost_SaysThatItMayHaveCostAnAttempt()
    {
        Assert.All(_set.Nodes, node => node.Script.LosesAnswer = method => method == "Evaluate");

        var failure = await Assert.ThrowsAsync<TooFewNodesException>(() => _set.NewClient().RecoverAsync("secret"));

        Assert.Equal((false, true), (failure.CostAttempt, failure.MayHaveCostAttempt));
    }

    [Fact]
    public async Task Recover_CancelledDuringAPause_Ends()
    {
        Overload(nodes: 3, times: 100);
        using CancellationTokenSource end = new();
        Task<RecoverResult> recovering = Client().RecoverAsync("secret", cancellation: end.Token);
        await _clock.WaitsAsync(IsPause, count: 3);

        await end.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => recovering);
    }

    [Fact]
    public void Resends_TooFewFailuresCanPass_AreNone() =>
        Assert.Empty(
            OutageRule.Resends(
                [(NodeId.Parse("a"), NodeOutcome.Unavailable), (NodeId.Parse("b"), NodeOutcome.Faulty("lies"))],
                missing: 2,
                Asked
            )
        );

    private static bool IsPause(TimeSpan wait) => wait > TimeSpan.FromSeconds(1) && wait < 2 * Asked;

    private async Task PassPausesAsync(int rounds)
    {
        for (int round = 0; round < rounds; round++)
        {
            await _clock.WaitsAsync(IsPause, count: 3);
            _clock.Advance(2 * Asked);
        }
    }

    private CustodianClient Client() =>
        _set.NewClient(options =>
        {
            (options.TimeProvider, options.MaxRetries) = (_clock, 0);
            options.OutageTimeout = new CustodianClientOptions().OutageTimeout;
        });

    private void Overload(int nodes, int times) =>
        Assert.All(_set.Nodes.Take(nodes), node =>
            node.Script.Before = (method, _) =>
                method == "Evaluate" && node.Script.Count(method) <= times
                    ? throw RefusedCall.Because(RefusalReason.Overloaded, Asked)
                    : Task.CompletedTask
        );
}
