using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.EndToEnd.Tests.Failover.Users;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A promotion by the rule loses nothing, and the replicas go on by themselves.</summary>
[Collection(RegionFactAttribute.Collection)]
[Trait("Stage", "endtoend-promotions")]
public sealed class PromotionTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Bound = TimeSpan.FromSeconds(10);

    [RegionFact]
    public async Task Promotion_OfTheOnlyStandbyUnderLoad_LosesNothingAndNeedsNoOperator()
    {
        await using Region region = await Region.StartSmallAsync(output);
        await using var ledger = new Ledger(region);
        using var load = new SteadyLoad(region, ledger);
        Promotion promotion = await Promotion.PrepareAsync(region, ledger);
        await load.GoesOnAsync();

        await promotion.RunAsync();

        await load.EndAsync();
        await ledger.AssertKeptAsync();
    }

    /// <summary>
    /// A busy machine can delay any one promotion, but a time-out of the product delays all of them. So the bound holds for the fastest of
    /// three.
    /// </summary>
    [RegionFact]
    public async Task Promotion_AfterThePrimaryWasKilled_LetsCallsGoOnWithinTenSeconds()
    {
        List<TimeSpan> times = await PromoteAsync(primary => primary.KillAsync(), isEnough: time => time <= Bound);

        Assert.InRange(times.Min(), TimeSpan.Zero, Bound);
    }

    /// <summary>
    /// A replica gives its primary up after 10 s of silence, and the promotion comes then. A further time-out follows when the replica
    /// reconnects. That leaves too little room for a bound, so the times are only in the output.
    /// </summary>
    [RegionFact]
    public Task Promotion_WhileTheOldPrimaryStaysSilent_LetsCallsGoOnAndLosesNothing() =>
        PromoteAsync(
            isEnough: _ => true,
            stopAsync: primary =>
            {
                primary.Freeze();
                return Task.Delay(TimeSpan.FromSeconds(10), TimeProvider.System);
            }
        );

    /// <summary>The standby that has the most was restarted, so it reports less than the other one has received.</summary>
    [RegionFact]
    public async Task Promotion_OneStandbyBehindAndTheOtherRestarted_LosesNothing()
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        using var load = new SteadyLoad(region, ledger);
        Promotion promotion = await Promotion.PrepareAsync(region, ledger);
        (PostgresServer behind, PostgresServer ahead) = (region.Database.Standbys[0], region.Database.Standbys[1]);
        await behind.FollowAsync(null);
        await behind.UntilAsync<int>("SELECT 1 WHERE NOT EXISTS (SELECT FROM pg_stat_wal_receiver)");
        await load.GoesOnAsync();
        await load.GoesOnAsync();
        await ahead.KillAsync();

        await promotion.RunAsync();

        Assert.Same(ahead, region.Database.Primary);
        await load.EndAsync();
        await ledger.AssertKeptAsync();
    }

    /// <summary>This shows why the rule compares all standbys, and that each check of the ledger can fail.</summary>
    [RegionFact]
    public async Task Promotion_OfTheStandbyThatIsBehind_BreaksEveryPromiseAndIsNoticed()
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        region.Expected.AddRange(ReplicaLogs.OfRollbacks);
        NodeUser guesser = await ledger.NewNodeUser().EnrolAsync();
        VaultUser owner = await ledger.NewVaultUser().BeginAsync();
        await owner.Line.SendAsync(owner.Upload([1]));
        await owner.Line.SendAsync(owner.Put([1]));
        await region.RepairAsync();
        await region.Database.Standbys[0].KillAsync();
        await guesser.Line.SendAsync(guesser.Evaluate());
        await ledger.NewNodeUser().EnrolAsync();
        await owner.Line.SendAsync(owner.Upload([2]));
        await owner.Line.SendAsync(owner.Remove(0, out _));
        await ledger.UntilRemovedAreDeletedAsync();
        await ledger.UntilWitnessedAsync();

        PostgresServer[] standbys = await region.Database.StopAndCompareAsync();
        await region.Database.DiscardAsync(standbys[0]);
        await region.Database.PromoteAsync(standbys[1]);
        await region.RepairAsync();

        await Task.WhenAll(region.Servers.Select(server => server.UntilSaysAsync(ReplicatedServer.AwaitsOperator)));
        List<Finding> findings = await ledger.FindOperatorsWorkAsync();
        await Task.WhenAll(region.Servers.Select(server => server.AcceptAsync()));
        findings.AddRange([.. await ledger.FindLossesAsync(), .. await ledger.FindForksAsync()]);
        findings.AddRange([.. await ledger.FindLostContentsAsync(), .. await ledger.VerifyAsync()]);
        findings.ForEach(finding => region.Tell($"{finding}"));
        Assert.Equal(Enum.GetValues<Breach>(), findings.Select(finding => finding.Breach).Distinct().Order());
    }

    /// <summary>
    /// Asserts that promotions under load keep every promise. Returns how soon calls went on after each. It ends after the third, and
    /// without <c>--full</c> after one whose time is enough.
    /// </summary>
    private async Task<List<TimeSpan>> PromoteAsync(Func<PostgresServer, Task> stopAsync, Func<TimeSpan, bool> isEnough)
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        using var load = new SteadyLoad(region, ledger);
        Promotion promotion = await Promotion.PrepareAsync(region, ledger);
        List<TimeSpan> times = [];
        while (times.Count < 3 && (Effort.IsFull || !times.Any(isEnough)))
        {
            await load.GoesOnAsync();
            await stopAsync(region.Database.Primary);
            times.Add(await promotion.RunAsync());
        }

        await load.EndAsync();
        await ledger.AssertKeptAsync();
        return times;
    }
}
