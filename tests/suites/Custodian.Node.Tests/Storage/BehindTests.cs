using Custodian.Server.Log;
using Custodian.Server.Restore;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>While the node serves, its database turns out to be older than it was.</summary>
[Trait("Database", "Both")]
public sealed class BehindTests : StoreTests
{
    private readonly StoredRecord _record;

    public BehindTests() => _record = Samples.Record(_account, maxAttempts: 10);

    [Fact]
    public async Task MarkBehind_WhileServing_LimitsRecordsAndWaitsForTheOperator()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        long lost = _folder.Time.Ms + 5000;

        await store.Restore.MarkBehindAsync(lost, CancellationToken.None);

        Assert.True(store.Restore.AwaitsAcceptance);
        Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsRemaining);
        Restoration restoration = (await store.Restore.ReadAsync(CancellationToken.None))!;
        Assert.Equal((_folder.Time.Ms, 0L), (restoration.BehindMs, restoration.AcceptedMs));
        Assert.Equal([lost + 1], await EpochsAsync(store));
        await store.Restore.AcceptAsync(CancellationToken.None);
        Assert.False(store.Restore.AwaitsAcceptance);
        Assert.Equal([lost + 1, lost + 2], await EpochsAsync(store));
    }

    [Fact]
    public async Task Limit_AnotherReplicaHasFinishedFirst_StillCountsAllAccounts()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        await store.Restore.MarkBehindAsync(0, CancellationToken.None);

        (int accounts, _) = await NodeRestore.LimitAsync(store.Database, 64, _ => Task.CompletedTask, CancellationToken.None);

        Assert.Equal(1, accounts);
    }

    /// <summary>Other writes are refused in this state, because the end of the log that this process wrote is missing.</summary>
    [Fact]
    public async Task MarkBehind_OlderDatabaseWasPutBackMeanwhile_LetsTheNodeGoOn()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        Action putBack = _folder.Save();
        await store.EvaluateAsync(_account, _record.Id);
        putBack();
        await Assert.ThrowsAsync<StorageException>(() => store.EvaluateAsync(_account, _record.Id));

        await store.Restore.MarkBehindAsync(0, CancellationToken.None);

        await store.EvaluateAsync(_account, _record.Id);
        Assert.NotNull((await store.ReadAsync(_account)).Records[0].PlaceholderToReplace);
    }

    /// <summary>The node signs nothing until the database is marked. A backup can take hours.</summary>
    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task MarkBehind_DestroyedKeysWaitForAReader_DoesNotWaitForIt()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        Task destroyed;
        using (SqliteConnection reader = _folder.Reading())
        {
            destroyed = store.DestroyAsync(_account, _record.Id);

            await store.Restore.MarkBehindAsync(0, CancellationToken.None).WaitAsync(Patience.Limit);

            Assert.False(destroyed.IsCompleted);
        }

        await destroyed;
    }

    /// <summary>
    /// After a failure in the middle, the node marks the database again. The operator may have accepted the loss before that.
    /// </summary>
    [Fact]
    public async Task MarkBehind_AgainAfterTheAcceptance_LetsTheNodeServe()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        long lost = _folder.Time.Ms + 5000;
        await store.Restore.MarkBehindAsync(lost, CancellationToken.None);
        await store.Restore.AcceptAsync(CancellationToken.None);

        await store.Restore.MarkBehindAsync(lost, CancellationToken.None);

        Assert.False(store.Restore.AwaitsAcceptance);
        Assert.Equal([lost + 1, lost + 2], await EpochsAsync(store));
        Assert.Equal(0, _folder.Number("SELECT is_copy FROM node"));
    }

    [Fact]
    public async Task MarkBehind_AnotherLossAfterAnAcceptance_WaitsForTheOperatorAgain()
    {
        await using NodeStore store = _folder.Open();
        await store.Restore.MarkBehindAsync(0, CancellationToken.None);
        await store.Restore.AcceptAsync(CancellationToken.None);

        // A node leaves this state if its operator accepted the loss before all records were limited.
        _folder.Tamper("UPDATE node SET is_copy = 2");
        await store.Restore.MarkBehindAsync(_folder.Time.Ms + 5000, CancellationToken.None);

        Assert.True(store.Restore.AwaitsAcceptance);
    }

    /// <summary>If hashes of the lost log were kept, every later start would report tampering.</summary>
    [Fact]
    public async Task TryKeep_OlderDatabaseWasPutBackMeanwhile_KeepsNothingOfTheLostLog()
    {
        Action putBack;
        await using (NodeStore before = _folder.Open())
        {
            await before.AddAsync(_account, _record);
            putBack = _folder.Save();
            await before.FillLogAsync(_account, 300);
        }

        await using NodeStore store = _folder.Open();
        using var log = new OwnLog(store, new LogPeers(Count: 1, AnswersNeeded: 0), TimeProvider.System);
        AuditTree tree = await log.GrowAsync(CancellationToken.None);
        putBack();

        Assert.False(await log.TryKeepAsync(tree, "a note", CancellationToken.None));

        Assert.Equal(0, _folder.Number("SELECT count(*) FROM log_blocks"));
        await log.GrowAsync(CancellationToken.None);
        Assert.True(store.Restore.AwaitsAcceptance);
    }

    /// <summary>An acceptance would not help: the tree never reaches the entry that begins the next epoch.</summary>
    [Fact]
    public async Task Hear_AnEntryIsMissing_IsDamageAndNotAnOlderDatabase()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        await store.EvaluateAsync(_account, _record.Id);
        Checkpoint whole;
        using (var before = new OwnLog(store, new LogPeers(Count: 1, AnswersNeeded: 1), TimeProvider.System))
        {
            whole = (await before.GrowAsync(CancellationToken.None)).Checkpoint(StoreFolder.Node);
        }

        Assert.Equal(1, _folder.Tamper($"DELETE FROM audit WHERE id = {whole.Size - 1}"));
        using var log = new OwnLog(store, new LogPeers(Count: 1, AnswersNeeded: 1), TimeProvider.System);

        StorageException damaged = await Assert.ThrowsAsync<StorageException>(() =>
            log.HearAsync(NodeId.Parse("node-b.example"), whole, log.Standing, CancellationToken.None)
        );

        Assert.Equal(StorageFault.Tampered, damaged.Fault);
        Assert.False(log.IsWhole);
        Assert.False(store.Restore.AwaitsAcceptance);
        Assert.Empty(await EpochsAsync(store));
    }

    /// <summary>
    /// The entry is in a block that no start checks. The peers would refuse checkpoints of an older epoch, and the node would never be
    /// witnessed again.
    /// </summary>
    [Theory]
    [InlineData("UPDATE audit SET entry = mac WHERE account = 0", true)]
    [InlineData("DELETE FROM audit WHERE id = (SELECT max(id) FROM audit WHERE account = 0) - 1", false)]
    public async Task Hear_EntryThatBeganTheEpochOrTheOneBeforeIsDamaged_BeginsALaterEpochOnlyIfItMust(string edit, bool isLost)
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        await store.Restore.MarkBehindAsync(0, CancellationToken.None);
        await store.Restore.AcceptAsync(CancellationToken.None);
        await store.FillLogAsync(_account, 600);
        Checkpoint signed;
        using (var before = new OwnLog(store, new LogPeers(Count: 1, AnswersNeeded: 1), TimeProvider.System))
        {
            AuditTree tree = await before.GrowAsync(CancellationToken.None);
            signed = tree.Checkpoint(StoreFolder.Node);
            Assert.True(await before.TryKeepAsync(tree, "a note", CancellationToken.None));
        }

        _folder.Tamper(edit);
        using var log = new OwnLog(store, new LogPeers(Count: 1, AnswersNeeded: 1), TimeProvider.System);
        await log.HearAsync(NodeId.Parse("node-b.example"), signed, log.Standing, CancellationToken.None);

        Assert.Equal(isLost, store.Restore.AwaitsAcceptance);
        long epoch = (await log.GrowAsync(CancellationToken.None)).Epoch;
        long shown = LogOrigin.Parse(signed.Origin)!.Value.Epoch;
        Assert.True(isLost ? epoch > shown : epoch == shown, $"{epoch} after {shown}");
    }

    [Fact]
    public async Task Grow_DatabasePutBackAgainBeforeTheAcceptance_IsMarkedAsWell()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        Action putBack = _folder.Save();
        await store.EvaluateAsync(_account, _record.Id);
        using var log = new OwnLog(store, new LogPeers(Count: 1, AnswersNeeded: 0), TimeProvider.System);
        await log.GrowAsync(CancellationToken.None);

        for (int times = 0; times < 2; times++)
        {
            putBack();
            await store.Restore.ReadAsync(CancellationToken.None);
            await log.GrowAsync(CancellationToken.None);

            Assert.True(store.Restore.AwaitsAcceptance);
            Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsRemaining);
        }

        await using (NodeStore command = _folder.Open())
        {
            Assert.True(command.Restore.AwaitsAcceptance);
            await command.Restore.AcceptAsync(CancellationToken.None);
        }

        await store.Restore.ReadAsync(CancellationToken.None);
        Assert.False(store.Restore.AwaitsAcceptance);
    }

    private static async Task<IEnumerable<long>> EpochsAsync(NodeStore store) =>
        (await store.ReadAuditAsync()).Where(row => row.Entry!.Event.Kind == AuditKind.LogContinued).Select(row => row.Entry!.Ms);
}
