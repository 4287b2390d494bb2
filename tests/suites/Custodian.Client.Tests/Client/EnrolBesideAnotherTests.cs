using static Custodian.Client.Tests.EarlierEnrolment;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>
/// Tests enrolments when there is already a record, in effect or not. It comes from another device or from an interrupted enrolment.
/// </summary>
public sealed class EnrolBesideAnotherTests
{
    private static readonly int[] All = [0, 1, 2, 3, 4];

    [Fact]
    public async Task Enrol_Twice_IsRefusedAndTheFirstRecordStays()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();

        var refused = await Assert.ThrowsAsync<AlreadyEnrolledException>(() => set.NewClient().EnrollAsync([1], "other"));

        Assert.Equal(1UL, refused.Generation);
        Assert.All(All, i => Assert.Equal(refused.Record, Assert.Single(set.At(i).Records).Header.RecordId));
    }

    /// <summary>The query reached one node after the first device's Activate, and the other nodes before that device's Deposits.</summary>
    [Fact]
    public async Task Enrol_OneNodeAloneShowsTheRecordOfAnotherDevice_SaysThatTheUserIsEnrolled()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using SecretBytes owner = await set.EnrolAsync([1], "first");
        foreach (ScriptedNode node in set.Nodes.Where(n => n != set[2]))
        {
            int asked = 0;
            node.Script.Describe = shown =>
            {
                if (asked++ == 0)
                {
                    shown.Records.Clear();
                }
            };
        }

        await Assert.ThrowsAsync<AlreadyEnrolledException>(() => set.NewClient().EnrollAsync([1], "second"));
    }

    [Fact]
    public async Task Enrol_OneNodeKeptAnOldRecord_IsRefusedAndTheNodeNamed()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using SecretBytes ownerKey = await set.EnrolAsync(ScriptedSet.Key, "secret");
        set[3].Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Delete");
        CustodianClient client = set.NewClient();
        await client.DeleteAsync(ownerKey);

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => client.EnrollAsync(ScriptedSet.Key, "other"));

        Assert.Contains("owner key is not known", refused.Nodes[set[3].Id].Explanation, StringComparison.Ordinal);
        Assert.All(set.Nodes, n => Assert.Equal(1, n.Script.Count("Prepare")));
    }

    [Fact]
    public async Task Enrol_AnotherEnrolmentPending_SaysWhenToComeAgain()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        }

        using EnrollResult first = await set.NewClient().EnrollAsync(ScriptedSet.Key, "secret");
        set[4].Script.Refuse(RefusedCall.Because(RefusalReason.PendingExists, TimeSpan.FromDays(3000)), "Deposit");
        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() =>
            set.NewClient().EnrollAsync(ScriptedSet.Key, "other", new EnrollOptions { ReplacePending = true })
        );
        await set.AssertRecoversAsync("secret");

        Assert.Empty(first.Active);
        Assert.Equal(TimeSpan.FromSeconds(60), refused.RetryAfter);
        Assert.All(All, i => Assert.NotNull(set.At(i).In(Wire.RecordState.Active)));
    }

    [Fact]
    public async Task Enrol_ActivateRefusedEverywhere_RecoveryPutsTheRecordIntoEffect()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Activate");

        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "secret");
        CheckResult check = await set.NewClient().CheckAsync("secret");

        Assert.False(enrolled.IsComplete);
        Assert.Equal(5, enrolled.Stored.Length);
        Assert.Equal(5, check.Settlement.Confirmed.Length);
        Assert.All(All, i => Assert.NotNull(set.At(i).In(Wire.RecordState.Active)));
    }

    [Fact]
    public async Task Enrol_EarlierOneIsStoredAndInEffectNowhere_IsRefusedAndTheEarlierOneRecovers()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        using EnrollResult first = await EnrolWithoutActivateAsync(set);

        var refused = await Assert.ThrowsAsync<AlreadyEnrolledException>(() => set.NewClient().EnrollAsync([1], "second"));
        await set.AssertRecoversAsync("first");

        Assert.False(first.IsInEffect);
        Assert.False(first.IsComplete);
        Assert.True(refused.IsPending);
        Assert.Equal(first.Record.Id, refused.Record);
    }

    [Fact]
    public async Task Enrol_ReplacePending_DisplacesWhatIsInEffectNowhere()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        using EnrollResult first = await EnrolWithoutActivateAsync(set);
        EnrollOptions options = new() { ReplacePending = true };

        using EnrollResult second = await set.NewClient().EnrollAsync(ScriptedSet.Key, "second", options);
        var refused = await Assert.ThrowsAsync<AlreadyEnrolledException>(() => set.NewClient().EnrollAsync([1], "third", options));

        Assert.True(second.IsComplete);
        Assert.True(second.IsInEffect);
        Assert.False(refused.IsPending);
        Assert.Equal(second.Record.Id, refused.Record);
    }

    [Fact]
    public async Task Enrol_EarlierOneIsStoredAtFewerThanTheThreshold_DisplacesIt()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        using EnrollResult first = await EnrolWithoutActivateAsync(set);
        foreach (int i in new[] { 0, 1 })
        {
            set.LoseRecords(i);
        }

        using EnrollResult second = await set.NewClient().EnrollAsync(ScriptedSet.Key, "second");

        Assert.True(second.IsComplete);
    }

    [Fact]
    public async Task Enrol_EarlierOneIsOnItsWayAndOthersRefuse_DisplacesNothing()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        using EnrollResult first = await EnrolWithoutActivateAsync(set);
        foreach (int i in new[] { 0, 1 })
        {
            set.LoseRecords(i);
        }

        set[1].Script.Refuse(RefusedCall.Because(RefusalReason.PendingExists, TimeSpan.FromSeconds(30)), "Deposit");

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "second"));

        Assert.Equal(TimeSpan.FromSeconds(30), refused.RetryAfter);
        Assert.Equal(NodeCondition.NotAsked, refused.Nodes[set[2].Id].Condition);
        Assert.Equal(first.Record.Id, Assert.Single(set.At(2).Records).Header.RecordId);
        Assert.Empty(set.At(0).Records);
    }

    [Fact]
    public async Task Enrol_CancelledBeforeItDisplacesAnything_LeavesNothing()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        using EnrollResult first = await EnrolWithoutActivateAsync(set);
        set.LoseRecords(0);
        using CancellationTokenSource cancelled = new();
        set[0].Script.LosesAnswer = method =>
        {
            if (method == "Deposit")
            {
                cancelled.Cancel();
            }

            return false;
        };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            set.NewClient()
                .EnrollAsync(ScriptedSet.Key, "second", new EnrollOptions { ReplacePending = true }, cancellation: cancelled.Token)
        );

        Assert.Equal(1, set[0].Script.Count("Delete"));
        Assert.Empty(set.At(0).Records);
        Assert.All([1, 2], i => Assert.Equal(first.Record.Id, Assert.Single(set.At(i).Records).Header.RecordId));
    }

    [Fact]
    public async Task Enrol_NoEarlierOneGivesWay_LeavesNothing()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        set.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        using EnrollResult first = await set.NewClient().EnrollAsync(ScriptedSet.Key, "first");
        set.Heal();
        set.LoseRecords(0);

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() =>
            set.NewClient().EnrollAsync(ScriptedSet.Key, "second", new EnrollOptions { ReplacePending = true })
        );

        Assert.NotNull(refused.RetryAfter);
        Assert.Empty(set.At(0).Records);
        Assert.All([1, 2], i => Assert.Equal(first.Record.Id, Assert.Single(set.At(i).Records).Header.RecordId));
    }

    [Fact]
    public async Task Enrol_DisplacedBeforeItsActivatesCome_DoesNotReportSuccess()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        foreach (int i in new[] { 1, 2 })
        {
            set[i].Script.Refuse(RefusedCall.Because(RefusalReason.RecordDestroyed), "Activate");
        }

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "secret"));

        Assert.Equal(RefusalReason.RecordDestroyed, refused.Nodes[set[1].Id].Refusal!.Reason);
    }

    [Fact]
    public async Task Enrol_OneNodeSaysPendingAndAnotherIsLost_DoesNotSayThatWaitingHelps()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set[0].Script.Refuse(RefusedCall.Because(RefusalReason.PendingExists, TimeSpan.FromSeconds(30)), "Deposit");
        set[1].Script.Refuse(RefusedCall.Because(RefusalReason.StaleGeneration), "Deposit");

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "secret"));

        Assert.Null(refused.RetryAfter);
    }

    /// <summary>The earlier enrolment could not be displaced anyway. So the message must name the node that is down.</summary>
    [Fact]
    public async Task Enrol_EveryNodeIsNeededAndOneIsDown_NamesItAndNotTheEarlierOne()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        using EnrollResult first = await EnrolWithoutActivateAsync(set);
        set.LoseRecords(0);
        await set[1].StopAsync();

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "second"));

        Assert.Equal(NodeCondition.Unreachable, refused.Nodes[set[1].Id].Condition);
    }
}
