using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>Destroyed key material must be gone from the database file and from its log before the caller gets an answer.</summary>
public sealed class ErasureTests : StoreTests
{
    private const int Window = 16;

    [Theory]
    [InlineData(300)]
    [InlineData(1)]
    [InlineData(20_000)]
    public async Task Destroy_Answered_NoPieceOfTheSealedPartIsOnTheDisk(int sealedSize)
    {
        await using NodeStore store = _folder.Open();
        AccountId id = Samples.NewAccount();
        StoredRecord record = Samples.Record(id, sealedSize: sealedSize + Window);
        await store.AddAsync(id, record);
        await store.EvaluateAsync(id, record.Id);
        AssertIsOnDisk(record.SealedPart);

        await store.DestroyAsync(id, record.Id);
        AssertNoPieceOf(record.SealedPart, _folder.BytesOnDisk());
        Assert.Equal(0, new FileInfo(_folder.Options.Path + "-wal").Length);
    }

    /// <summary>
    /// SQLite copies cells when it splits and merges pages, and secure_delete does not erase these copies. If the sealed parts were stored
    /// beside the counters, one destroyed record in a thousand would leave a piece. So there must never be more than one copy, and this
    /// test counts them.
    /// </summary>
    [Fact]
    [Trait("Stage", "node")]
    public async Task Destroy_AfterAThousandChanges_TheLivingHaveOneCopyAndTheDestroyedNone()
    {
        await using NodeStore store = _folder.Open();
        Dictionary<AccountId, StoredRecord> live = [];
        List<StoredRecord> gone = [];
        var draws = new Draws("erased records");
        for (int round = 0; round < 20; round++)
        {
            StoredRecord[] added = await Task.WhenAll(
                Enumerable
                    .Range(0, 12)
                    .Select(async _ =>
                    {
                        AccountId id = Samples.NewAccount();
                        StoredRecord record = Samples.Record(id, maxAttempts: 100, sealedSize: 250 + draws.Next(20));
                        await store.AddAsync(id, record);
                        return record;
                    })
            );
            foreach (StoredRecord record in added)
            {
                live.Add(record.Header.AccountId, record);
            }

            await Task.WhenAll(Some(live, 20, draws).Select(r => store.EvaluateAsync(r.Key, r.Value.Id)));
            KeyValuePair<AccountId, StoredRecord>[] destroyed = Some(live, 8, draws);
            await Task.WhenAll(destroyed.Select(r => store.DestroyAsync(r.Key, r.Value.Id)));
            gone.AddRange(destroyed.Select(r => r.Value));
            Array.ForEach(destroyed, r => live.Remove(r.Key));
        }

        // This empties the write-ahead log, so that the living records are only in the database file.
        KeyValuePair<AccountId, StoredRecord> last = live.First();
        await store.DestroyAsync(last.Key, last.Value.Id);
        live.Remove(last.Key);
        byte[] disk = _folder.BytesOnDisk();
        Assert.All(gone.Append(last.Value), r => AssertNoPieceOf(r.SealedPart, disk));
        Assert.All(live.Values, r => Assert.Equal(1, Count(r.SealedPart.Span, disk)));
    }

    [Fact]
    public async Task Destroy_SlotGivenBack_IsFilledByTheNextRecordOfItsSize()
    {
        await using NodeStore store = _folder.Open();
        AccountId id = Samples.NewAccount();
        for (ulong generation = 1; generation <= 5; generation++)
        {
            StoredRecord record = Samples.Record(id, generation);
            await store.AddAsync(id, record);
            Samples.AssertSame(record, (await store.ReadAsync(id)).Records[0]);
            await store.DestroyAsync(id, record.Id);
        }

        Assert.Equal((1, 1), (_folder.Number("SELECT count(*) FROM sealed_parts"), _folder.Number("SELECT count(*) FROM free_slots")));
    }

