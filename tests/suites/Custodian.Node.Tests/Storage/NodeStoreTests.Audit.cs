namespace Custodian.Node.Tests.Storage;

/// <content>The audit log of the store.</content>
public sealed partial class NodeStoreTests
{
    [Fact]
    public async Task Decide_EachChange_AppendsTheEntryThatTellsIt()
    {
        await using NodeStore store = _folder.Open();
        AccountId id = Samples.NewAccount();
        StoredRecord record = Samples.Record(id, 7);
        await store.AddAsync(id, record);
        Decision<EvaluateGrant> charged = await store.EvaluateAsync(id, record.Id);
        await store.AddAsync(Samples.NewAccount(), Samples.Record(Samples.NewAccount()));
        await store.DestroyAsync(id, record.Id);

        List<AuditRow> rows = await store.ReadAuditAsync(id);
        Assert.All(rows, r => Assert.True(r.IsAuthentic));
        Assert.All(rows, r => Assert.Equal(store.RowOf(id).ToArray(), r.Entry!.AccountRow.ToArray()));
        AttemptId attempt = charged.Answer!.Record.Charges[0].Attempt;
        Assert.Equal(
            [
                new AuditEvent(AuditKind.Deposited, record.Id, 7, null, 0),
                new AuditEvent(AuditKind.Charged, record.Id, 7, attempt, 1),
                new AuditEvent(AuditKind.Deleted, record.Id, 7, null, 1),
            ],
            rows.Select(r => r.Entry!.Event)
        );
        Assert.Equal(4, (await store.ReadAuditAsync()).Count);
        Assert.Equal(rows[^1].Bytes.ToArray(), Assert.Single(await store.ReadAuditAsync(id, from: rows[^1].Id)).Bytes.ToArray());
    }

    [Fact]
    public async Task AppendAudit_KnownAndUnknownAccount_IsToldOfTheKnownOneAndChangesNoRecord()
    {
        await using NodeStore store = _folder.Open();
        AccountId known = Samples.NewAccount();
        AccountId unknown = Samples.NewAccount();
        StoredRecord record = Samples.Record(known, 3);
        await store.AddAsync(known, record);
        Account shown = await store.AppendAuditAsync(known, AuditKind.ShownToOperator, CancellationToken.None);
        await store.AppendAuditAsync(unknown, AuditKind.ShownToOperator, CancellationToken.None);
        Samples.AssertSame(Account.Empty.Add(record), shown);
        Samples.AssertSame(shown, await store.ReadAsync(known));
        Samples.AssertSame(Account.Empty, await store.ReadAsync(unknown));
        Assert.Equal(
            new AuditEvent(AuditKind.ShownToOperator, record.Id, 3, null, 0),
            (await store.ReadAuditAsync(known))[^1].Entry!.Event
        );
        Assert.Empty(await store.ReadAuditAsync(unknown));
    }

    [Fact]
    public async Task ReadAudit_MoreThanAPage_ComesInOrderWithNothingTwice()
    {
        await using NodeStore store = _folder.Open();
        AccountId[] ids = [.. Enumerable.Range(0, 3).Select(_ => Samples.NewAccount())];
        await Task.WhenAll(ids.Select(id => store.AddAsync(id, Samples.Record(id))));
        await Task.WhenAll(
            Enumerable.Range(0, 897).Select(i => store.AppendAuditAsync(ids[i % 3], AuditKind.ShownToOperator, CancellationToken.None))
        );
        List<AuditRow> all = await store.ReadAuditAsync();
        Assert.Equal(900, all.Count);
        Assert.Equal(all.Select(r => r.Id).Order().Distinct(), all.Select(r => r.Id));
        Assert.All(all, r => Assert.True(r.IsAuthentic));
        Assert.Equal(300, (await store.ReadAuditAsync(ids[1])).Count);
    }
}
