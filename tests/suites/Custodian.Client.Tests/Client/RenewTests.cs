namespace Custodian.Client.Tests;

/// <summary>Tests that the client names nodes without the record, and that a renewal gives them a share again.</summary>
public sealed class RenewTests
{
    private const string Secret = "four words make sense";

    private static readonly NodeId[] TwoThatForgot = [NodeId.Parse("node-2"), NodeId.Parse("node-4")];

    [Fact]
    public async Task Recover_ANodeThatForgotAndOneThatIsDown_NamesTheFirstAlone()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync(Secret);
        set.LoseRecords(1);
        await set[4].StopAsync();

        // A session waits until all nodes have answered or failed.
        using RecoverySession session = await set.NewClient().PrepareRecoveryAsync();
        using RecoverResult recovered = await session.RecoverAsync(Secret);
        await recovered.Settlement;

        Assert.Equal(set[1].Id, Assert.Single(recovered.MissingAt));
    }

    [Fact]
    public async Task CheckAndDescribe_NodesThatForgotTheRecord_AreNamed()
    {
        await using ScriptedSet set = await ForgetfulAsync();
        CustodianClient client = set.NewClient();

        CheckResult check = await client.CheckAsync(Secret);
        AccountDescription account = await client.DescribeAsync();

        Assert.Equal(TwoThatForgot, check.MissingAt);
        Assert.Equal(TwoThatForgot, account.MissingAt);
    }

    /// <summary>The renewal reached only those nodes that lacked the key. They still have no share of the record in effect.</summary>
    [Fact]
    public async Task Check_RenewalWasCutOff_StillNamesTheNodes()
    {
        await using ScriptedSet set = await ForgetfulAsync();
        foreach (ScriptedNode node in set.Nodes.Where(n => !TwoThatForgot.Contains(n.Id)))
        {
            node.Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Deposit");
        }

        foreach (ScriptedNode node in set.Nodes.Where(n => TwoThatForgot.Contains(n.Id)))
        {
            node.Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Delete");
        }

        await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient(o => o.MaxRetries = 0).RecoverAndRenewAsync(Secret));

        set.Heal();
        CheckResult check = await set.NewClient().CheckAsync(Secret);

        Assert.Equal(TwoThatForgot, check.MissingAt);
    }

    /// <summary>A check is there to say this, so it waits for the node. A recovery does not.</summary>
    [Fact]
    public async Task Check_ANodeThatForgotAnswersAfterTheKeyIsThere_IsNamed()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync(Secret);
        set.LoseRecords(1);
        TaskCompletionSource opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
        set.Nodes[0].Script.Before = (method, _) =>
        {
            if (method == "Confirm")
            {
                opened.TrySetResult();
            }

            return Task.CompletedTask;
        };
        set.Nodes[1].Script.Before = (method, _) => method == "Describe" ? opened.Task : Task.CompletedTask;

        CheckResult check = await set.NewClient().CheckAsync(Secret);

        Assert.Equal(set[1].Id, Assert.Single(check.MissingAt));
    }

    [Fact]
    public async Task Renew_AfterNodesForgot_EveryThreeOfThemRecover()
    {
        await using ScriptedSet set = await ForgetfulAsync();
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync(Secret);

        using EnrollResult renewed = await client.RenewAsync(recovered, Secret);
        await set[0].StopAsync();
        await set[2].StopAsync();
        using RecoverResult again = await set.NewClient().RecoverAsync(Secret);
        await again.Settlement;

        Assert.True(renewed.IsComplete);
        Assert.True(again.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal("test key", again.Label);
        Assert.NotEqual(recovered.Record.Id, renewed.Record.Id);
        Assert.False(renewed.OwnerKey.FixedTimeEquals(recovered.OwnerKey));
        Assert.True(renewed.OwnerKey.FixedTimeEquals(again.OwnerKey));
    }

    /// <summary>
    /// A node went back to a backup in which another record had replaced this one. That other record was destroyed since, and stays so.
    /// </summary>
    [Fact]
    public async Task Renew_NodeHasTheRecordAsReplacedByNothing_TakesTheNewOne()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync(Secret);
        set.Put(1, Assert.Single(set.At(1).Records) with { State = Protocol.Wire.RecordState.Superseded });

        using EnrollResult renewed = await set.NewClient().RecoverAndRenewAsync(Secret);

        Assert.True(renewed.IsComplete);
        Assert.All(set.Nodes, node => Assert.Equal(renewed.Record.Id, Assert.Single(node.Store.Read(set.Account).Records).Header.RecordId));
    }

    [Fact]
    public async Task Renew_WithAnotherSecret_IsRefusedAndChangesNothing()
    {
        await using ScriptedSet set = await ForgetfulAsync();
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync(Secret);

        await Assert.ThrowsAsync<ArgumentException>(() => client.RenewAsync(recovered, "another secret"));

        await recovered.Settlement;
        Assert.All(set.Nodes, node => Assert.Equal(1, node.Script.Count("Prepare")));
    }

    /// <summary>
    /// An editor's byte-order mark before the secret must not disturb the renewal, and must not become part of the secret.
    /// </summary>
    [Fact]
    public async Task Renew_SecretWithAByteOrderMark_IsTheSame()
    {
        await using ScriptedSet set = await ForgetfulAsync();

        using EnrollResult renewed = await set.NewClient().RecoverAndRenewAsync("\uFEFF" + Secret);

        using RecoverResult again = await set.NewClient().RecoverAsync(Secret);
        await again.Settlement;
        Assert.Equal(renewed.Record, again.Record);
    }

    private static async Task<ScriptedSet> ForgetfulAsync()
    {
        ScriptedSet set = await ScriptedSet.EnrolledAsync(Secret);
        set.LoseRecords(1);
        set.LoseRecords(3);
        return set;
    }
}
