using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.EndToEnd.Tests.Failover.Users;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A base backup has no mark that says that it is a copy. The replicas must notice it themselves.</summary>
[Collection(RegionFactAttribute.Collection)]
[Trait("Stage", "endtoend-failover")]
public sealed class PutBackTests(ITestOutputHelper output)
{
    /// <summary>The witnesses are away, so only the replicas' own memory can show the loss.</summary>
    [RegionFact]
    public Task Database_PutBackUnderRunningReplicas_IsNoticedUntilAccepted() =>
        AssertNoticedAsync(
            async (region, backup) =>
            {
                await Task.WhenAll(region.Witnesses.Select(witness => witness.KillAsync()));
                await region.Database.PutBackAsync(backup);
                await UntilNoticedAsync(region);
                await Task.WhenAll(region.Witnesses.Select(witness => witness.StartAsync()));
            }
        );

    /// <summary>The replicated node is a witness of the vault, and forgets along with it. The other two remember.</summary>
    [RegionFact]
    public Task Database_PutBackWhileTheReplicasAreDown_IsNoticedThroughWitnessesUntilAccepted() =>
        AssertNoticedAsync(
            async (region, backup) =>
            {
                await Task.WhenAll(region.Replicas.Select(replica => replica.KillAsync()));
                await region.Database.PutBackAsync(backup);
                await region.RepairAsync();
            }
        );

    private static Task UntilNoticedAsync(Region region) =>
        Task.WhenAll(region.Servers.Select(server => server.UntilSaysAsync(ReplicatedServer.AwaitsOperator)));

    private static async Task AssertRefusedAsync(ReplicatedServer server, User user, Call call)
    {
        foreach (Replica replica in server.Replicas)
        {
            using Line line = user.LineTo(replica.Address);
            RpcException refused = await Assert.ThrowsAsync<RpcException>(() => line.SendOnceAsync(call));
            Assert.StartsWith("STORAGE_UNAVAILABLE", refused.Status.Detail, StringComparison.Ordinal);
        }
    }

    private async Task AssertNoticedAsync(Func<Region, string, Task> putBackAsync)
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        region.Expected.AddRange(ReplicaLogs.OfRollbacks);
        NodeUser guesser = await ledger.NewNodeUser(maxAttempts: 10).EnrolAsync();
        (VaultUser careful, VaultUser unlucky) = (await ledger.NewVaultUser().BeginAsync(), await ledger.NewVaultUser().BeginAsync());
        await careful.Line.SendAsync(careful.Upload([1]));
        await careful.Line.SendAsync(careful.Put([1]));
        string backup = await region.Database.BackUpAsync();
        await guesser.Line.SendAsync(guesser.Evaluate());
        await unlucky.Line.SendAsync(unlucky.Touch());
        await ledger.UntilWitnessedAsync();

        await putBackAsync(region, backup);

        // No call may get through, not even before the replicas say that they have noticed it.
        (Call attempt, Call change) = (guesser.Evaluate(), careful.Touch());
        foreach (Func<Task> step in (Func<Task>[])[() => Task.CompletedTask, () => UntilNoticedAsync(region)])
        {
            await step();
            await AssertRefusedAsync(region.Node, guesser, attempt);
            await AssertRefusedAsync(region.Vault, careful, change);
        }

        await Task.WhenAll(region.Servers.Select(server => server.AcceptAsync()));
        Assert.Equal(1U, (await guesser.StatusAsync())!.AttemptsRemaining);
        await guesser.Line.SendAsync(attempt);
        await careful.Line.SendAsync(change);
        await careful.ReadAllAsync();
        await ledger.UntilWitnessedAsync();
        Assert.Empty(await ledger.FindOperatorsWorkAsync());
        Assert.Empty(await ledger.VerifyAsync());
    }
}
