using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// An attacker edits the database's file but has no access to the node's HSM. The changed account must be refused, reported and left as it
/// is. All other accounts must be served.
/// </summary>
[Trait("Database", "Both")]
public sealed class TamperingTests : StoreTests
{
    private const string VictimRecord = "account = 1 AND id = 1";

    private readonly AccountId _victim = Samples.NewAccount();
    private readonly AccountId _other = Samples.NewAccount();
    private readonly AccountId _bystander = Samples.NewAccount();
    private readonly StoredRecords _records;

    public TamperingTests() => _records = new StoredRecords(Samples.Record(_victim), Samples.Record(_other), Samples.Record(_bystander));

    /// <summary>Edits of every column that a rule depends on, and rows that are added, removed or exchanged.</summary>
    public static TheoryData<string> Edits =>
        new()
        {
            { "UPDATE accounts SET row = randomblob(32) WHERE id = 1" },
            { "UPDATE accounts SET highest_generation = highest_generation + 1 WHERE id = 1" },
            { "UPDATE accounts SET forgotten_generation = forgotten_generation + 1 WHERE id = 1" },
            { "UPDATE accounts SET tombstones = CAST(randomblob(24) || x'01' AS BLOB) WHERE id = 1" },
            { "UPDATE accounts SET tombstones = randomblob(7) WHERE id = 1" },
            { "UPDATE accounts SET newest_audit = randomblob(16) WHERE id = 1" },
            { "UPDATE accounts SET newest_audit = (SELECT newest_audit FROM accounts WHERE id = 3) WHERE id = 1" },
            { "UPDATE accounts SET mac = (SELECT mac FROM accounts WHERE id = 3) WHERE id = 1" },
            { "UPDATE accounts SET mac = x'' WHERE id = 1" },
            { "DELETE FROM accounts WHERE id = 1" },
            { $"UPDATE records SET record_id = randomblob(16) WHERE {VictimRecord}" },
            { $"UPDATE records SET state = 3 WHERE {VictimRecord}" },
            { $"UPDATE records SET state = 9223372036854775807 WHERE {VictimRecord}" },
            { $"UPDATE records SET charges = x'' WHERE {VictimRecord}" },
            { $"UPDATE records SET charges = substr(charges, 1, 10) WHERE {VictimRecord}" },
            { $"UPDATE records SET last_sequence = last_sequence - 1 WHERE {VictimRecord}" },
            { $"UPDATE records SET confirmed_attempt = randomblob(16) WHERE {VictimRecord}" },
            { $"UPDATE records SET confirmed_sequence = 5 WHERE {VictimRecord}" },
            { $"UPDATE records SET stored_ms = 0 WHERE {VictimRecord}" },
            { $"UPDATE records SET slot = 3 WHERE {VictimRecord}" },
            { $"UPDATE records SET slot = 999 WHERE {VictimRecord}" },
            { $"UPDATE records SET body_tag = (SELECT body_tag FROM records WHERE id = 3) WHERE {VictimRecord}" },
            { $"UPDATE records SET mac = (SELECT mac FROM records WHERE id = 3) WHERE {VictimRecord}" },
            { $"DELETE FROM records WHERE {VictimRecord}" },
            { $"UPDATE records SET account = 999 WHERE {VictimRecord}" },
            {
                "INSERT INTO records SELECT 999, account, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms, slot, body_tag, mac FROM records WHERE id = 1"
            },
            {
                "INSERT INTO records SELECT 999, 1, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms, slot, body_tag, mac FROM records WHERE id = 3"
            },
            { "UPDATE bodies SET body = randomblob(length(body)) WHERE id = 1" },
            { "UPDATE bodies SET body = (SELECT body FROM bodies WHERE id = 3) WHERE id = 1" },
            { "UPDATE bodies SET body = x'' WHERE id = 1" },
            { "DELETE FROM bodies WHERE id = 1" },
            { "UPDATE sealed_parts SET part = (SELECT part FROM sealed_parts WHERE slot = 3) WHERE slot = 1" },
            { "UPDATE sealed_parts SET part = x'FFFFFFFF' WHERE slot = 1" },
            { "DELETE FROM sealed_parts WHERE slot = 1" },
            { "DELETE FROM audit WHERE id = (SELECT max(id) FROM audit WHERE account = (SELECT account FROM audit WHERE id = 1))" },
            { "DELETE FROM audit WHERE account = (SELECT account FROM audit WHERE id = 1)" },
            { "UPDATE audit SET entry = randomblob(100) WHERE account = (SELECT account FROM audit WHERE id = 1)" },
            { "UPDATE audit SET account = 5 WHERE account = (SELECT account FROM audit WHERE id = 1)" },
        };

