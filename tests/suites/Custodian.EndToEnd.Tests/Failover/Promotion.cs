using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.EndToEnd.Tests.Failover.Users;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A failover by the rule of docs/operators/replicas.md, and a user at each replica who measures how soon calls go on.</summary>
internal sealed class Promotion
{
    private readonly Region _region;
    private readonly List<(Replica Replica, User User, Func<Call> Write)> _probes = [];

    private Promotion(Region region) => _region = region;

    /// <summary>Enrols the users. The region must be whole.</summary>
    internal static async Task<Promotion> PrepareAsync(Region region, Ledger ledger)
    {
        var promotion = new Promotion(region);
        foreach (Replica replica in region.Node.Replicas)
        {
            NodeUser user = await ledger.NewNodeUser().EnrolAsync();
            promotion._probes.Add((replica, user, user.Evaluate));
        }

        foreach (Replica replica in region.HasVault ? region.Vault.Replicas : [])
        {
            VaultUser user = await ledger.NewVaultUser().BeginAsync();
            promotion._probes.Add((replica, user, user.Touch));
        }

        return promotion;
    }

    /// <summary>Stops the primary, promotes the standby that has the most, and makes the old primary a new standby.</summary>
    /// <returns>The time from the promotion until each replica that runs has answered a write.</returns>
    internal async Task<TimeSpan> RunAsync()
    {
        PostgresCluster database = _region.Database;
        PostgresServer old = database.Primary;
        string how = old.IsFrozen ? "silent" : "killed";
        await database.PromoteAsync((await database.StopAndCompareAsync())[0]);
        _region.Tell($"{database.Primary} is promoted in place of the {how} {old}");
        long promoted = TimeProvider.System.GetTimestamp();
        if (database.Standbys.Count == 1)
        {
            // Without another standby, no commit ends before the old primary has become one.
            await database.RepairAsync();
        }

        TimeSpan[] times = await Task.WhenAll(
            _probes
                .Where(probe => probe.Replica.IsUp)
                .Select(async probe =>
                {
                    using Line line = probe.User.LineTo(probe.Replica.Address);
                    await line.SendAsync(probe.Write());
                    TimeSpan time = TimeProvider.System.GetElapsedTime(promoted);
                    _region.Tell($"{probe.Replica} has answered a write {time.TotalSeconds:0.0} s after the promotion");
                    return time;
                })
        );
        await database.RepairAsync();
        return times.Max();
    }
}
