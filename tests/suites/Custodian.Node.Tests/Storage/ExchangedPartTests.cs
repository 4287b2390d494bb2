namespace Custodian.Node.Tests.Storage;

/// <summary>
/// A record's sealed part is replaced by the same content under another key. The new part must be authenticated, and no trace of the old
/// one may remain.
/// </summary>
public sealed class ExchangedPartTests : StoreTests
{
    private readonly StoredRecord _record;

    public ExchangedPartTests() => _record = Samples.Record(_account);

    [Fact]
    public async Task Decide_PartExchanged_IsReadAsWrittenOverRestartsAndVerifies()
    {
        byte[] next = RandomNumberGenerator.GetBytes(_record.SealedPart.Length);
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(_account, _record);
            await store.EvaluateAsync(_account, _record.Id);
            StoredRecord before = (await store.ReadAsync(_account)).Records[0];
            await ExchangeAsync(store, next);
            Samples.AssertSame(before with { SealedPart = next }, (await store.ReadAsync(_account)).Records[0]);
        }

        await using (NodeStore store = _folder.Open())
        {
            Assert.Equal(next, (await store.ReadAsync(_account)).Records[0].SealedPart.ToArray());
            await store.EvaluateAsync(_account, _record.Id);
        }

        Assert.Empty(_folder.Verify().Findings);
        Assert.Equal(1, _folder.Number("SELECT count(*) FROM sealed_parts"));
    }

    [Fact]
    public async Task TruncateLog_AfterAnExchange_LeavesNoPieceOfTheOldPartOnTheDisk()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        byte[] piece = _record.SealedPart.Span.Slice(100, 24).ToArray();
        Assert.NotEqual(-1, _folder.BytesOnDisk().AsSpan().IndexOf(piece));

        await ExchangeAsync(store, RandomNumberGenerator.GetBytes(_record.SealedPart.Length));
        Assert.True(await store.Database.TryEraseAsync(CancellationToken.None));

        Assert.Equal(-1, _folder.BytesOnDisk().AsSpan().IndexOf(piece));
    }

    [Fact]
    public async Task Decide_PartOfAnotherSize_ThrowsAndChangesNothing()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);

        await Assert.ThrowsAsync<InvalidOperationException>(() => ExchangeAsync(store, new byte[900]));

        Samples.AssertSame(_record, (await store.ReadAsync(_account)).Records[0]);
    }

    [Fact]
    public async Task AnyCall_OldPartPutBackBehindTheNode_IsRefused()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        byte[] old = SealedSlot.Pad(_record.SealedPart.Span);
        await ExchangeAsync(store, RandomNumberGenerator.GetBytes(_record.SealedPart.Length));

        _folder.Tamper($"UPDATE sealed_parts SET part = x'{Convert.ToHexString(old)}' WHERE slot = 1");

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(_account));
        Assert.Equal(StorageFault.Tampered, refused.Fault);
    }

    [Fact]
    public async Task Exchange_CrashAtAnyInstant_LeavesTheOldPartOrTheNewOne()
    {
        byte[] next = RandomNumberGenerator.GetBytes(_record.SealedPart.Length);
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        DatabaseOptions before = _folder.CopyAsAfterACrash();
        await ExchangeAsync(store, next);
        DatabaseOptions after = _folder.CopyAsAfterACrash();

        foreach ((DatabaseOptions copy, byte[] part) in new[] { (before, _record.SealedPart.ToArray()), (after, next) })
        {
            await using NodeStore crashed = _folder.Open(copy);
            Assert.Equal(part, (await crashed.ReadAsync(_account)).Records[0].SealedPart.ToArray());
        }
    }

    [Fact]
    public async Task ReplaceSealedSecrets_OthersThanThoseThereAre_ChangesNothing()
    {
        await using NodeStore store = _folder.Open();
        byte[] now = await store.Database.ReadAsync(KeyTables.ReadSealedSecrets, CancellationToken.None);

        Assert.False(await store.Database.WriteApartAsync(sql => KeyTables.ReplaceSecrets(sql, [9], [8]), CancellationToken.None));
        Assert.Equal(now, await store.Database.ReadAsync(KeyTables.ReadSealedSecrets, CancellationToken.None));
        Assert.True(await store.Database.WriteApartAsync(sql => KeyTables.ReplaceSecrets(sql, now, [8]), CancellationToken.None));
        Assert.Equal([8], await store.Database.ReadAsync(KeyTables.ReadSealedSecrets, CancellationToken.None));
    }

    private Task<Decision<StateAnswer>> ExchangeAsync(NodeStore store, byte[] next) =>
        store.DecideAsync(_account, a => ResealRule.Decide(a, _record.Id, _record.SealedPart, next), CancellationToken.None);
}
