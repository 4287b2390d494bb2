namespace Custodian.Node.Tests.Storage;

/// <summary>Somebody gave rows unusual keys. No MAC covers a row's key, so the accounts must be served as before.</summary>
public sealed class RowKeyTests : StoreTests
{
    private readonly StoredRecord _record;

    public RowKeyTests() => _record = Samples.Record(_account, maxAttempts: 10);

    public static TheoryData<long> Keys => [0, -1, long.MinValue, long.MaxValue, long.MaxValue - 1, long.MaxValue - 100_000];

    [Theory]
    [MemberData(nameof(Keys))]
    public async Task AnyCall_AccountAndRecordUnderAnOddKey_AreServedAndOthersEnrol(long key)
    {
        await FillAsync(key);
        await using NodeStore store = _folder.Open();

        Assert.NotNull((await store.EvaluateAsync(_account, _record.Id)).Answer);
        for (int i = 0; i < 3; i++)
        {
            (AccountId next, StoredRecord record) = await store.AddNewAsync();
            Samples.AssertSame(record, Assert.Single((await store.ReadAsync(next)).Records));
        }

        Assert.Equal(1U, (await store.ReadAsync(_account)).Records[0].AttemptsUsed);
        await store.AddAsync(_account, Samples.Record(_account, 2));
        Assert.Equal(2, (await store.ReadAsync(_account)).Records.Length);
        Assert.Empty(_folder.Verify().Findings);
        await store.DecideAsync(_account, DeleteRule.DecideForOperator, CancellationToken.None);
        Assert.Empty((await store.ReadAsync(_account)).Records);
    }

    /// <summary>
    /// New rows get increasing keys up to the highest possible one. After that, a key must be free in every table that uses it.
    /// </summary>
    [Theory]
    [InlineData("accounts SET id")]
    [InlineData("records SET account")]
    [InlineData("records SET id")]
    [InlineData("bodies SET id")]
    [Trait("Database", "Both")]
    public async Task AnyCall_OneColumnJustBelowTheHighestKey_OthersAreServed(string edit)
    {
        await FillAsync(1);
        _folder.Tamper($"UPDATE {edit} = {long.MaxValue - 1}");
        await using NodeStore store = _folder.Open();
        for (int i = 0; i < 3; i++)
        {
            (AccountId next, _) = await store.AddNewAsync();
            await store.AddAsync(next, Samples.Record(next, 2));
            Assert.Equal(2, (await store.ReadAsync(next)).Records.Length);
            await store.DecideAsync(next, DeleteRule.DecideForOperator, CancellationToken.None);
        }
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public async Task Open_CopyWithAnAccountUnderAnOddKey_LeavesItOneAttempt(long key)
    {
        await FillAsync(key);
        DatabaseOptions copy = _folder.Options with { Path = _folder.PathOf("copy.db") };
        await using (NodeStore store = _folder.Open())
        {
            await store.BackupAsync(copy.Path);
        }

        await using NodeStore restored = _folder.Open(copy);

        Assert.Equal(1U, (await restored.ReadAsync(_account)).Records[0].AttemptsRemaining);
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public async Task Verify_EditedAccountUnderAnOddKey_IsFound(long key)
    {
        await FillAsync(key);
        _folder.Tamper("UPDATE accounts SET highest_generation = 9");

        Assert.Contains(_folder.Verify().Findings, f => f.Part == "account");
    }

    [Theory]
    [MemberData(nameof(Keys))]
    [Trait("Database", "Both")]
    public async Task AnyCall_AuditEntryMovedToAnOddKey_StopsOnlyItsOwnAccount(long key)
    {
        await FillAsync(1);
        _folder.Tamper($"UPDATE audit SET id = {key} WHERE id = 1");
        await using NodeStore store = _folder.Open();
        AccountId next = Samples.NewAccount();

        await store.AddAsync(next, Samples.Record(next));
        await store.DestroyAsync(next, (await store.ReadAsync(next)).Records[0].Id);
        Assert.Empty((await store.ReadAsync(next)).Records);

        await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(_account));
        Assert.Contains(_folder.Verify().Findings, f => f.Part == "audit");
        Assert.NotEmpty(await store.ReadAuditAsync(from: long.MinValue));
    }

    /// <summary>
    /// Two decisions depend on the newest entry: since when a copy has been behind, and whether the last record under a key was just
    /// resealed.
    /// </summary>
    [Theory]
    [MemberData(nameof(Keys))]
    public async Task NewestEntry_OldAuditEntryMovedToAnOddKey_IsTheNewestAuthenticOne(long key)
    {
        await FillAsync(1);
        _folder.Tamper($"UPDATE audit SET id = {key} WHERE id = 1");
        long later = _folder.Time.Ms += 5000;
        DatabaseOptions copy = _folder.Options with { Path = _folder.PathOf("copy.db") };
        await using (NodeStore store = _folder.Open())
        {
            (AccountId next, _) = await store.AddNewAsync();
            await store.AppendAuditAsync(next, AuditKind.Resealed, CancellationToken.None);
            Assert.Equal(
                later,
                await store.Database.ReadAsync(
                    sql => KeyTables.ReadResealedAfter(sql, store.Log, later - 1, store.Time),
                    CancellationToken.None
                )
            );
            await store.BackupAsync(copy.Path);
        }

        await using NodeStore restored = _folder.Open(copy);

        Assert.Equal(later, (await restored.Restore.ReadAsync(CancellationToken.None))!.BehindMs);
    }

    /// <summary>Stores one record of one account. Both rows get this key.</summary>
    private async Task FillAsync(long key)
    {
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(_account, _record);
        }

        _folder.Tamper($"UPDATE accounts SET id = {key}; UPDATE records SET id = {key}, account = {key}; UPDATE bodies SET id = {key}");
    }
}
