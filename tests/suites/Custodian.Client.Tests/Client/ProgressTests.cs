using Custodian.Client.Operations;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Client.Tests.Client;

/// <summary>Tests the progress that calls report.</summary>
public sealed class ProgressTests
{
    [Fact]
    public async Task Check_ProgressAsked_NamesEachStageAndNode()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAsync(ScriptedSet.Key, "secret");
        RecordedProgress progress = new();

        await set.NewClient().CheckAsync("secret", progress);

        Assert.Equal([CustodyStage.Describing, CustodyStage.Stretching, CustodyStage.Evaluating, CustodyStage.Confirming], progress.Stages);
        Assert.Equal(5, progress.Steps.Count(s => s is { Stage: CustodyStage.Evaluating, Node: not null }));
        Assert.Equal(5, progress.Steps.Count(s => s is { Stage: CustodyStage.Confirming, Node: not null }));
    }

    [Fact]
    public async Task Recover_SettlementGoesOn_ReportsNothingAfterTheKey()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAsync(ScriptedSet.Key, "secret");
        RecordedProgress progress = new();

        using RecoverResult recovered = await set.NewClient().RecoverAsync("secret", progress);
        int reported = progress.Steps.Count;
        await recovered.Settlement;

        Assert.Equal(reported, progress.Steps.Count);
        Assert.Equal([CustodyStage.Describing, CustodyStage.Stretching, CustodyStage.Evaluating], progress.Stages);
    }

    [Fact]
    public async Task EnrolAndChange_EveryStep_IsAFractionOfItsStage()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        RecordedProgress progress = new();

        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "old", progress: progress);
        using EnrollResult changed = await set.NewClient().ChangeSecretAsync("old", "new", null, progress);

        Assert.Contains(progress.Steps, s => s.Stage == CustodyStage.Stretching);
        Assert.All(progress.Steps, s => Assert.InRange((double)s.Done / s.Total, 0, 1));
    }

    [Fact]
    public async Task Report_BetweenTwoCalls_IsLeftOut()
    {
        RecordedProgress recorded = new();
        GuardedProgress progress = new(recorded, NullLogger.Instance);

        await progress.DuringAsync(() => ReportAsync(progress, CustodyStage.Describing));
        await ReportAsync(progress, CustodyStage.Stretching);
        await progress.DuringAsync(() => ReportAsync(progress, CustodyStage.Evaluating));

        Assert.Equal([CustodyStage.Describing, CustodyStage.Evaluating], recorded.Stages);
    }

    [Fact]
    public async Task Call_AnotherThreadStillReports_ReturnsAfterIt()
    {
        using HeldProgress held = new();
        GuardedProgress progress = new(held, NullLogger.Instance);

        Task<bool> call = progress.DuringAsync(() =>
        {
            _ = Task.Run(() => ReportAsync(progress, CustodyStage.Describing));
            Assert.True(held.Begun.Wait(Patience.Limit));
            return Task.FromResult(true);
        });

        Assert.False(call.IsCompleted);
        held.Released.Set();
        Assert.True(await call);
    }

    private static Task<bool> ReportAsync(GuardedProgress progress, CustodyStage stage)
    {
        progress.Report(new CustodyProgress(stage, null, null, 0, 1));
        return Task.FromResult(true);
    }

    /// <summary>Blocks the first report until it is released.</summary>
    private sealed class HeldProgress : IProgress<CustodyProgress>, IDisposable
    {
        internal ManualResetEventSlim Begun { get; } = new();

        internal ManualResetEventSlim Released { get; } = new();

        public void Report(CustodyProgress value)
        {
            Begun.Set();
            Assert.True(Released.Wait(Patience.Limit));
        }

        public void Dispose()
        {
            Begun.Dispose();
            Released.Dispose();
        }
    }
}
