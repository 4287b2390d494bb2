using Google.Protobuf;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Tests the replacement of a record with its owner key, or after a recovery.</summary>
public sealed class ReplaceTests
{
    private static readonly int[] All = [0, 1, 2, 3, 4];

    [Fact]
    public async Task Replace_SetHasOtherNodes_MovesTheRecordAndDeletesItAtTheRetiredNode()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 6);
        CustodianSet before = set.Custodians(retired: 5);
        CustodianSet after = set.Custodians(retired: 0);
        using EnrollResult enrolled = await set.NewClient(custodians: before).EnrollAsync(ScriptedSet.Key, "secret");

        using RecoverResult recovered = await set.NewClient(custodians: after).RecoverAsync("secret");
        await recovered.Settlement;
        using EnrollResult moved = await set.NewClient(custodians: after).ReplaceAsync(recovered.OwnerKey, ScriptedSet.Key, "secret");
        await set.AssertRecoversAsync("secret", set.NewClient(custodians: after));

        Assert.True(moved.IsComplete);
        Assert.Empty(set.At(0).Records);
        Assert.Single(set.At(5).Records);
    }

    [Fact]
    public async Task Recover_DeviceHasTheSetFileOfBeforeANodeJoined_GivesTheKeyAndRefusesAChange()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 4);

        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "secret");
        var before = CustodianSet.Create(ScriptedSet.Id, 3, set.Custodians().Nodes.Take(3));

        CustodianClient outdated = set.NewClient(custodians: before);
        await set.AssertRecoversAsync("secret", outdated);
        TooFewNodesException failed = await Assert.ThrowsAsync<OutdatedSetException>(() => outdated.ChangeSecretAsync("secret", "another"));

        Assert.All(failed.Nodes.Values, n => Assert.Equal(NodeCondition.OutdatedSet, n.Condition));
        Assert.Contains("node-4", failed.Message, StringComparison.Ordinal);
        Assert.All((await outdated.DeleteAsync("secret")).Nodes.Values, n => Assert.Equal(NodeOutcome.Answered, n));
        Assert.Empty(set.At(0).Records);
    }

    [Fact]
    public async Task Replace_KeyIsTheOwnerKey_IsRefused()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using SecretBytes ownerKey = await set.EnrolAsync(ScriptedSet.Key, "secret");

        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync("secret");

        await Assert.ThrowsAsync<ArgumentException>(() => client.ReplaceAsync(ownerKey, ownerKey.Span, "secret"));
        await Assert.ThrowsAsync<ArgumentException>(() => client.ReplaceAsync(recovered, ownerKey.Span, "secret"));
    }

    [Fact]
    public async Task Replace_AfterARecoveryThatFellBack_PutsTheNewRecordInThePlaceOfBoth()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAChangeAsync("Retire", 0);
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync("old");

        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => client.ReplaceAsync(recovered.OwnerKey, ScriptedSet.Key, "newest"));
        using EnrollResult replaced = await client.ReplaceAsync(recovered, ScriptedSet.Key, "newest", new() { RemoveOtherRecords = true });
        await set.AssertRecoversAsync("newest");

        Assert.True(recovered.IsOlderRecord);
        Assert.True(replaced.IsComplete);
        Assert.All(All, i => Assert.Equal(3UL, Assert.Single(set.At(i).Records).Header.Generation));
    }

    [Fact]
    public async Task Replace_AfterARecoveryWithSomeItemsNamed_KeepsTheOthers()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        EnrollOptions beside = new() { Label = "my key", ContentType = "application/pem" };
        using (await set.NewClient(o => o.MaxAttempts = 3).EnrollAsync(ScriptedSet.Key, "secret", beside)) { }

        CustodianClient client = set.NewClient();
        using RecoverResult first = await client.RecoverAsync("secret");
        using EnrollResult second = await client.ReplaceAsync(first, ScriptedSet.Key, "secret", new EnrollOptions { Label = "" });
        using RecoverResult third = await client.RecoverAsync("secret");

        await third.Settlement;
        Assert.Equal(("", "application/pem", 3), (third.Label, third.ContentType, third.Record.MaxAttempts));
    }

    [Fact]
    public async Task Replace_AfterARecoveryWithAnotherKey_GivesItNeitherLabelNorContentTypeOfTheOld()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using (
            await set.NewClient()
                .EnrollAsync(ScriptedSet.Key, "secret", new EnrollOptions { Label = "my key", ContentType = "application/pem" })
        ) { }

        CustodianClient client = set.NewClient();
        using RecoverResult first = await client.RecoverAsync("secret");
        using EnrollResult second = await client.ReplaceAsync(first, DyingDevice.NewerKey, "secret");
        using RecoverResult third = await client.RecoverAsync("secret");

        await third.Settlement;
        Assert.Equal(("", "application/octet-stream"), (third.Label, third.ContentType));
    }

    [Fact]
    public async Task Replace_WithTheOwnerKeyAndNothingNamed_KeepsTheNumberOfAttempts()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using EnrollResult first = await set.NewClient(o => o.MaxAttempts = 3).EnrollAsync(ScriptedSet.Key, "forgotten");

        using EnrollResult second = await set.NewClient().ReplaceAsync(first.OwnerKey, ScriptedSet.Key, "second");

        Assert.Equal(3, second.Record.MaxAttempts);
    }

    /// <summary>
    /// Somebody with a copy of the owner key has put a record in the place of the user's. It takes 100 attempts, and is stretched so much
    /// that a small device could not do it.
    /// </summary>
    [Fact]
    public async Task Replace_WithAnOwnerKeyThatAThiefHasToo_KeepsNeitherAttemptsNorStretching()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using SecretBytes owner = await set.EnrolAsync(ScriptedSet.Key, "forgotten");
        Array.ForEach(All, node => set.Put(node, WithHeader(set.At(node).Records.Single(), maxAttempts: 100, memoryKib: 262144)));

        CustodianClient client = set.NewClient(o => o.Stretching = new CustodianClientOptions().Stretching);
        using EnrollResult replaced = await client.ReplaceAsync(owner, ScriptedSet.Key, "second");

        Assert.Equal(10, replaced.Record.MaxAttempts);
        Assert.Equal(StretchingCost.Default, StretchingCost.Of(set.At(0).In(Wire.RecordState.Active)!.Header.Kdf));
    }

    [Fact]
    public async Task Replace_AnotherDeviceWasFaster_IsRefused()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("old");
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync("old");
        await recovered.Settlement;
        using EnrollResult other = await set.NewClient().ChangeSecretAsync("old", "other");

        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => client.ReplaceAsync(recovered, ScriptedSet.Key, "newest"));
    }

    [Fact]
    public async Task Replace_WithTheKeyOfAnEarlierRecord_IsRefused()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using SecretBytes firstOwner = await set.EnrolAsync(ScriptedSet.Key, "first");
        using EnrollResult second = await set.NewClient().ReplaceAsync(firstOwner, ScriptedSet.Key, "second");

        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => set.NewClient().ReplaceAsync(firstOwner, ScriptedSet.Key, "third"));
    }

    /// <summary>The set accepts records with threshold 2. So two nodes can hold a forged record.</summary>
    [Fact]
    public async Task Replace_TwoNodesShowTheRecordUnderAnotherIdWithMoreAttempts_ReplacesItAtTheOthersWithTheDefault()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 7, threshold: 4);
        CustodianSet low = CustodianSet.Create(ScriptedSet.Id, 4, set.Custodians().Nodes, new CustodianSetOptions { MinThreshold = 2 });
        using SecretBytes firstOwner = await set.EnrolAsync(ScriptedSet.Key, "first");
        using EnrollResult second = await set.NewClient().ReplaceAsync(firstOwner, ScriptedSet.Key, "second");
        foreach (int liar in new[] { 0, 1 })
        {
            set[liar]
                .Script.ShowAnotherRecordId(header =>
                {
                    (header.Generation, header.Threshold, header.MaxAttempts) = (1, 2, 100);
                    while (header.Participants.Count > 3)
                    {
                        header.Participants.RemoveAt(3);
                    }
                });
        }

        CustodianClient client = set.NewClient(o => o.AllowPartialEnrolment = true, low);
        using EnrollResult third = await client.ReplaceAsync(second.OwnerKey, ScriptedSet.Key, "third");

        Assert.Equal(new[] { 2, 3, 4, 5, 6 }.Select(i => set[i].Id), third.Active);
        Assert.Equal(10, third.Record.MaxAttempts);
    }

    [Fact]
    public async Task Replace_WithTheOwnerKeyOfAChangeThatOneNodeHasNotInEffect_GoesThrough()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("old", nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        set[2].Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        using EnrollResult changed = await set.NewClient().ChangeSecretAsync("old", "forgotten");
        set.Heal();
        Assert.NotNull(set.At(2).In(Wire.RecordState.Pending));

        using EnrollResult replaced = await set.NewClient().ReplaceAsync(changed.OwnerKey, ScriptedSet.Key, "third");

        Assert.True(replaced.IsComplete);
        Assert.Equal(["third"], await set.WorkingSecretsAsync("old", "forgotten", "third"));
    }

    [Fact]
    public async Task Replace_WithTheOwnerKeyOfARecordInEffectNowhere_GoesThrough()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        }

        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "forgotten");
        set.Heal();

        using EnrollResult replaced = await set.NewClient().ReplaceAsync(enrolled.OwnerKey, ScriptedSet.Key, "second");

        Assert.True(replaced.IsComplete);
        Assert.Equal(["second"], await set.WorkingSecretsAsync("forgotten", "second"));
    }

    [Fact]
    public async Task Replace_WithTheOwnerKeyOfARecordThatStaysPending_IsRefusedAndLeavesThatRecord()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        set[0].Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        set[1].Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "first");
        set.OutwaitPending();

        await Assert.ThrowsAsync<EnrollmentRefusedException>(() =>
            set.NewClient().ReplaceAsync(enrolled.OwnerKey, ScriptedSet.Key, "second")
        );

        set.Heal();
        await set.AssertRecoversAsync("first");
    }

    [Fact]
    public async Task Renew_OfARecordWhoseConfirmsWereLostAndThatFails_LeavesThatRecord()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("old", nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        }

        using EnrollResult changed = await set.NewClient().ChangeSecretAsync("old", "new");
        set.Heal();
        set.OutwaitPending();
        set[1].Script.Refuse(RefusedCall.Because(RefusalReason.WrongState), "Confirm");
        set[2].Script.Refuse(RefusedCall.Because(RefusalReason.WrongState), "Confirm");
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync("new");
        await recovered.Settlement;
        set.Heal();
        set[2].Script.Refuse(RefusedCall.Because(RefusalReason.WrongState), "Deposit");

        await Assert.ThrowsAsync<EnrollmentRefusedException>(() => client.RenewAsync(recovered, "new"));

        Assert.All([0, 1, 2], at => Assert.NotNull(set.At(at).In(Wire.RecordState.Superseded)));
        await set.AssertRecoversAsync("new");
    }

    /// <summary>Another record with the same owner key.</summary>
    private static StoredRecord WithHeader(StoredRecord record, uint maxAttempts, uint memoryKib)
    {
        Wire.RecordHeader edited = Wire.RecordHeader.Parser.ParseFrom(record.Header.Bytes.Span);
        (edited.MaxAttempts, edited.Kdf.MemoryKib) = (maxAttempts, memoryKib);
        Assert.True(Header.TryParse(edited.ToByteArray(), out Header? header, out FieldFault? fault), $"{fault}");
        return record with { Header = header };
    }
}
