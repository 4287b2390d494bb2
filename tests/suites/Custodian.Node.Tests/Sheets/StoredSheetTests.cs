using Custodian.Node.Backup;
using Custodian.Node.Commands;
using Custodian.Node.Tests.Storage;
using Custodian.Node.Verify;

namespace Custodian.Node.Tests.Sheets;

/// <summary>A sheet in the database: under the MACs, in the index, and through a restore.</summary>
[Trait("Database", "Both")]
public sealed class StoredSheetTests : StoreTests
{
    private readonly ClientSheet _sheet = new();

    private AccountId Id => _sheet.Name.Id;

    [Fact]
    public void Columns_OfAnyState_DecodeToIt_AndTheirMutantsEncodeToThemselvesOrAreRefused()
    {
        var sheet = new StoredSheet(Id)
        {
            Claim = new SheetClaim(1, ClaimWarning.Halfway, 2),
            ResumedMs = 3,
            Evaluated = new(4, 5),
        };
        Assert.All([sheet, new StoredSheet(Id), new StoredSheet(Id) { IsStopped = true }], each =>
            Assert.Equal(each, SheetColumns.Decode(SheetColumns.Encode(each), Id))
        );
        Account destroyed = DeleteRule.DecideForOperator(_sheet.Store(Account.Empty, 0).Change!.Next).Change!.Next;
        byte[] good = ListColumns.Encode([.. destroyed.Tombstones, new Tombstone(RecordId.Draw(), 2, DestroyReason.Deleted)]);
        HashSet<bool> outcomes = [];

        foreach (byte[] mutant in Mutants.Of(good, Effort.Rounds(500, 100_000), "tombstones of sheets", mostChanges: 1).Append(good))
        {
            byte[]? again = null;
            Exception? refusal = Record.Exception(() => again = ListColumns.Encode(ListColumns.DecodeTombstones(mutant)));
            Assert.True(refusal is FormatException || mutant.AsSpan().SequenceEqual(again), Convert.ToHexString(mutant));
            outcomes.Add(refusal is null);
        }

        Assert.Equal(2, outcomes.Count);
    }