    [Theory]
    [Trait("Stage", "node")]
    [MemberData(nameof(Edits))]
    public async Task AnyCall_RowEdited_IsRefusedAndOthersAreServed(string edit)
    {
        await FillAsync();
        Assert.InRange(_folder.Tamper(edit), 1, 9);
        await using NodeStore store = _folder.Open();
        await AssertTamperedAsync(store, _victim);
        await AssertServedAsync(store, _bystander, _records.Bystander);
        Assert.Equal(2, _folder.Metrics.TamperedCount);
        Assert.Equal(2, (await store.ReadStatusAsync(CancellationToken.None)).TamperedSeen);
    }

    [Theory]
    [InlineData(
        "UPDATE sealed_parts SET slot = slot + 100 WHERE slot IN (1, 2)",
        "UPDATE sealed_parts SET slot = 103 - slot WHERE slot > 100"
    )]
    [InlineData("UPDATE records SET account = 3 - account WHERE account IN (1, 2)")]
    [InlineData("UPDATE records SET slot = 3 - slot WHERE slot IN (1, 2)")]
    [InlineData("UPDATE bodies SET id = id + 100 WHERE id IN (1, 2)", "UPDATE bodies SET id = 103 - id WHERE id > 100")]
    public async Task AnyCall_RowsOfTwoAccountsExchanged_BothAreRefused(params string[] edits)
    {
        await FillAsync();
        Assert.All(edits, edit => Assert.Equal(2, _folder.Tamper(edit)));
        await using NodeStore store = _folder.Open();
        await AssertTamperedAsync(store, _victim);
        await AssertTamperedAsync(store, _other);
        await AssertServedAsync(store, _bystander, _records.Bystander);
    }

    [Theory]
    [InlineData("records")]
    [InlineData("accounts")]
    [InlineData("records", "accounts")]
    public async Task AnyCall_RowsPutBackToBeforeACharge_IsRefused(params string[] tables)
    {
        await FillAsync();
        Array.ForEach(tables, KeepVictim);
        await ChargeAsync(_victim, _records.Victim.Id);
        Array.ForEach(tables, PutVictimBack);

        await using NodeStore store = _folder.Open();
        await AssertTamperedAsync(store, _victim);
        await AssertServedAsync(store, _bystander, _records.Bystander);
        string named = Convert.ToHexStringLower(store.RowOf(_victim).Span[..8]);
        Assert.Contains(_folder.Verify().Findings, f => f.Account == named);
    }

    /// <summary>
    /// Restores the rows from before a charge while the store is running. The data that would reveal this is edited, too.
    /// </summary>
    [Theory]
    [InlineData("UPDATE audit SET account = 5 WHERE id = (SELECT max(id) FROM audit)")]
    [InlineData("UPDATE audit SET entry = zeroblob(200) WHERE id = (SELECT max(id) FROM audit)")]
    [InlineData("DELETE FROM audit WHERE id = (SELECT max(id) FROM audit)")]
    [InlineData("INSERT INTO audit SELECT 1 + (SELECT max(id) FROM audit), account, entry, mac, chain FROM audit WHERE id = 4")]
    public async Task Decide_PutBackUnderARunningStoreWithItsEntryHidden_GivesNoAttemptBack(string hide)
    {
        await FillAsync();
        await using NodeStore store = _folder.Open();
        KeepVictim("records");
        KeepVictim("accounts");
        await store.EvaluateAsync(_victim, _records.Victim.Id);
        PutVictimBack("records");
        PutVictimBack("accounts");
        Assert.Equal(1, _folder.Tamper(hide));

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => store.EvaluateAsync(_victim, _records.Victim.Id));

