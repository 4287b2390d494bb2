using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.EndToEnd.Tests.Failover.Users;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A replica that freezes inside a write transaction keeps its connection, and so its lock.</summary>
[Collection(RegionFactAttribute.Collection)]
[Trait("Stage", "endtoend-failover")]
public sealed class FrozenReplicaTests(ITestOutputHelper output)
{
    [RegionFact]
    public async Task Replica_FrozenWhileItHoldsTheLock_LosesItAndTheOtherOneWritesAndLeads()
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        NodeUser guesser = await ledger.NewNodeUser().EnrolAsync();
        VaultUser owner = await ledger.NewVaultUser().BeginAsync();
        VaultUser another = await ledger.NewVaultUser().BeginAsync();

        await AssertBlocksNobodyAsync(region, region.Node, (guesser, guesser.Evaluate()), (guesser, guesser.Evaluate()));
        await AssertBlocksNobodyAsync(region, region.Vault, (owner, owner.Touch()), (another, another.Touch()));

        await ledger.AssertKeptAsync();
    }

    /// <param name="stuck">The call of the replica that freezes.</param>
    /// <param name="next">The call of the other replica.</param>
    private static async Task AssertBlocksNobodyAsync(
        Region region,
        ReplicatedServer server,
        (User User, Call Call) stuck,
        (User User, Call Call) next
    )
    {
        (Replica frozen, Replica other, PostgresServer primary) = (server.Replicas[0], server.Replicas[1], region.Database.Primary);
        using Line toFrozen = stuck.User.LineTo(frozen.Address);
        using Line toOther = next.User.LineTo(other.Address);

        // Only one replica runs, so it is the one that waits for the lock, and the leader.
        await other.KillAsync();
        await UntilSignedAsync(primary, server, toFrozen, stuck.Call);
        Task waiting;
        int session;
        await using (HeldLock held = await HeldLock.TakeAsync(primary, $"{server.Schema}.log_head"))
        {
            waiting = toFrozen.SendAsync(stuck.Call);
            session = await held.WaiterAsync();
            frozen.Freeze();
        }

        await other.RepairAsync();
        await UntilSignedAsync(primary, server, toOther, next.Call);

        region.Tell($"{other} has written and signed while {frozen} is frozen");
        Assert.Contains(primary.Lines, line =>
            line.Contains($"[{session}] FATAL:  terminating connection due to idle-in-transaction", StringComparison.Ordinal)
        );
        await frozen.RepairAsync();
        await waiting;
    }

    /// <summary>Sends a call until it is answered, and waits until a leader has stored a checkpoint with its entry.</summary>
    private static async Task UntilSignedAsync(PostgresServer primary, ReplicatedServer server, Line line, Call call)
    {
        await line.SendAsync(call);
        await primary.UntilAsync<int>(
            $"""
            SELECT 1 FROM {server.Schema}.log_checkpoint
            WHERE split_part(note, chr(10), 2)::bigint = (SELECT count(*) FROM {server.Schema}.{server.LogTable})
            """
        );
    }
}
