using static Custodian.Client.Tests.EarlierEnrolment;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Tests partial enrolments when nodes that are down may hold an earlier record.</summary>
public sealed class PartialEnrolBesideAnotherTests
{
    /// <summary>Threshold + 1 nodes hold the earlier record. Some of them are down now, and others deny that they have it.</summary>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData(7, 4, new[] { 3, 4 }, new int[0])]
    [InlineData(5, 3, new[] { 3 }, new[] { 2 })]
    public async Task Enrol_PartialAndEarlierOneMayBeHeldByNodesThatAreDown_IsRefusedAndTheEarlierOneRecovers(
        int nodes,
        int threshold,
        int[] down,
        int[] liars
    )
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes, threshold);
        using EnrollResult first = await EnrolPartlyWithoutActivateAsync(set);
        Lose(set, down, liars);
        CustodianClient client = set.NewClient(o => o.AllowPartialEnrolment = true);

        var refused = await Assert.ThrowsAsync<AlreadyEnrolledException>(() => client.EnrollAsync([1], "second"));
        set.Heal();
        await set.AssertRecoversAsync("first");

        Assert.Equal((first.Record.Id, true, true), (refused.Record, refused.IsPending, refused.IsTransient));
    }

    [Fact]
    public async Task Enrol_PartialAndReplacePending_DisplacesWhatMayBeHeldByNodesThatAreDown()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 7, threshold: 4);
        using EnrollResult first = await EnrolPartlyWithoutActivateAsync(set);
        Lose(set, down: [3, 4], liars: []);
        CustodianClient client = set.NewClient(o => o.AllowPartialEnrolment = true);

        using EnrollResult second = await client.EnrollAsync(ScriptedSet.Key, "second", new EnrollOptions { ReplacePending = true });

        Assert.True(second.IsInEffect);
    }

    /// <summary>One node has the record in effect, so enough nodes must have stored it. No option may displace it.</summary>
    [Fact]
    public async Task Enrol_PartialAndReplacePendingWhereOneNodeHasTheEarlierOneInEffect_IsRefused()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 7, threshold: 4);
        using EnrollResult first = await EnrolPartlyWithoutActivateAsync(set);
        set.Put(0, set.At(0).Records.Single() with { State = Wire.RecordState.Active });
        Lose(set, down: [3], liars: [4]);
        CustodianClient client = set.NewClient(o => o.AllowPartialEnrolment = true);

        var refused = await Assert.ThrowsAsync<AlreadyEnrolledException>(() =>
            client.EnrollAsync([1], "second", new EnrollOptions { ReplacePending = true })
        );

        Assert.False(refused.IsPending);
        Assert.All([1, 2], i => Assert.Equal(first.Record.Id, Assert.Single(set.At(i).Records).Header.RecordId));
    }

    [Fact]
    public async Task Enrol_PartialAndEarlierOneIsHeldByTooFewWhoeverIsDown_DisplacesIt()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 7, threshold: 4);
        using EnrollResult first = await EnrolPartlyWithoutActivateAsync(set);
        Lose(set, down: [3, 4], liars: [1, 2]);
        CustodianClient client = set.NewClient(o => o.AllowPartialEnrolment = true);

        using EnrollResult second = await client.EnrollAsync(ScriptedSet.Key, "second");

        Assert.True(second.IsInEffect);
    }

    /// <summary>A node that lies could hold any record. But for a record that it shows, it counts only once.</summary>
    [Fact]
    public async Task Enrol_PartialAndTwoLiarsAloneShowARecord_GoesRoundIt()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 7, threshold: 4);
        using EnrollResult first = await EnrolWithoutActivateAsync(set);
        Lose(set, down: [], liars: [2, 3, 4, 5, 6]);
        Array.ForEach([0, 1], i => set[i].Script.ShowAnotherRecordId(header => header.Generation = 1UL << 40));
        CustodianClient client = set.NewClient(o => o.AllowPartialEnrolment = true);

        using EnrollResult second = await client.EnrollAsync(ScriptedSet.Key, "second");

        Assert.Equal(set.Nodes.Skip(2).Select(n => n.Id), second.Active);
    }

    /// <summary>The first threshold + 1 nodes store the record, but none activates it.</summary>
    private static Task<EnrollResult> EnrolPartlyWithoutActivateAsync(ScriptedSet set) =>
        EnrolWithoutActivateAsync(set, set.NewClient(o => o.AllowPartialEnrolment = true), absent: set.Nodes.Skip(set.Threshold + 1));

    /// <summary>Some nodes do not answer until the set is healed. Others always deny the records that they have stored.</summary>
    private static void Lose(ScriptedSet set, int[] down, int[] liars)
    {
        foreach (int i in down)
        {
            set[i].Script.Before = (_, _) => throw RefusedCall.Because(RefusalReason.HsmUnavailable);
        }

        foreach (int i in liars)
        {
            set.LoseRecords(i);
        }
    }
}