        Assert.Equal(StorageFault.Tampered, refused.Fault);
    }

    [Fact]
    public async Task ReadAudit_AccountPutBackAndItsEntryRemoved_ShowsWhereTheLogWasCut()
    {
        await FillAsync();
        KeepVictim("records");
        KeepVictim("accounts");
        await ChargeAsync(_victim, _records.Victim.Id);
        await ChargeAsync(_bystander, _records.Bystander.Id);
        _folder.Tamper("DELETE FROM audit WHERE id = (SELECT max(id) - 1 FROM audit)");
        PutVictimBack("records");
        PutVictimBack("accounts");

        await using NodeStore store = _folder.Open();
        await store.ReadAsync(_victim);
        List<AuditRow> log = await store.ReadAuditAsync();
        Assert.False(log[^1].IsAuthentic);
        Assert.All(log.SkipLast(1), r => Assert.True(r.IsAuthentic));
    }

    [Theory]
    [InlineData("UPDATE audit SET entry = (SELECT entry FROM audit WHERE id = 1) WHERE id = 3", 3)]
    [InlineData("UPDATE audit SET entry = x'00' WHERE id = 3", 3)]
    [InlineData("UPDATE audit SET account = 5 WHERE id = 3", 3)]
    [InlineData("UPDATE audit SET mac = randomblob(32) WHERE id = 3", 3)]
    [InlineData("UPDATE audit SET chain = randomblob(32) WHERE id = 3", 3, 4)]
    [InlineData("DELETE FROM audit WHERE id = 3", 4)]
    [InlineData("UPDATE audit SET id = 99 WHERE id = 3", 4, 99)]
    [InlineData("DELETE FROM audit WHERE id = 1", 2)]
    public async Task ReadAudit_LogEdited_SaysWhichEntriesAreNotAuthentic(string edit, params int[] expected)
    {
        await FillAsync();
        Assert.Equal(1, _folder.Tamper(edit));
        await using NodeStore store = _folder.Open();
        List<AuditRow> log = await store.ReadAuditAsync();
        Assert.Equal(expected, log.Where(r => !r.IsAuthentic).Select(r => (int)r.Id));
    }

    [Theory]
    [InlineData(
        "CREATE TRIGGER undo AFTER UPDATE ON records BEGIN UPDATE records SET charges = old.charges WHERE id = old.id; END",
        "DROP TRIGGER undo"
    )]
    [InlineData("CREATE TRIGGER skip BEFORE UPDATE ON records BEGIN SELECT RAISE(IGNORE); END", "DROP TRIGGER skip")]
    [InlineData("CREATE VIEW peek AS SELECT 1", "DROP VIEW peek")]
    [InlineData("CREATE INDEX extra ON records (state)", "DROP INDEX extra")]
    [Trait("Database", "Sqlite")]
    public async Task Decide_TablesChangedWhileServing_WritesNothingUntilTheyAreAsMade(string edit, string undo)
    {
        await FillAsync();
        await using NodeStore store = _folder.Open();
        await store.EvaluateAsync(_victim, _records.Victim.Id);
        _folder.Tamper(edit);
        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => store.EvaluateAsync(_victim, _records.Victim.Id));
        Assert.Equal(StorageFault.Tampered, refused.Fault);
        _folder.Tamper(undo);
        await store.EvaluateAsync(_victim, _records.Victim.Id);
    }

    [Fact]
    public async Task AnyCall_OpenedWithOtherSecrets_FindsNoAccount()
    {
        await FillAsync();
        await using NodeStore store = await NodeStore.OpenAsync(
            _folder.Options,
            StoreFolder.Node,
            NodeSecrets.Draw(),
            KeyList.Empty,
            _folder.Metrics,
            _folder.Time,
            NullLogger.Instance
        );
        Assert.Empty((await store.ReadAsync(_victim)).Records);
        Assert.All(await store.ReadAuditAsync(), r => Assert.False(r.IsAuthentic));
    }

    /// <summary>The next new account must not get the remaining rows, and they must not prevent its enrolment.</summary>
    [Theory]
    [InlineData("DELETE FROM accounts WHERE id = 3")]
    [InlineData("DELETE FROM records WHERE id = 3")]
    [InlineData("DELETE FROM sealed_parts WHERE slot = 3")]
    [InlineData("INSERT INTO free_slots VALUES (2, 512)")]
    [InlineData("INSERT INTO free_slots VALUES (77, 512)")]
    public async Task Add_AfterRowsWereTakenAwayOrListedAsFree_StoresTheNextAccountsAsAlways(string edit)
    {
        await FillAsync();
        Assert.Equal(1, _folder.Tamper(edit));
        await using NodeStore store = _folder.Open();
        for (int i = 0; i < 3; i++)
        {
            (AccountId next, StoredRecord record) = await store.AddNewAsync();
            Samples.AssertSame(record, Assert.Single((await store.ReadAsync(next)).Records));
        }

        await AssertServedAsync(store, _other, _records.Other);
    }

    private sealed record StoredRecords(StoredRecord Victim, StoredRecord Other, StoredRecord Bystander);

    /// <summary>Stores accounts 1, 2 and 3 with records 1, 2 and 3 in slots 1, 2 and 3, and charges each once.</summary>
    private async Task FillAsync()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_victim, _records.Victim);
        await store.AddAsync(_other, _records.Other);
        await store.AddAsync(_bystander, _records.Bystander);
        await store.EvaluateAsync(_victim, _records.Victim.Id);
        await store.EvaluateAsync(_other, _records.Other.Id);
        await store.EvaluateAsync(_bystander, _records.Bystander.Id);

        // On PostgreSQL, the keys of records follow the clock.
        _folder.Tamper("UPDATE bodies SET id = (SELECT slot FROM records WHERE records.id = bodies.id); UPDATE records SET id = slot");
    }

    private string Kept => $"kept_{_folder.Options.Postgres?.Schema}";

    /// <summary>SQL that opens a place beside the node's tables.</summary>
    private string Aside =>
        _folder.Options.IsShared ? $"CREATE SCHEMA IF NOT EXISTS {Kept}" : $"ATTACH '{_folder.PathOf("kept")}' AS {Kept}";

    private void KeepVictim(string table) => _folder.Tamper($"{Aside}; CREATE TABLE {Kept}.{table} AS SELECT * FROM {table} WHERE id = 1");

    private void PutVictimBack(string table) =>
        _folder.Tamper($"{Aside}; DELETE FROM {table} WHERE id = 1; INSERT INTO {table} SELECT * FROM {Kept}.{table}");

    private async Task ChargeAsync(AccountId account, RecordId record)
    {
        await using NodeStore store = _folder.Open();
        await store.EvaluateAsync(account, record);
    }

    private static async Task AssertTamperedAsync(NodeStore store, AccountId account)
    {
        StorageException read = await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(account));
        StorageException decided = await Assert.ThrowsAsync<StorageException>(() =>
            store.AppendAuditAsync(account, AuditKind.ShownToOperator, CancellationToken.None)
        );
        Assert.Equal((StorageFault.Tampered, StorageFault.Tampered), (read.Fault, decided.Fault));
        Assert.False(read.IsTransient);
    }

    private static async Task AssertServedAsync(NodeStore store, AccountId account, StoredRecord record)
    {
        Assert.NotNull((await store.EvaluateAsync(account, record.Id)).Answer);
        Assert.Equal(2u, Assert.Single((await store.ReadAsync(account)).Records).AttemptsUsed);
    }
}
