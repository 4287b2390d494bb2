using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Storage;

namespace Custodian.Node.Tests.Postgres;

/// <summary>What a node's store does only on PostgreSQL.</summary>
[Trait("Stage", "node")]
public sealed class SharedStoreTests : IDisposable
{
    private readonly StoreFolder _folder = new(isShared: true);

    [Theory]
    [InlineData(1)]
    [InlineData(62)]
    public async Task Evaluate_ABatchOfAccounts_TakesThreeRoundTrips(int count)
    {
        await using NodeStore store = _folder.Open();
        (AccountId Account, StoredRecord Record)[] users = await Task.WhenAll(Enumerable.Range(0, count).Select(_ => store.AddNewAsync()));
        foreach ((AccountId account, _) in users)
        {
            // As the Describe before it does.
            await store.ReadAsync(account);
        }

        Sql writer = await store.Database.WriteAsync(sql => sql, CancellationToken.None);
        long before;
        Task<Decision<EvaluateGrant>>[] charges;
        using (await HeldWriter.HoldAsync(store))
        {
            before = writer.RoundTrips;
            charges = [.. users.Select(user => store.EvaluateAsync(user.Account, user.Record.Id))];
        }

        Assert.All(await Task.WhenAll(charges), charge => Assert.NotNull(charge.Answer));
        const int EndOfTheHoldersBatch = 2;
        Assert.Equal(3, writer.RoundTrips - before - EndOfTheHoldersBatch);
    }

    /// <summary>The planner chooses by its statistics, and those of a young node mislead it.</summary>
    [Fact]
    public async Task Add_FewAccountsWithALongLog_ReadsOnlyAFewRowsOfIt()
    {
        const string RowsRead = """
            SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class
            WHERE oid IN ('audit'::regclass, 'audit_pkey'::regclass, 'audit_of_account'::regclass)
            """;
        await using NodeStore store = _folder.Open();
        (AccountId busy, _) = await store.AddNewAsync();
        await store.FillLogAsync(busy, 400);
        _folder.Tamper("ANALYZE accounts, records, audit");
        AccountId account = Samples.NewAccount();
        using NodeSecrets secrets = _folder.Secrets();
        using Sql sql = _folder.Options.OpenWriter();
        var accounts = new AccountChanges(StoreFolder.Node, secrets, new SheetNotices(store), _folder.Time);

        long read = sql.InTransaction(() =>
        {
            accounts.Decide(sql, store.RowOf(account).ToArray(), now => Samples.Add(now, Samples.Record(account)));
            return sql.Number(RowsRead);
        });

        Assert.InRange(read, 1, 20);
    }

    [Fact]
    public async Task Decide_NewAccountSeveralTimesInOneBatch_EachSeesTheOneBefore()
    {
        await using NodeStore store = _folder.Open();
        AccountId account = Samples.NewAccount();
        StoredRecord record = Samples.Record(account, maxAttempts: 2);
        Task<Decision<EvaluateGrant>>[] charges;
        using (await HeldWriter.HoldAsync(store))
        {
            _ = store.AddAsync(account, record);
            charges = [.. Enumerable.Range(0, 3).Select(_ => store.EvaluateAsync(account, record.Id))];
        }

        Assert.Equal([true, true, false], (await Task.WhenAll(charges)).Select(charge => charge.Answer is not null));
        Assert.All(await store.ReadAuditAsync(), entry => Assert.True(entry.IsAuthentic));
    }

    [Theory]
    [InlineData(
        "CREATE TRIGGER skip BEFORE UPDATE ON records FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()",
        "DROP TRIGGER skip ON records"
    )]
    [InlineData("CREATE FUNCTION undo() RETURNS int RETURN 1", "DROP FUNCTION undo")]
    [InlineData("CREATE VIEW peek AS SELECT 1", "DROP VIEW peek")]
    [InlineData("ALTER TABLE records ENABLE ROW LEVEL SECURITY", "ALTER TABLE records DISABLE ROW LEVEL SECURITY")]
    [InlineData("ALTER TABLE records SET UNLOGGED", "ALTER TABLE records SET LOGGED")]
    public async Task Decide_TablesChangedWhileServing_WritesNothingUntilTheyAreAsMade(string edit, string undo)
    {
        await using NodeStore store = _folder.Open();
        (AccountId account, StoredRecord record) = await store.AddNewAsync();
        _folder.Tamper(edit);

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => store.EvaluateAsync(account, record.Id));

        Assert.Equal(StorageFault.Tampered, refused.Fault);
        _folder.Tamper(undo);
        Assert.NotNull((await store.EvaluateAsync(account, record.Id)).Answer);
    }

    [Fact]
    public void Create_FillFails_LeavesNothing()
    {
        DatabaseOptions other = Patient.Store(_folder.PathOf("other/custodian.db")).OnPostgres();

        Assert.Throws<FormatException>(() =>
            NodeDatabase.Create(other, NodeDatabase.ReadIdentity(_folder.Options), _ => throw new FormatException())
        );

        Assert.False(other.Exists());
        Assert.Throws<IOException>(() => _folder.Options.Create(_ => { }));
    }

    public void Dispose() => _folder.Dispose();
}
