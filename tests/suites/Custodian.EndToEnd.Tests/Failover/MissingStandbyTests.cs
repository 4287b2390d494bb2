using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.EndToEnd.Tests.Failover.Users;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A write that no standby has is never answered with success: not when it is made, and not when it is sent again.</summary>
[Collection(RegionFactAttribute.Collection)]
[Trait("Stage", "endtoend-failover")]
public sealed class MissingStandbyTests(ITestOutputHelper output)
{
    [RegionFact]
    public async Task Node_WhileNoStandbyHasADepositOrACharge_AnswersSendAgain()
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        NodeUser user = ledger.NewNodeUser();

        await AssertUnansweredAsync(region, region.Node, user, await user.PrepareAsync(), "records", "true");
        await AssertUnansweredAsync(region, region.Node, user, user.Evaluate(), "records", "last_sequence = 1");

        await ledger.AssertKeptAsync();
    }

    [RegionFact]
    public async Task Vault_WhileNoStandbyHasAnUploadOrAChange_AnswersSendAgain()
    {
        await using Region region = await Region.StartAsync(output);
        await using var ledger = new Ledger(region);
        VaultUser user = await ledger.NewVaultUser().BeginAsync();
        byte[] content = RandomNumberGenerator.GetBytes(1000);
        await user.Line.SendAsync(user.BeginUpload(content, length: 0));

        await AssertUnansweredAsync(region, region.Vault, user, user.Upload(content), "uploads", "is_whole = 1");
        await AssertUnansweredAsync(region, region.Vault, user, user.Put(content), "versions", "true");

        await ledger.AssertKeptAsync();
    }

    /// <summary>Takes the standbys away in the middle of a call's transaction, and brings them back in the end.</summary>
    /// <param name="table">A table that the call writes.</param>
    /// <param name="written">The condition for a row of that table which only this call makes true.</param>
    private static async Task AssertUnansweredAsync(
        Region region,
        ReplicatedServer server,
        User user,
        Call call,
        string table,
        string written
    )
    {
        PostgresServer primary = region.Database.Primary;
        await region.ReadyAsync();
        Task first;
        int session;
        await using (HeldLock held = await HeldLock.TakeAsync(primary, $"{server.Schema}.{table}"))
        {
            first = user.Line.SendOnceAsync(call);
            session = await held.WaiterAsync();
            await Task.WhenAll(region.Database.Standbys.Select(standby => standby.KillAsync()));
        }

        await primary.UntilAsync<int>($"SELECT 1 FROM pg_stat_activity WHERE pid = {session} AND wait_event = 'SyncRep'");
        await AssertSendAgainAsync(first);

        // If the wait for a standby is cancelled, PostgreSQL shows the commit to readers, and only warns the writer. From here on every
        // wait is cancelled, so that no lock keeps a replica from finding the write.
        Task again = SendAgainAsync();
        await WitnessedNodes.UntilAsync(
            async () =>
            {
                await primary.ReadAsync<bool>("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
                return again.IsCompleted;
            },
            () => "the replicas do not answer"
        );
        await again;
        await region.RepairAsync();
        await user.Line.SendAsync(call);

        async Task SendAgainAsync()
        {
            await primary.UntilAsync<int>($"SELECT 1 FROM {server.Schema}.{table} WHERE {written}");
            foreach (Replica replica in server.Replicas.Concat(server.Replicas))
            {
                using Line line = user.LineTo(replica.Address);
                await AssertSendAgainAsync(line.SendOnceAsync(call));
            }
        }

        async Task AssertSendAgainAsync(Task sent)
        {
            RpcException refused = await Assert.ThrowsAsync<RpcException>(() => sent);
            region.Tell($"{table}: {refused.Status.Detail}");
            Assert.Equal(StatusCode.Unavailable, refused.StatusCode);
            Assert.StartsWith("STORAGE_UNAVAILABLE", refused.Status.Detail, StringComparison.Ordinal);
        }
    }
}
