using Custodian.Node.Tests.Api.Node;

namespace Custodian.Node.Tests.Storage;

/// <summary>Tests the database after the node's clock was a year ahead and was corrected.</summary>
public sealed class FutureTimeTests : StoreTests
{
    private const long Year = 365L * 24 * 3600 * 1000;

    private readonly StoredRecord _record;
    private readonly long _start;

    public FutureTimeTests() => (_record, _start) = (Samples.Record(_account), _folder.Time.Ms);

    [Fact]
    public async Task ReadCorrected_ChargeInTheFuture_IsStoredAsTheTimeOfTheFirstReadAndAuditedOnce()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        await ChargeAsync(store, _start + Year);

        _folder.Time.Ms = _start + 1;
        await store.ReadCorrectedAsync(_account, CancellationToken.None);
        _folder.Time.Ms = _start + 2;
        await store.ReadCorrectedAsync(_account, CancellationToken.None);

        Assert.Equal(_start + 1, (await store.ReadAsync(_account)).Records[0].Charges[0].ChargedMs);
        Assert.Equal(
            [AuditKind.Deposited, AuditKind.Charged, AuditKind.Charged],
            (await store.ReadAuditAsync(_account)).Select(r => r.Entry!.Event.Kind)
        );
    }

    [Fact]
    public async Task ReadCorrected_PendingInTheFuture_IsStoredAsTheTimeOfTheFirstRead()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record with { State = RecordState.Pending, StoredMs = _start + Year });

        await store.ReadCorrectedAsync(_account, CancellationToken.None);

        Assert.Equal(_start, (await store.ReadAsync(_account)).Pending!.StoredMs);
    }

    [Fact]
    public async Task ReadCorrected_DatabaseThatTakesNoWrites_AnswersAnyway()
    {
        await using NodeStore store = _folder.Open(_folder.Options with { QueueLength = 1 });
        await store.AddAsync(_account, _record with { State = RecordState.Pending, StoredMs = _start + Year });
        using HeldWriter busy = await HeldWriter.FillAsync(store);

        Account found = await store.ReadCorrectedAsync(_account, CancellationToken.None);

        Assert.Equal(_start, found.Pending!.StoredMs);
    }

    /// <summary>Otherwise the older key would look as if it were in use again, and could never be retired.</summary>
    [Fact]
    public async Task NoteKeyUse_UsesNotedInTheFuture_AreBeforeThisOne()
    {
        await using NodeStore store = _folder.Open();
        _folder.Time.Ms = _start + Year;
        await NoteAsync(store, 1);
        _folder.Time.Ms = _start;
        Assert.True(await store.Database.ReadAsync(sql => KeyTables.IsUseAhead(sql, _folder.Time.Ms), CancellationToken.None));

        await NoteAsync(store, 2);

        KeyUse use = await store.Database.ScanAsync(KeyTables.ReadUse, CancellationToken.None);
        Assert.Equal((_start - 1, _start), (use.FirstUseMs[(KeyPurpose.Seal, 1)], use.FirstUseMs[(KeyPurpose.Seal, 2)]));
        Assert.False(await store.Database.ReadAsync(sql => KeyTables.IsUseAhead(sql, _folder.Time.Ms), CancellationToken.None));
    }

    [Fact]
    public async Task ReadResealedAfter_ResealedInTheFuture_HoldsNoKeyBack()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        await ResealAsync(store, _start + 10);
        await ResealAsync(store, _start + Year);

        _folder.Time.Ms = _start + 20;

        Assert.Equal(
            _start + 10,
            await store.Database.ReadAsync(
                sql => KeyTables.ReadResealedAfter(sql, store.Log, _start + 5, store.Time),
                CancellationToken.None
            )
        );
        Assert.Null(
            await store.Database.ReadAsync(
                sql => KeyTables.ReadResealedAfter(sql, store.Log, _start + 10, store.Time),
                CancellationToken.None
            )
        );
    }

    [Fact]
    public async Task Open_CopyWithEntriesInTheFuture_SaysSinceWhenItIsBehindByTheNewestOther()
    {
        DatabaseOptions copy = _folder.Options with { Path = _folder.PathOf("copy.db") };
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(_account, _record);
            await ChargeAsync(store, _start + Year);
            await store.BackupAsync(copy.Path);
        }

        _folder.Time.Ms = _start + 1000;
        await using NodeStore restored = _folder.Open(copy);

        Assert.Equal(_start, (await restored.Restore.ReadAsync(CancellationToken.None))!.BehindMs);
    }

    private async Task ChargeAsync(NodeStore store, long ms)
    {
        _folder.Time.Ms = ms;
        var call = new EvaluateCall(_record.Id, AttemptId.Draw(), new byte[32]);
        await store.DecideAsync(_account, a => EvaluateRule.Decide(a, call, new AttemptPolicy(), ms), CancellationToken.None);
    }

    private async Task ResealAsync(NodeStore store, long ms)
    {
        _folder.Time.Ms = ms;
        ReadOnlyMemory<byte> part = (await store.ReadAsync(_account)).Records[0].SealedPart;
        await store.DecideAsync(_account, a => ResealRule.Decide(a, _record.Id, part, new byte[part.Length]), CancellationToken.None);
    }

    private static Task NoteAsync(NodeStore store, uint version)
    {
        TokenKey[] keys = [new(KeyPurpose.Seal, version, "aa")];
        return store.Database.WriteApartAsync(
            sql => KeyTables.NoteUse(sql, new KeyInventory(keys, keys).InUse, store.Time.GetUtcNow().ToUnixTimeMilliseconds()),
            CancellationToken.None
        );
    }
}