    [Fact]
    public async Task Sheet_WhoseClaimWasEditedToBeOlder_IsRefused_AndTheOperatorCanDestroyIt()
    {
        await using NodeStore store = await OpenWithClaimAsync();
        StoredSheet stored = (await store.ReadAsync(Id)).Active!.Sheet!;
        byte[] open = SheetColumns.Encode(
            stored with
            {
                Claim = new SheetClaim(_folder.Time.Ms - (8 * 86_400_000L), ClaimWarning.Last, 1),
            }
        );

        await store.Database.WriteAsync(
            sql => sql.Write("UPDATE records SET charges = ?1", open),
            WriteTurn.Patient,
            CancellationToken.None
        );

        Assert.Equal(StorageFault.Tampered, (await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(Id))).Fault);
        Assert.Contains(_folder.Verify().Findings, finding => finding.Record == $"{_sheet.Id}");
        Assert.Equal(1, (await new KnownParts().DestroyAsync(store, Id))!.Records);
        Assert.Equal(0, _folder.Number("SELECT count(*) FROM sheet_keys"));
    }

    [Theory]
    [InlineData("DELETE FROM sheet_keys")]
    [InlineData("UPDATE sheet_keys SET due_ms = 0")]
    [InlineData("UPDATE sheet_keys SET account = name")]
    public async Task Index_Edited_IsFoundByVerify_AndWrittenAgainByTheNextEntryOfTheAccount(string edit)
    {
        await using NodeStore store = await OpenWithClaimAsync();
        Assert.True(_folder.Verify().IsSound);

        _folder.Tamper(edit);

        Finding finding = Assert.Single(_folder.Verify().Findings);
        Assert.Equal(("sheet", $"{_sheet.Id}"), (finding.Part, finding.Record));
        await store.AppendAuditAsync(Id, AuditKind.ShownToOperator, CancellationToken.None);
        Assert.True(_folder.Verify().IsSound);
    }

    [Fact]
    public async Task Index_HasAKeyAsLongAsItsRecordOrTombstone()
    {
        await using NodeStore store = await OpenWithClaimAsync();
        await store.DecideAsync(Id, DeleteRule.DecideForOperator, CancellationToken.None);
        Assert.Equal(0, (await FindAsync(store))!.DueMs);

        for (ulong generation = 2; generation <= Account.TombstonesKept + 1; generation++)
        {
            Assert.NotNull(await FindAsync(store));
            await store.DecideAsync(Id, account => new ClientSheet(generation: generation).Store(account, 0), CancellationToken.None);
            await store.DecideAsync(Id, DeleteRule.DecideForOperator, CancellationToken.None);
        }

        Assert.Null(await FindAsync(store));
        Assert.Equal(Account.TombstonesKept, _folder.Number("SELECT count(*) FROM sheet_keys"));
        await store.DecideAsync(Id, DeleteRule.ForgetForOperator, CancellationToken.None);
        Assert.Equal(0, _folder.Number("SELECT count(*) FROM sheet_keys"));
    }

    [Fact]
    public async Task Reseal_KeepsTheClaim()
    {
        await using NodeStore store = await OpenWithClaimAsync();
        StoredRecord before = (await store.ReadAsync(Id)).Active!;
        byte[] resealed = RandomNumberGenerator.GetBytes(before.SealedPart.Length);

        await store.DecideAsync(Id, account => ResealRule.Decide(account, before.Id, before.SealedPart, resealed), CancellationToken.None);

        StoredRecord after = (await store.ReadAsync(Id)).Active!;
        Assert.Equal(resealed, after.SealedPart.ToArray());
        Assert.Equal(before.Sheet, after.Sheet);
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Restore_EndsTheClaim_AndCopiesTheTombstoneOfALaterSheetWithItsKey()
    {
        DatabaseOptions backup = _folder.Options with { Path = _folder.PathOf("backup.db") };
        var later = new ClientSheet(number: 4);
        await using (NodeStore store = await OpenWithClaimAsync())
        {
            await store.BackupAsync(backup.Path);
            await store.DecideAsync(later.Name, account => later.Store(account, 0), CancellationToken.None);
            await store.DecideAsync(later.Name, DeleteRule.DecideForOperator, CancellationToken.None);
        }

        using NodeSecrets secrets = _folder.Secrets();
        using FormerDatabase former = FormerDatabase.TryHold(_folder.Options.Path)!;
        await using NodeStore copy = _folder.Open(backup);
        await TombstoneCopier.CopyAsync(former, secrets, copy, CancellationToken.None);

        Assert.Equal(new StoredSheet(_sheet.Name.Main.Id), (await copy.ReadAsync(Id)).Active!.Sheet);
        Assert.Equal((0, 0), ((await FindAsync(copy))!.DueMs, (await copy.ReadStatusAsync(CancellationToken.None)).LimitedRecords));
        Assert.Equal(copy.RowOf(later.Name.Id).ToArray(), (await FindAsync(copy, later))!.Account);
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Database_HasNeitherTheOwnersAccountNorTheClaimKeyOfALiveSheetInPlain()
    {
        await using NodeStore store = await OpenWithClaimAsync();

        byte[] bytes = _folder.BytesOnDisk();

        Assert.Equal(-1, bytes.AsSpan().IndexOf(_sheet.Name.Main.Id.ToArray()));
        Assert.Equal(-1, bytes.AsSpan().IndexOf(_sheet.ClaimKey.PublicKey.ToArray()));
    }

    private Task<SheetRow?> FindAsync(NodeStore store, ClientSheet? sheet = null) =>
        store.Database.ReadAsync(
            sql => SheetTable.Find(sql, store.NameOfClaimKey((sheet ?? _sheet).ClaimKey.PublicKey.ToArray())),
            CancellationToken.None
        );

    private async Task<NodeStore> OpenWithClaimAsync()
    {
        NodeStore store = _folder.Open();
        await store.DecideAsync(_sheet.Name, account => _sheet.Store(account, store.NowMs()), CancellationToken.None);
        await store.DecideAsync(_sheet.Name, account => SheetRule.Claim(account, _sheet.Id, store.NowMs()), CancellationToken.None);
        return store;
    }
}
