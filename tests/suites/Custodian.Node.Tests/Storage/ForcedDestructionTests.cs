using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>An operator can destroy an account whose rows do not authenticate. No other account may lose anything.</summary>
public sealed class ForcedDestructionTests : StoreTests
{
    private readonly AccountId _victim = Samples.NewAccount();
    private readonly AccountId _other = Samples.NewAccount();
    private readonly StoredRecord _record;
    private readonly StoredRecord _otherRecord;

    private readonly KnownParts _parts = new();

    public ForcedDestructionTests() => (_record, _otherRecord) = (Samples.Record(_victim, 7), Samples.Record(_other));

    public static TheoryData<string> Edits => TamperingTests.Edits;

    [Theory]
    [InlineData("UPDATE accounts SET highest_generation = 9223372036854775807 WHERE id = 1")]
    [InlineData("UPDATE records SET charges = x'' WHERE id = 1")]
    [InlineData("DELETE FROM accounts WHERE id = 1")]
    [InlineData("UPDATE bodies SET body = x'' WHERE id = 1")]
    public async Task DestroyTampered_AccountThatIsRefused_IsDestroyedAndTheUserCanEnrolAgain(string edit)
    {
        await FillAsync();
        _folder.Tamper(edit);
        await using NodeStore store = _folder.Open();
        await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(_victim));

        Destruction? done = await _parts.DestroyAsync(store, _victim);