    [Fact]
    public async Task Destroy_AnotherProcessReads_WaitsWhileOthersAreServedAndThenErases()
    {
        await using NodeStore store = _folder.Open();
        (AccountId id, StoredRecord record) = await store.AddNewAsync();
        Task<Decision<StateAnswer>> destroyed;
        using (SqliteConnection reader = _folder.Reading())
        {
            using var gate = new ManualResetEventSlim();
            AccountId[] others = [.. Enumerable.Range(0, 3).Select(_ => Samples.NewAccount())];
            Task first = store.DecideAsync(
                others[0],
                a =>
                {
                    gate.Wait();
                    return Samples.Destroy(a, record.Id);
                },
                CancellationToken.None
            );
            destroyed = store.DestroyAsync(id, record.Id);
            Task sameBatch = store.AddAsync(others[1], Samples.Record(others[1]));
            gate.Set();
            await first;
            await sameBatch;
            await store.AddAsync(others[2], Samples.Record(others[2]));

            Assert.Empty((await store.ReadAsync(id)).Records);
            Assert.False(destroyed.IsCompleted);
            AssertIsOnDisk(record.SealedPart);
        }

        Assert.Equal(RecordState.Destroyed, (await destroyed).Answer!.State);
        AssertNoPieceOf(record.SealedPart, _folder.BytesOnDisk());
    }

    [Fact]
    public async Task Open_CrashedBetweenCommitAndErasure_ErasesBeforeItServes()
    {
        AccountId id = Samples.NewAccount();
        StoredRecord record = Samples.Record(id);
        DatabaseOptions crashed;
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(id, record);
            using SqliteConnection reader = _folder.Reading();
            Task destroyed = store.DestroyAsync(id, record.Id);
            await store.AddNewAsync();
            Assert.False(destroyed.IsCompleted);
            crashed = _folder.CopyAsAfterACrash();
            reader.Run("ROLLBACK");
            await destroyed;
        }

