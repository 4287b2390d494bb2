using Custodian.Node.Tests.Operating;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Notices;
using Custodian.Server.Operating;

namespace Custodian.Node.Tests.Notices;

/// <summary>Notices in a node's database: their transaction, their seal, and copies of the database.</summary>
public sealed class StoredNoticeTests : StoreTests
{
    private const string Address = "ann.lee@mail.example";

    private static readonly AccountName Ann = new(ClientRecord.Set, ClientRecord.Issuer, "ann");
    private static readonly NoticeWays BothWays = new(Mail: true, [ClientRecord.Set.Value]);

    private readonly StoredRecord _record = Samples.Record(Ann.Id);

    [Fact]
    [Trait("Database", "Both")]
    public async Task Event_UndoneAfterItsNoticeWasWritten_TakesTheNoticeAlong()
    {
        await using NodeStore store = await OpenWithAnnAsync();
        using NodeSecrets secrets = _folder.Secrets();
        var accounts = new AccountChanges(StoreFolder.Node, secrets, new SheetNotices(store), _folder.Time);

        await Assert.ThrowsAsync<RefusedException>(() =>
            store.Database.WriteAsync<bool>(
                sql =>
                {
                    accounts.Decide(sql, RowOfAnn(store), DeleteRule.DecideForOperator, new KeyNotices(store, Ann));
                    Assert.Equal(2, sql.Number("SELECT (SELECT count(*) FROM notice_mails) + (SELECT count(*) FROM notice_webhooks)"));
                    throw new RefusedException(RefusalReason.Changed);
                },
                CancellationToken.None
            )
        );

        Assert.Single((await store.ReadAsync(Ann.Id)).Records);
        Assert.Equal(1, await store.CountNoticeRowsAsync());
        Assert.Equal(0, _folder.Number("SELECT ends_ms FROM notice_addresses"));
    }

    /// <summary>One key is left above the edited row, and two addresses need one each.</summary>
    [Fact]
    [Trait("Database", "Both")]
    public async Task Event_WhoseNoticeCannotBeStored_DoesNotHappen()
    {
        await using NodeStore store = await OpenWithAnnAsync();
        _folder.Tamper(
            $"""
            INSERT INTO notice_mails VALUES ({long.MaxValue - 1}, 77, 1, 0, 0, 0, 0, 0, 0, 0);
            INSERT INTO notice_addresses SELECT id + 1, account, place, address, tag, language, added_ms, 0, 0 FROM notice_addresses
            """
        );

        await Assert.ThrowsAsync<StorageException>(() => DestroyAsync(store));

        Assert.Single((await store.ReadAsync(Ann.Id)).Records);
        Assert.Empty(await store.MailsAsync(RowOfAnn(store)));
    }

    [Fact]
    public async Task Notice_AfterACrashRightAfterItsEvent_IsThere_AndNoFileShowsThePerson()
    {
        await using NodeStore store = await OpenWithAnnAsync();
        await DestroyAsync(store);

        await AssertToldAsync(_folder.CopyAsAfterACrash());
        string files = Encoding.Latin1.GetString(_folder.BytesOnDisk());
        Assert.All(["ann.lee", "annlee", "mail.example", "key.deleted", $"{Ann.Id}"], text =>
            Assert.DoesNotContain(text, files, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Notice_InARestoredBackup_Opens()
    {
        await using NodeStore store = await OpenWithAnnAsync();
        await DestroyAsync(store);
        string copy = Path.Combine(Directory.CreateDirectory(_folder.PathOf("backup")).FullName, "copy.db");

        await store.BackupAsync(copy);

        await AssertToldAsync(_folder.Options with { Path = copy });
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Notice_MovedToPostgresAndBack_Opens()
    {
        await using (NodeStore store = await OpenWithAnnAsync())
        {
            await DestroyAsync(store);
        }

        foreach (bool toPostgres in (bool[])[true, false])
        {
            await new StoreMove(_folder, new MoveRequest(_folder.Options.OnPostgres(), toPostgres, false, _ => { })).RunAsync(
                CancellationToken.None
            );
        }

        await AssertToldAsync(_folder.Options);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task DestroyTampered_AccountWithARecord_IsToldOnce_AndItsAddressesGetAnEnd()
    {
        await using (NodeStore store = await OpenWithAnnAsync())
        {
            _folder.Tamper("UPDATE records SET last_sequence = 77");
            await Assert.ThrowsAsync<StorageException>(() => DestroyAsync(store));

            await store.DestroyTamperedAsync(
                Ann.Id,
                (_, _, _, _) => Task.FromResult(true),
                new KeyNotices(store, Ann),
                CancellationToken.None
            );
            await store.DecideAsync(Ann, DeleteRule.ForgetForOperator, CancellationToken.None);
        }

        await AssertToldAsync(_folder.Options);
        Assert.Equal(_folder.Time.Ms + (30 * AddressRule.DayMs), _folder.Number("SELECT ends_ms FROM notice_addresses"));
    }

    /// <summary>A closed connection fails whenever it is used.</summary>
    [Fact]
    public async Task Note_OrdinaryAttemptOrNoticesOff_DoesNotUseTheDatabase()
    {
        await using NodeStore store = await OpenWithAnnAsync();
        Account account = await store.ReadAsync(Ann.Id);
        Change deletion = DeleteRule.DecideForOperator(account).Change!;
        var notices = new KeyNotices(store, Ann);
        Sql closed = _folder.Options.OpenWriter();
        closed.Dispose();
        Assert.NotNull(Record.Exception(() => notices.Note(closed, account, deletion)));

        notices.Note(closed, account, Samples.Evaluate(account, _record.Id).Change!);
        store.NoticeWays = NoticeWays.None;
        notices.Note(closed, account, deletion);
    }

    private static byte[] RowOfAnn(NodeStore store) => store.RowOf(Ann.Id).ToArray();

    private static Task<Decision<StateAnswer>> DestroyAsync(NodeStore store) =>
        store.DecideAsync(Ann, DeleteRule.DecideForOperator, CancellationToken.None);

    private async Task<NodeStore> OpenWithAnnAsync()
    {
        NodeStore store = _folder.Open();
        store.NoticeWays = BothWays;
        await store.AddAsync(Ann.Id, _record);
        var address = new StoredAddress(Id: 0, Address, "en", IsRemoved: false, EndsMs: 0);
        await store.Database.WriteAsync(
            sql => AddressTable.Add(sql, store, new KeyNotices(store, Ann).Account(), address, _folder.Time.Ms),
            CancellationToken.None
        );
        return store;
    }

    private async Task AssertToldAsync(DatabaseOptions database)
    {
        await using NodeStore store = _folder.Open(database);
        Assert.Equal([$"{Address} key.deleted"], await store.TakeMailsAsync(RowOfAnn(store)));
        Assert.Equal(["key.deleted"], await store.TakeWebhookTypesAsync());
    }
}