        Assert.Equal(new Destruction(1, 1, true), done);
        Account found = await store.ReadAsync(_victim);
        Assert.Equal(7UL, found.HighestGeneration);
        Assert.Equal(new Tombstone(_record.Id, 7, DestroyReason.DestroyedByOperator), Assert.Single(found.Tombstones));
        Assert.DoesNotContain(
            Convert.ToHexString(_record.SealedPart.Span),
            Convert.ToHexString(_folder.BytesOnDisk()),
            StringComparison.Ordinal
        );
        await store.AddAsync(_victim, Samples.Record(_victim, 8));
        Assert.Single((await store.ReadAsync(_victim)).Records);
        Assert.NotNull((await store.EvaluateAsync(_other, _otherRecord.Id)).Answer);
        AuditRow last = (await store.ReadAuditAsync(_victim))[^2];
        Assert.Equal((AuditKind.DestroyedByOperator, true), (last.Entry!.Event.Kind, last.IsAuthentic));
    }

    /// <summary>While it waits for a reader, no node can write.</summary>
    [Fact]
    public async Task DestroyTampered_AnotherProcessReads_DoesNotWaitForItAndSaysSo()
    {
        await FillAsync();
        _folder.Tamper("UPDATE records SET charges = x'' WHERE id = 1");
        await using NodeStore store = _folder.Open(_folder.Options with { BusyTimeout = TimeSpan.FromHours(1) });
        using SqliteConnection reader = _folder.Reading();

        Destruction? done = await Task.Run(() => _parts.DestroyAsync(store, _victim)).WaitAsync(Patience.Limit);

        Assert.Equal(new Destruction(1, 1, LogIsErased: false), done);
    }

    [Theory]
    [InlineData("CREATE TEMP TABLE c AS SELECT * FROM records WHERE id = 1; UPDATE c SET id = 999; INSERT INTO records SELECT * FROM c")]
    [InlineData("INSERT INTO free_slots VALUES (1, 512)")]
    [InlineData("UPDATE sealed_parts SET part = CAST(x'FF' || substr(part, 2) AS BLOB) WHERE slot = 1")]
    public async Task DestroyTampered_RecordCopiedListedAsFreeOrDamaged_ErasesItsKeyMaterial(string edit)
    {
        await FillAsync();
        _folder.Tamper(edit);
        await using NodeStore store = _folder.Open();

        await _parts.DestroyAsync(store, _victim);

        Assert.Equal(-1, _folder.BytesOnDisk().AsSpan().IndexOf(_record.SealedPart.Span.Slice(100, 24)));
        Assert.NotNull((await store.EvaluateAsync(_other, _otherRecord.Id)).Answer);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task DestroyTampered_SlotOfAnotherAccount_LeavesThatAccountsPart()
    {
        await FillAsync();
        _folder.Tamper("UPDATE records SET slot = 2 WHERE slot = 1");
        await using NodeStore store = _folder.Open();

        Destruction? done = await _parts.DestroyAsync(store, _victim);

        Assert.Equal(new Destruction(1, 1, true), done);
        Assert.NotNull((await store.EvaluateAsync(_other, _otherRecord.Id)).Answer);
        Assert.Empty((await store.ReadAsync(_victim)).Records);
    }

    /// <summary>The search reads the record rows first and the sealed parts later. In between, a new record takes the slot.</summary>
    [Fact]
    public async Task DestroyTampered_SlotIsTakenByAnotherAccountDuringTheSearch_LeavesThatAccountsPart()
    {
        await FillAsync();
        _folder.Tamper(
            "UPDATE sealed_parts SET part = zeroblob(length(part)) WHERE slot = 1; INSERT INTO free_slots SELECT slot, length(part) FROM sealed_parts WHERE slot = 1"
        );
        await using NodeStore store = _folder.Open();
        (AccountId next, StoredRecord record) = await store.AddNewAsync();
        Assert.Equal(2, _folder.Number("SELECT count(*) FROM records WHERE slot = 1"));

        // The search does not find the row. Before anything is destroyed, the row is back.
        using SqliteConnection connection = _folder.Connect();
        connection.Run(
            "PRAGMA foreign_keys = OFF; CREATE TEMP TABLE late AS SELECT * FROM records WHERE id = 4; DELETE FROM records WHERE id = 4"
        );
        Destruction done = await store.DestroyTamperedAsync(
            _victim,
            (_, _, _, _) =>
            {
                connection.Run("INSERT INTO records SELECT * FROM late; DELETE FROM late");
                return Task.FromResult(false);
            },
            notices: null,
            CancellationToken.None
        );

        Assert.Equal(new Destruction(1, 0, true), done);
        Assert.NotNull((await store.EvaluateAsync(next, record.Id)).Answer);
    }

    /// <summary>Both accounts were edited, so neither record authenticates. Only the HSM can tell to which one the part belongs.</summary>
    [Fact]
    public async Task DestroyTampered_PartOfAnotherRefusedAccount_LeavesThatPart()
    {
        await FillAsync();
        _folder.Tamper("UPDATE records SET charges = x'', slot = 2 WHERE id IN (1, 2); DELETE FROM sealed_parts WHERE slot = 1");
        await using NodeStore store = _folder.Open();

        Destruction? done = await _parts.DestroyAsync(store, _victim);

        Assert.Equal(new Destruction(1, 0, true), done);
        Assert.NotEqual(-1, _folder.BytesOnDisk().AsSpan().IndexOf(_otherRecord.SealedPart.Span));
    }

    [Fact]
    public async Task DestroyTampered_TriggerThatKeepsSealedParts_ChangesNothingAndSaysSo()
    {
        await FillAsync();
        _folder.Tamper(
            "CREATE TRIGGER keep AFTER UPDATE ON sealed_parts BEGIN UPDATE sealed_parts SET part = old.part WHERE slot = old.slot; END"
        );
        await using NodeStore store = _folder.Open();

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => _parts.DestroyAsync(store, _victim));

        Assert.Contains("are not those that this program makes", refused.Message, StringComparison.Ordinal);
        Assert.Equal(3, _folder.Number("SELECT count(*) FROM records"));
    }

    [Theory]
    [Trait("Stage", "node")]
    [MemberData(nameof(Edits))]
    public async Task DestroyTampered_AfterAnyEdit_MakesTheAccountWholeAndKeepsTheOther(string edit)
    {
        await FillAsync();
        _folder.Tamper(edit);
        await using NodeStore store = _folder.Open();

        await _parts.DestroyAsync(store, _victim);

        Assert.Empty((await store.ReadAsync(_victim)).Records);
        Assert.NotNull((await store.EvaluateAsync(_other, _otherRecord.Id)).Answer);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Refusal_OfATamperedAccount_IsCountedInStatusOverRestartsUntilItIsDestroyed()
    {
        await FillAsync();
        _folder.Tamper("UPDATE records SET charges = x'' WHERE slot = 1");
        await using (NodeStore store = _folder.Open())
        {
            await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(_victim));
            await Assert.ThrowsAsync<StorageException>(() => store.EvaluateAsync(_victim, _record.Id));
        }

        await using NodeStore restarted = _folder.Open();
        StoreStatus status = await restarted.ReadStatusAsync(CancellationToken.None);
        Assert.Equal((0L, 1, 1), (status.TamperedSeen, status.Refused.Count, status.StillRefused));
        Assert.Equal(restarted.RowOf(_victim).ToArray(), status.Refused[0].Row);

        await _parts.DestroyAsync(restarted, _victim);
        Assert.Empty((await restarted.ReadStatusAsync(CancellationToken.None)).Refused);
    }

    [Fact]
    public async Task Status_AccountThatWasPutRightAgain_SaysThatItWasRefusedAndIsNot()
    {
        await FillAsync();
        _folder.Tamper("UPDATE records SET stored_ms = stored_ms + 1 WHERE id = 1");
        await using (NodeStore store = _folder.Open())
        {
            await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(_victim));
        }

        _folder.Tamper("UPDATE records SET stored_ms = stored_ms - 1 WHERE id = 1");
        await using NodeStore again = _folder.Open();
        StoreStatus status = await again.ReadStatusAsync(CancellationToken.None);
        Assert.Equal((1, 0), (status.Refused.Count, status.StillRefused));
    }

    /// <summary>
    /// Stores account 1 with record 1 in slot 1, and account 2 with record 2 in slot 2. A third account supplies rows for some edits.
    /// </summary>
    private async Task FillAsync()
    {
        AccountId third = Samples.NewAccount();
        await using NodeStore store = _folder.Open();
        await _parts.AddAsync(store, _victim, _record);
        await _parts.AddAsync(store, _other, _otherRecord);
        await _parts.AddAsync(store, third, Samples.Record(third));
        await store.EvaluateAsync(_victim, _record.Id);
    }
}