        _folder.Options = crashed;
        AssertIsOnDisk(record.SealedPart);
        await using NodeStore reopened = _folder.Open();
        Assert.Single((await reopened.ReadAsync(id)).Tombstones);
        await reopened.DecideAsync(id, _ => Decision<StateAnswer>.Refuse(RefusalReason.RecordNotFound), CancellationToken.None);
        AssertNoPieceOf(record.SealedPart, _folder.BytesOnDisk());
    }

    /// <summary>A client sends its Delete again while the first still waits. "Destroyed" must be true in both answers.</summary>
    [Fact]
    public async Task Destroy_SentAgainWhileTheLogCannotBeErased_WaitsToo()
    {
        await using NodeStore store = _folder.Open();
        (AccountId id, StoredRecord record) = await store.AddNewAsync();
        Task destroyed;
        Task<Decision<StateAnswer>> repeated;
        using (SqliteConnection reader = _folder.Reading())
        {
            destroyed = store.DestroyAsync(id, record.Id);
            repeated = store.DecideAsync(
                id,
                _ => Decision<StateAnswer>.KeepDestroyed(new StateAnswer(RecordState.Destroyed, 0)),
                CancellationToken.None
            );
            (AccountId other, _) = await store.AddNewAsync();
            await store.EvaluateAsync(other, RecordId.Draw());

            Assert.False(repeated.IsCompleted);
            AssertIsOnDisk(record.SealedPart);
        }

        Assert.Equal(RecordState.Destroyed, (await repeated).Answer!.State);
        await destroyed;
        AssertNoPieceOf(record.SealedPart, _folder.BytesOnDisk());
    }

    /// <summary>A backup can take hours. No caller may hold a place at the node for so long.</summary>
    [Fact]
    public async Task Destroy_CallerGoesWhileTheLogCannotBeErased_EndsTheCallAndKeepsTheChange()
    {
        await using NodeStore store = _folder.Open();
        (AccountId id, StoredRecord record) = await store.AddNewAsync();
        using var gone = new CancellationTokenSource();
        using (SqliteConnection reader = _folder.Reading())
        {
            Task[] calls =
            [
                store.DecideAsync(id, a => Samples.Destroy(a, record.Id), gone.Token),
                store.DecideAsync(id, _ => Decision<StateAnswer>.KeepDestroyed(new StateAnswer(RecordState.Destroyed, 0)), gone.Token),
            ];
            await Eventually.HoldsAsync(async () => (await store.ReadAsync(id)).Records.IsEmpty);
            await gone.CancelAsync();

            foreach (Task call in calls)
            {
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call.WaitAsync(Patience.Limit));
            }

            Assert.Empty((await store.ReadAsync(id)).Records);
        }

        await Eventually.HoldsAsync(() => new FileInfo(_folder.Options.Path + "-wal").Length == 0);
        AssertNoPieceOf(record.SealedPart, _folder.BytesOnDisk());
    }

    /// <summary>An operator's command waits for a backup. The node must serve its users meanwhile.</summary>
    [Fact]
    public async Task Destroy_WaitsForAReader_LeavesOtherProcessesTimeToWrite()
    {
        await using NodeStore command = _folder.Open();
        await using NodeStore node = _folder.Open();
        (AccountId id, StoredRecord record) = await command.AddNewAsync();
        Task destroyed;
        using (SqliteConnection reader = _folder.Reading())
        {
            destroyed = command.DestroyAsync(id, record.Id);
            await Eventually.HoldsAsync(async () => (await node.ReadAsync(id)).Records.IsEmpty);
            for (int i = 0; i < 20; i++)
            {
                await node.AddNewAsync();
            }

            Assert.False(destroyed.IsCompleted);
        }

        await destroyed;
    }

    /// <summary>The log of a killed node still has destroyed key material, and somebody reads when the node starts again.</summary>
    [Fact]
    public async Task Open_LogCannotBeErasedAtTheStart_ErasesItLaterWithoutACall()
    {
        AccountId id = Samples.NewAccount();
        StoredRecord record = Samples.Record(id);
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(id, record);
            using SqliteConnection reader = _folder.Reading();
            Task destroyed = store.DestroyAsync(id, record.Id);
            await Eventually.HoldsAsync(async () => (await store.ReadAsync(id)).Records.IsEmpty);
            _folder.Options = _folder.CopyAsAfterACrash();
            reader.Run("ROLLBACK");
            await destroyed;
        }

        using SqliteConnection backup = _folder.Reading();
        await using NodeStore reopened = _folder.Open();
        await reopened.AddNewAsync();
        AssertIsOnDisk(record.SealedPart);
        backup.Run("ROLLBACK");

        await Eventually.HoldsAsync(() => new FileInfo(_folder.Options.Path + "-wal").Length == 0);
        AssertNoPieceOf(record.SealedPart, _folder.BytesOnDisk());
    }

    private static KeyValuePair<AccountId, StoredRecord>[] Some(Dictionary<AccountId, StoredRecord> from, int count, Draws draws) =>
        [.. from.OrderBy(_ => draws.Next(int.MaxValue)).Take(count)];

    private static int Count(ReadOnlySpan<byte> needle, ReadOnlySpan<byte> haystack)
    {
        int count = 0;
        for (int at = haystack.IndexOf(needle); at >= 0; at = haystack.IndexOf(needle))
        {
            count++;
            haystack = haystack[(at + 1)..];
        }

        return count;
    }

    private void AssertIsOnDisk(ReadOnlyMemory<byte> secret) =>
        Assert.True(_folder.BytesOnDisk().AsSpan().IndexOf(secret.Span[..Window]) >= 0);

    private static void AssertNoPieceOf(ReadOnlyMemory<byte> secret, byte[] disk)
    {
        for (int at = 0; at + Window <= secret.Length; at += Math.Max(Window / 2, secret.Length / 64))
        {
            Assert.Equal(-1, disk.AsSpan().IndexOf(secret.Span.Slice(at, Window)));
        }
    }
}
