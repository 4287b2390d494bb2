using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.EndToEnd.Tests.Failover.Users;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>Under load, servers are killed and frozen in the order that the seed gives. The moments depend on the machine, too.</summary>
[Collection(RegionFactAttribute.Collection)]
[Trait("Stage", "endtoend-failover")]
public sealed class RandomFaultTests(ITestOutputHelper output)
{
    /// <summary>Longer than the leader's lease, and than the wait for a commit.</summary>
    private static readonly TimeSpan LongOutage = TimeSpan.FromSeconds(12);

    private readonly Draws _draws = new("faults of a region");

    /// <summary>Each server is killed once and frozen once. A round has two faults, and every second one a promotion.</summary>
    [RegionFact]
    public async Task Region_ServersKilledAndFrozenAtRandom_KeepsEveryPromise()
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        using var load = new SteadyLoad(region, ledger);
        Promotion promotion = await Promotion.PrepareAsync(region, ledger);
        int[] places = [.. Enumerable.Range(0, MachinesOf(region).Count)];
        (int Place, bool Kills)[] faults = [.. places.SelectMany(place => new[] { (place, true), (place, false) })];
        List<TimeSpan> times = [];
        foreach ((int round, (int Place, bool Kills)[] both) in faults.OrderBy(_ => _draws.Next(int.MaxValue)).Chunk(2).Index())
        {
            await load.GoesOnAsync();
            foreach ((int place, bool kills) in both.OrderBy(fault => fault.Kills))
            {
                await StrikeAsync(region, MachinesOf(region)[place], kills);
            }

            if (round % 2 == 1)
            {
                times.Add(await promotion.RunAsync());
            }

            await region.RepairAsync();
            region.Tell("all servers run");
        }

        await load.EndAsync();
        await ledger.AssertKeptAsync();
        region.Tell($"calls went on after {string.Join(", ", times.Select(time => $"{time.TotalSeconds:0.0} s"))}");
    }

    /// <summary>The places go by role, so that the primary is hit whichever server it is by then.</summary>
    private static List<Machine> MachinesOf(Region region) =>
        [region.Database.Primary, .. region.Database.Standbys, .. region.Replicas, region.S3];

    /// <summary>Kills or freezes a server, and lets the load run against the fault for a while.</summary>
    private async Task StrikeAsync(Region region, Machine machine, bool kills)
    {
        if (kills)
        {
            await machine.KillAsync();
        }
        else
        {
            machine.Freeze();
        }

        region.Tell($"{machine}{(machine == region.Database.Primary ? ", the primary," : "")} is {(kills ? "killed" : "frozen")}");
        await Task.Delay(_draws.Chance(25) ? LongOutage : TimeSpan.FromMilliseconds(_draws.Next(3000)), TimeProvider.System);
    }
}
